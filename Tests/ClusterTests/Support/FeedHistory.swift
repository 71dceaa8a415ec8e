import Ledger
import LedgerClient
import LedgerModel

/// Sends commands one at a time, and records from the model what a feed should show at each position.
struct FeedHistory {
    struct Change: Hashable {
        let position: UInt64
        let level: String
        let available: Quantity
    }

    let skus: [SKU]
    let places: [LocationID]
    private(set) var model = NaiveLedger()
    /// The position of the last command.
    private(set) var last: UInt64 = 0
    /// The changes of levels, each of which needs an event.
    var changes: [Change] = []
    /// Every level after every command, because an event may also repeat a level that has not changed.
    private var states: Set<Change> = []

    init(skus: [SKU], places: [LocationID]) { (self.skus, self.places) = (skus, places) }

    mutating func send(_ command: Command, with client: EstoqueClient) async throws {
        let request = Request(id: .mint(), actor: client.actor, command: command.withoutExpiry)
        guard request.validate().isEmpty else { return }
        let answer: Answer
        do {
            answer = try await client.send(request)
        } catch {
            guard let refused = error.refused else { throw error }
            answer = refused
        }
        let before = model.stock
        _ = model.apply(.request(request, stamp: answer.logTime), at: answer.position, beside: nil)
        last = answer.position.rawValue
        for (sku, place) in skus.flatMap({ sku in places.map { (sku, $0) } }) {
            let level = model.stock.level(of: sku, at: place)
            let shown = min(max(0, level.availableOnline), 100 * model.stepsPerUnit(of: sku))
            let change = Change(position: last, level: "\(sku)@\(place)", available: shown)
            states.insert(change)
            if level.availableOnline != before.level(of: sku, at: place).availableOnline {
                changes.append(change)
            }
        }
    }

    /// Returns what is wrong with the events of a feed.
    func faults(in events: [Change]) -> [String] {
        // A batch may change a level several times at one position, and only the last of those has to be its stock.
        let final = Dictionary(events.map { ("\($0.position) \($0.level)", $0) }) { $1 }.values
        return zip(events, events.dropFirst()).filter { $0.position > $1.position }.map {
            "\($1) comes after \($0)"
        }
            + final.filter { !states.contains($0) }.map { "\($0) is not the stock at its position" }
            + changes.filter { !events.contains($0) }.map { "\($0) is missing" }
    }
}

extension Command {
    /// The command with holds that outlast a test, because the positions at which holds expire are in no answer.
    fileprivate var withoutExpiry: Command {
        switch self {
        case .reserve(var hold):
            hold.ttl = LedgerLimits.ttlMax
            return .reserve(hold)
        case .batch(let batch): return .batch(Batch(commands: batch.commands.map(\.withoutExpiry)))
        default: return self
        }
    }
}
