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
}

/// The earlier requests for one `PastKey`: those with one document, or those without a document at one level.
struct PastLines: Sendable {
    private var isRefused: [RequestID: Bool] = [:]
    private var done: [PastLine: [RequestID]] = [:]
    /// For each distinct movement, how many of its earlier requests have been matched to lines of this import.
    private var matched: [PastLine: Int] = [:]
    private(set) var last: PastRequest?

    /// The minimum number of identical lines whose request ids are checked, to count this import's own earlier
    /// requests.
    private static let alikeMax = 64

    init(_ requests: [PastRequest]) {
        for request in requests {
            isRefused[request.id] = request.isRefused
            for line in request.lines { done[line, default: []].append(request.id) }
            if !request.isRefused, last.map({ $0.time < request.time }) ?? true { last = request }
        }
    }

    /// Returns whether a line was imported before.
    ///
    /// If it wasn't, `identity` advances to a request id that was never refused.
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
        while let wasRefused = isRefused[identity.requestID] {
            guard wasRefused else { return true }
            identity.tryAgain()
        }
        return false
    }
}
