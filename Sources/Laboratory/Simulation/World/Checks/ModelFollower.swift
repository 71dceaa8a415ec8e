import Histories
import Ledger
import LedgerModel
import Raft

/// Applies the committed log to the model of the ledger, to check every answer, every read of stock and the final rows.
///
/// Other checks show that the log respects the order of requests in real time. With them, agreeing with the model in
/// the log's order proves that the history is linearizable.
struct ModelFollower {
    private(set) var ledger = NaiveLedger()
    /// The real rules' rows after the same entries, from which the model takes what it doesn't predict.
    private var rows = InMemoryLedgerState()
    private(set) var coverage = Coverage()
    /// The requests as their clients made them, so that the model doesn't depend on the log's encoding.
    var requests: [RequestID: Request] = [:]
    private var predictions: [(request: Request, prediction: Prediction)] = []
    /// The stock at each position, from 0 on.
    private var stock = [NaiveLedger().stock]

    /// Applies the entries that were committed since the last call.
    mutating func follow(_ log: CommittedLog) throws(Violation) {
        for entry in log.entries.dropFirst(stock.count - 1) {
            if entry.kind == .command { try apply(entry) }
            stock.append(ledger.stock)
        }
    }

    private mutating func apply(_ logged: Entry) throws(Violation) {
        guard var entry = try? LedgerEntry.decode(logged.payload.span.bytes),
            entry.featureVersion == .newest
        else { throw Violation(.levels, "entry \(logged.index) is not of the newest version") }
        let position = Position(logged.index.rawValue)
        var changes = LedgerChanges()
        rows.header.position = Position(position.rawValue - 1)
        _ = LedgerRules.apply(entry, at: position, to: &rows, changes: &changes)
        var request: Request?
        if case .request(let decoded, _) = entry.content { request = requests[decoded.id] }
        if let request { entry = .request(request, stamp: entry.stamp) }
        let prediction = ledger.apply(entry, at: position, beside: rows)
        coverage.countLastEntry(of: ledger)
        if case .answer(let answer) = prediction, answer.replayed { return }
        if let request, let prediction { predictions.append((request, prediction)) }
    }

    func check(_ value: ReadValue, of subject: ReadSubject, at position: Position) throws(Violation)
    {
        guard case (.level(let sku, let location), .level(let level)) = (subject, value) else {
            return
        }
        try Violation.comparing { () throws(Disagreement) in
            try stock[Int(position.rawValue)].check(level, of: sku, at: location)
        }
    }

    /// Checks a ledger that has applied the whole log, whose stored answers are those that the clients got.
    mutating func check(_ state: InMemoryLedgerState) throws(Violation) {
        for (request, prediction) in predictions {
            guard let answer = state.rememberedAnswer(request.id)?.answer else {
                throw Violation(.answers, "\(request.id) is in the log, and has no answer")
            }
            try Violation.comparing { () throws(Disagreement) in
                try prediction.check(answer, to: request)
            }
            coverage.count(answer, to: request.command)
        }
        try Violation.comparing { () throws(Disagreement) in try ledger.checkEverything(of: state) }
    }
}

extension Violation {
    /// Runs a comparison with the model, and throws its disagreement as a violation.
    static func comparing(_ comparison: () throws(Disagreement) -> Void) throws(Violation) {
        do {
            try comparison()
        } catch {
            throw Violation(.model, error.description)
        }
    }
}
