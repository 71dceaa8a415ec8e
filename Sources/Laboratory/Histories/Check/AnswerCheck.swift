/// Checks that every retry of a request got the same answer, and that the request was applied only once.
struct AnswerCheck {
    let indexed: IndexedHistory

    func faults() -> [HistoryFault] {
        indexed.requests.compactMap { request in
            if !request.differing.isEmpty {
                return HistoryFault(
                    .answerChanged,
                    "request \(request.id) got different answers: "
                        + indexed.summary(for: request.calls),
                    calls: request.calls
                )
            }
            guard request.firsts.count > 1 else { return nil }
            return HistoryFault(
                .answerChanged,
                "request \(request.id) was applied more than once: "
                    + indexed.summary(for: request.firsts),
                calls: request.firsts
            )
        }
    }
}
