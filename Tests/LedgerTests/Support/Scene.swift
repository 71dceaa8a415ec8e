import Ledger
import Testing

/// A test fixture: an in-memory ledger with its own clock, to which it applies commands as log entries.
struct Scene {
    var state = InMemoryLedgerState()
    /// The leader's clock, in microseconds.
    var clock: UInt64 = 1_000_000_000
    /// The keys of the rows that the last entry changed.
    var changes = LedgerChanges()
    /// The version whose rules apply to the next entries.
    var featureVersion = FeatureVersion.first
    /// Whether requests have the flag that a node sets, which entries of release 0.3.0 may lack.
    var handlesMeasured = false
    private var lastRequest = 0

    /// Returns a scene with two items, two locations, and ten apples in the north.
    static func stocked() -> Scene {
        var scene = Scene()
        scene.run(
            .item(.apple),
            .item(.pear),
            .location(.north),
            .location(.south),
            .receive(.line(10))
        )
        return scene
    }

    /// Sends commands that must not be refused.
    mutating func run(_ commands: Command..., at location: SourceLocation = #_sourceLocation) {
        for command in commands {
            let answer = send(command)
            #expect(!answer.outcome.isRefusal, "\(answer.outcome)", sourceLocation: location)
        }
    }

    /// Sends one command with the request id `id`, or with a new id if that is nil.
    @discardableResult
    mutating func send(_ command: Command, id: String? = nil) -> Answer {
        lastRequest += 1
        var request = Request(
            id: RequestID(unchecked: id ?? "request-\(lastRequest)"),
            actor: Actor(unchecked: "till"),
            command: command
        )
        request.handlesMeasured = handlesMeasured
        return send(request)
    }

    mutating func send(_ request: Request) -> Answer {
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: clock))
        entry.featureVersion = featureVersion
        let applied = apply(entry)
        guard let answer = applied.answer else {
            Issue.record("a request has an answer")
            return Answer(
                position: state.header.position,
                logTime: state.header.logTime,
                outcome: .refused(.reasonRequired)
            )
        }
        return answer
    }

    /// Advances the clock and applies a tick, which expires any overdue holds.
    mutating func pass(milliseconds: UInt64) {
        clock = max(clock, state.header.logTime.microseconds) + milliseconds * 1_000
        _ = apply(LedgerEntry(stamp: LogTime(microseconds: clock), content: .tick))
    }

    mutating func apply(_ entry: LedgerEntry) -> Applied {
        changes.removeAll()
        let position = Position(state.header.position.rawValue + 1)
        return LedgerRules.apply(entry, at: position, to: &state, changes: &changes)
    }

    func level(_ sku: SKU = .apple, at location: LocationID = .north) -> StockLevel {
        guard let item = state.itemKey(sku), let place = state.locationKey(location)
        else { return StockLevel() }
        return state.level(LevelKey(location: place, item: item))
    }

    /// Changes a level directly, without a command, to set values that commands would take too long to reach.
    mutating func force(
        _ sku: SKU = .apple,
        at location: LocationID = .north,
        _ change: (inout StockLevel) -> Void
    ) {
        guard let item = state.itemKey(sku), let place = state.locationKey(location)
        else { return }
        var level = level(sku, at: location)
        change(&level)
        state.setLevel(level, key: LevelKey(location: place, item: item))
    }

    func reservation(_ id: ReservationID) throws -> Reservation {
        try #require(state.reservation(id))
    }
}

extension Outcome {
    var refusal: Refusal? {
        if case .refused(let refusal) = self { refusal } else { nil }
    }

    var reservation: Reservation? {
        if case .reservation(let reservation) = self { reservation } else { nil }
    }

    var levels: [LevelView]? {
        if case .levels(let levels) = self { levels } else { nil }
    }
}
