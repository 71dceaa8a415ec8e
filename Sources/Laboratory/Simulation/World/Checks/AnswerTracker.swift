import Ledger

/// Records the answer to each request, to check that it is never lost and never changes.
struct AnswerTracker: Sendable {
    private var answers: [RequestID: Answer] = [:]
    /// The request ids, in the order in which they were first answered.
    private(set) var ids: [RequestID] = []

    func isKnown(_ id: RequestID) -> Bool { answers[id] != nil }

    mutating func note(_ id: RequestID, _ answer: Answer) throws(Violation) {
        var first = answer
        first.replayed = false
        guard let known = answers[id] else {
            answers[id] = first
            ids.append(id)
            return
        }
        guard known == first else {
            throw Violation(.answers, "\(id) was answered \(known), and then \(first)")
        }
    }

    /// Checks at the end of a run that the ledger remembers every answer exactly as it was given.
    func check(_ state: SimulatedLedgerState) throws(Violation) {
        for id in ids {
            let remembered = state.rememberedAnswer(id)?.answer
            guard remembered == answers[id] else {
                let given = answers[id].map { "\($0)" } ?? "-"
                let found = remembered.map { "\($0)" } ?? "nothing"
                throw Violation(.answers, "\(id) was answered \(given); the ledger has \(found)")
            }
        }
    }
}
