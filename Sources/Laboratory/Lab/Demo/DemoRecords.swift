import Ledger
import Synchronization

/// Identifies a stock level by its item and its location.
struct DemoLevelKey: Hashable, Sendable {
    var sku: SKU
    var location: LocationID
}

/// The shops' own record of every answer, and the stock levels that follow from those answers.
///
/// The ledger must agree with it at the end.
final class DemoRecords: Sendable {
    /// An acknowledged command.
    struct Entry: Sendable {
        var request: Request
        var answer: Answer
    }

    /// The quantities that a stock level should have, according to the answers.
    struct Expected: Equatable, Sendable {
        var onHand: Quantity = 0
        var reserved: Quantity = 0
    }

    fileprivate struct State {
        var expectedLevels: [DemoLevelKey: Expected] = [:]
        /// The lines of the reservations that are neither closed nor abandoned.
        var open: [ReservationID: [StockLine]] = [:]
        var entries: ReservoirSample<Entry>
        var unanswered: [String] = []
    }

    private let state: Mutex<State>

    /// Creates empty records that keep a sample of at most `entriesMax` answers, so that a long demo uses bounded
    /// memory.
    init(entriesMax: Int = 50_000) {
        state = Mutex(State(entries: ReservoirSample(max: entriesMax)))
    }

    /// Creates records that start with the stock that a history left of the products that the tills sell.
    convenience init(after history: DemoHistory) {
        self.init()
        let skus = Set(DemoCatalogue.products.map(\.sku))
        let levels = history.stock.filter { skus.contains($0.key.sku) }.mapValues {
            Expected(onHand: $0)
        }
        state.withLock { $0.expectedLevels = levels }
    }

    /// Records an answer, and updates the expected stock levels.
    func record(_ request: Request, _ answer: Answer) {
        state.withLock { state in
            state.entries.note(Entry(request: request, answer: answer))
            if case .refused(let refusal) = answer.outcome {
                // The hold expired before it was confirmed.
                if case .reservationExpired(let id) = refusal { Self.close(id, &state) }
            } else {
                Self.apply(request.command, &state)
            }
        }
    }

    /// Records a sale through a store's agent, which the ledger may not have yet.
    func sold(_ lines: [StockLine]) {
        state.withLock { state in
            for line in lines { state.change(line) { $0.onHand -= line.quantity } }
        }
    }

    /// Records that a customer abandoned a hold, which will expire.
    func abandon(_ reservation: ReservationID) {
        state.withLock { Self.close(reservation, &$0) }
    }

    /// Records a command whose outcome is unknown.
    func recordUnanswered(_ request: Request, _ reason: String) {
        state.withLock { state in
            guard state.unanswered.count < 10 else { return }
            state.unanswered.append("no answer to \(request.id): \(reason)")
        }
    }

    /// The acknowledged commands, or a uniform sample of them.
    var entries: [Entry] { state.withLock { $0.entries.elements } }
    /// The number of acknowledged commands.
    var count: Int { state.withLock { $0.entries.count } }
    /// Descriptions of the first commands that got no answer.
    var unanswered: [String] { state.withLock { $0.unanswered } }
    /// The quantities that each stock level should have.
    var expectedLevels: [DemoLevelKey: Expected] { state.withLock { $0.expectedLevels } }

    /// Returns the units of a level that should be on hand and not reserved.
    func available(_ levelKey: DemoLevelKey) -> Quantity {
        state.withLock { state in
            let expected = state.expectedLevels[levelKey] ?? Expected()
            return expected.onHand - expected.reserved
        }
    }

    // MARK: Rules

    private static func apply(_ command: Command, _ state: inout State) {
        switch command {
        case .receive(let receive):
            for line in receive.lines { state.change(line) { $0.onHand += line.quantity } }
        case .sell(let sell):
            for line in sell.lines { state.change(line) { $0.onHand -= line.quantity } }
        case .reserve(let reserve):
            state.open[reserve.reservation] = reserve.lines
            for line in reserve.lines { state.change(line) { $0.reserved += line.quantity } }
        case .fulfill(let fulfill):
            for line in state.open[fulfill.reservation] ?? [] {
                state.change(line) { $0.onHand -= line.quantity }
            }
            close(fulfill.reservation, &state)
        case .release(let release): close(release.reservation, &state)
        default: break
        }
    }

    private static func close(_ reservation: ReservationID, _ state: inout State) {
        for line in state.open.removeValue(forKey: reservation) ?? [] {
            state.change(line) { $0.reserved -= line.quantity }
        }
    }
}

extension DemoRecords.State {
    fileprivate mutating func change(
        _ line: StockLine,
        _ body: (inout DemoRecords.Expected) -> Void
    ) {
        let levelKey = DemoLevelKey(sku: line.sku, location: line.location)
        body(&expectedLevels[levelKey, default: DemoRecords.Expected()])
    }
}
