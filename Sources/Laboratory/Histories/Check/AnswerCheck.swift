/// What was acknowledged once is found again, unchanged, and was applied once.
struct AnswerCheck {
    let indexed: IndexedHistory

    /// Everything that is wrong.
    func faults() -> [HistoryFault] {
        indexed.requests.compactMap { request in
            if !request.differing.isEmpty {
                return HistoryFault(
                    .answerChanged,
                    "request \(request.id) was answered in different ways: "
                        + indexed.summary(for: request.calls),
                    calls: request.calls
                )
            }
            guard request.firsts.count > 1 else { return nil }
            return HistoryFault(
                .answerChanged,
                "request \(request.id) was applied for the first time more than once: "
                    + indexed.summary(for: request.firsts),
                calls: request.firsts
            )
        }
    }
}
