import Ledger
import LedgerClient

/// A change of stock on hand, in a form that lets a file's line be matched with a journal row.
struct PastLine: Hashable, Sendable {
    /// The journal's name for the kind of change: RECEIVE, ADJUST or COUNT.
    var kind: String
    var sku: SKU
    var location: LocationID
    var change: Quantity
}

extension PastLine {
    /// Returns nil unless the command is a receipt, adjustment or count with exactly one line.
    init?(_ command: Command) {
        switch command {
        case .receive(let receive): self.init("RECEIVE", receive.lines)
        case .adjust(let adjust): self.init("ADJUST", adjust.lines)
        case .count(let count):
            guard count.lines.count == 1, let line = count.lines.first else { return nil }
            self.init(
                kind: "COUNT",
                sku: line.sku,
                location: line.location,
                change: line.counted - line.book
            )
        default: return nil
        }
    }

    /// Returns whether the lines of a delivery's reversals take back all units of this line.
    fileprivate func isUndone(by reversals: [PastLine]) -> Bool {
        let own = reversals.filter { $0.sku == sku && $0.location == location }
        return !own.isEmpty && own.reduce(change) { $0 + $1.change } <= 0
    }

    private init?(_ kind: String, _ lines: [StockLine]) {
        guard lines.count == 1, let line = lines.first else { return nil }
        self.init(
            kind: kind,
            sku: line.sku,
            location: line.location,
            change: line.quantity
        )
    }
}

/// The key under which the journal is searched for an earlier import of a stock movement.
enum PastKey: Hashable, Sendable {
    case document(Reference)
    /// The movement has no document, so the history of its stock level is searched instead.
    case level(SKU, LocationID)

    /// Returns nil if the command is not a one-line stock movement, or if the ledger itself prevents a repeat.
    init?(_ command: Command) {
        switch command {
        case .receive(let receive): self.init(receive.document, receive.lines)
        case .adjust(let adjust): self.init(adjust.document, adjust.lines)
        case .count(let count):
            // A count with a version can't be applied twice, because the ledger refuses it once the level has changed.
            guard count.lines.count == 1, let line = count.lines.first, line.bookVersion == nil
            else { return nil }
            self = count.document.map(PastKey.document) ?? .level(line.sku, line.location)
        default: return nil
        }
    }

    private init?(_ document: Reference?, _ lines: [StockLine]) {
        guard lines.count == 1, let line = lines.first else { return nil }
        self = document.map(PastKey.document) ?? .level(line.sku, line.location)
    }

    var isLevel: Bool { if case .level = self { true } else { false } }

    var subject: HistoryQuestion.Subject {
        switch self {
        case .document(let document): .document(document)
        case .level(let sku, let location): .level(sku, location)
        }
    }

    func takes(_ request: PastRequest) -> Bool { !isLevel || request.document == nil }
}

extension ImportEntry {
    /// Whether the entry needs no current state from the ledger: it is a receipt or an adjustment, or already settled.
    var isMovement: Bool {
        switch content {
        case .settled, .command(.receive, _), .command(.adjust, _): true
        case .parsed, .command: false
        }
    }

    /// The command to send for this entry, if there is one.
    var command: Command? {
        if case .command(let command, _) = content { command } else { nil }
    }

    /// The key under which an earlier import of this entry would be found in the journal.
    var pastKey: PastKey? { command.flatMap(PastKey.init) }
}

/// The parts of a journal row that are needed to detect whether a line was imported before.
package struct PastRequest: Sendable {
    var id: RequestID
    var position: Position
    var isRefused: Bool
    /// The request's stock movements, which are empty for a refusal.
    var lines: [PastLine]
    var document: Reference?
    var time: LogTime
    var actor: Ledger.Actor?
    var sequence: UInt64 = 0
    /// The sequence number of the delivery that the request took back as a mistake, wholly or in part.
    var reverses: UInt64?
}

/// The earlier requests for one `PastKey`: those with one document, or those without a document at one level.
struct PastLines: Sendable {
    /// For each earlier request, whether it left nothing booked, because it was refused or wholly reversed.
    private var isVoid: [RequestID: Bool] = [:]
    private var done: [PastLine: [RequestID]] = [:]
    /// For each distinct movement, how many of its earlier requests have been matched to lines of this import.
    private var matched: [PastLine: Int] = [:]
    private(set) var last: PastRequest?
    /// Whether any line was wholly reversed.
    private(set) var hasReversed = false

    /// The minimum number of identical lines whose request ids are checked, to count this import's own earlier
    /// requests.
    private static let alikeMax = 64

    init(_ requests: [PastRequest]) {
        var reversed: [UInt64: [PastLine]] = [:]
        for request in requests {
            if let delivery = request.reverses { reversed[delivery, default: []] += request.lines }
        }
        for request in requests where request.reverses == nil {
            let reversals = reversed[request.sequence] ?? []
            let lines = request.lines.filter { !$0.isUndone(by: reversals) }
            if lines.count < request.lines.count { hasReversed = true }
            let isGone = request.isRefused || lines.isEmpty && !reversals.isEmpty
            isVoid[request.id] = isGone
            for line in lines { done[line, default: []].append(request.id) }
            if !isGone, last.map({ $0.time < request.time }) ?? true { last = request }
        }
    }

    /// Returns whether a line was imported before.
    ///
    /// If it wasn't, `identity` advances to a request id that was neither refused nor reversed.
    /// With `byAnyone`, an equal movement under another request id counts too, such as one entered by hand or by
    /// another program.
    mutating func isDone(
        _ line: PastLine,
        _ identity: inout ImportIdentity,
        byAnyone: Bool
    ) -> Bool {
        if isDone(&identity) { return true }
        guard byAnyone, let requests = done[line] else { return false }
        if matched[line] == nil {
            let own = identity.alike(max(requests.count, Self.alikeMax)).count { other in
                var other = other
                return isDone(&other)
            }
            matched[line] = own
        }
        guard let count = matched[line], count < requests.count else { return false }
        matched[line] = count + 1
        return true
    }

    private func isDone(_ identity: inout ImportIdentity) -> Bool {
        while let wasVoid = isVoid[identity.requestID] {
            guard wasVoid else { return true }
            identity.tryAgain()
        }
        return false
    }
}
