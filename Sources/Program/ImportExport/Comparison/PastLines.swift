import Ledger
import LedgerClient

/// What a line moves, or one moved that is in the journal.
struct PastLine: Hashable, Sendable {
    /// As the journal calls it: RECEIVE, ADJUST or COUNT.
    var kind: String
    var sku: SKU
    var location: LocationID
    var change: Quantity
}

extension PastLine {
    /// Nil for what isn't one movement of stock on hand.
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

/// Where it would be written that a movement has come in before.
enum PastKey: Hashable, Sendable {
    case document(Reference)
    /// It names no document, so only what moved there can tell.
    case level(SKU, LocationID)

    /// Nil for what is no movement, and for what can't come twice.
    init?(_ command: Command) {
        switch command {
        case .receive(let receive): self.init(receive.document, receive.lines)
        case .adjust(let adjust): self.init(adjust.document, adjust.lines)
        case .count(let count):
            // The ledger itself refuses a count of a level that has changed since.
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
    /// What is there is of no account for it, only whether it has come in before.
    var isMovement: Bool {
        switch content {
        case .settled, .command(.receive, _), .command(.adjust, _): true
        case .parsed, .command: false
        }
    }

    /// What the ledger is to be asked, if anything.
    var command: Command? {
        if case .command(let command, _) = content { command } else { nil }
    }

    /// Where it would be written that it has come in before.
    var pastKey: PastKey? { command.flatMap(PastKey.init) }
}

/// A row of the journal, as far as it tells whether a line has come in before.
package struct PastRequest: Sendable {
    var id: RequestID
    var position: Position
    var isRefused: Bool
    /// Empty for a refusal.
    var lines: [PastLine]
    var document: Reference?
    var time: LogTime
    var actor: Ledger.Actor?
}

/// What came in before under one document, or without any at one level.
struct PastLines: Sendable {
    private var isRefused: [RequestID: Bool] = [:]
    private var done: [PastLine: [RequestID]] = [:]
    /// Of what was done by requests that this import knows no name for, how much it has met with.
    private var matched: [PastLine: Int] = [:]
    private(set) var last: PastRequest?

    /// Lines that say the same and are looked for under their own names.
    private static let alikeMax = 64

    init(_ requests: [PastRequest]) {
        for request in requests {
            isRefused[request.id] = request.isRefused
            for line in request.lines { done[line, default: []].append(request.id) }
            if !request.isRefused, last.map({ $0.time < request.time }) ?? true { last = request }
        }
    }

    /// Whether a line has come in; if it hasn't, its name is one under which it was never refused.
    ///
    /// With `byAnyone`, also by requests with other names: by hand, or by another program.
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
