import Histories
import Ledger

/// Builds a history against a sequential ledger.
///
/// Calls take effect in the order in which the test makes them, and the test chooses the interval that each client
/// observes.
struct Play {
    private(set) var history = HistoryRecorder()
    private(set) var ledger = SequentialLedger()
    private var requests = 0

    static let sku = SKU(unchecked: "sku-1")
    static let other = SKU(unchecked: "sku-2")
    static let store = LocationID(unchecked: "store-1")

    /// Creates a ledger with two items and a store, using calls that end before time 100.
    init(isPaced: Bool = false, recordsPrices: Bool = false) {
        ledger.recordsPrices = recordsPrices
        ledger.isPaced = isPaced
        let commands: [Command] = [
            .upsertItem(UpsertItem(sku: Self.sku, title: "Thing")),
            .upsertItem(UpsertItem(sku: Self.other, title: "Other")),
            .upsertLocation(UpsertLocation(id: Self.store, name: "Store")),
        ]
        for (index, command) in commands.enumerated() {
            call(command, UInt64(10 * index)...UInt64(10 * index + 5))
        }
    }

    /// Wraps a command in a request with a new id.
    mutating func request(_ command: Command) -> Request {
        requests += 1
        return Request(
            id: RequestID(unchecked: "r\(requests)"),
            actor: Actor(unchecked: "tester"),
            command: command
        )
    }

    /// Applies a command and records its answer, which `lie` may falsify first.
    @discardableResult
    mutating func call(
        _ command: Command,
        _ interval: ClosedRange<UInt64>,
        at time: LogTime? = nil,
        lie: (inout Answer) -> Void = { _ in }
    ) -> Answer {
        call(request(command), interval, at: time, lie: lie)
    }

    /// Applies a request, which may be a retry, and records its answer, which `lie` may falsify first.
    @discardableResult
    mutating func call(
        _ request: Request,
        _ interval: ClosedRange<UInt64>,
        at time: LogTime? = nil,
        lie: (inout Answer) -> Void = { _ in }
    ) -> Answer {
        var answer = ledger.apply(request, at: time)
        lie(&answer)
        respond(request, .answered(answer), interval)
        return answer
    }

    /// Applies a request without recording a call.
    mutating func apply(_ request: Request) -> Answer { ledger.apply(request) }

    /// Applies a request, and records a call whose client never got the answer.
    mutating func lose(_ request: Request, _ interval: ClosedRange<UInt64>) {
        _ = ledger.apply(request)
        respond(request, .unknown, interval)
    }

    /// Records a call and its outcome without applying anything.
    mutating func respond(
        _ request: Request,
        _ outcome: CallOutcome,
        _ interval: ClosedRange<UInt64>
    ) {
        record(.command(request), outcome, interval)
    }

    /// Records a read of an item's current level, which `lie` may falsify first.
    mutating func read(
        _ sku: SKU = Play.sku,
        _ promise: ReadPromise = .linearizable,
        _ interval: ClosedRange<UInt64>,
        staleness: UInt64? = nil,
        lie: (inout ReadReport) -> Void = { _ in }
    ) {
        read(.level(sku, Self.store), promise, interval, staleness: staleness, lie: lie)
    }

    /// Records a read of any subject's current value, which `lie` may falsify first.
    mutating func read(
        _ subject: ReadSubject,
        _ promise: ReadPromise = .linearizable,
        _ interval: ClosedRange<UInt64>,
        staleness: UInt64? = nil,
        lie: (inout ReadReport) -> Void = { _ in }
    ) {
        var report = ReadReport(
            value: ledger.state.value(of: subject),
            position: ledger.position,
            claimedStaleness: staleness
        )
        lie(&report)
        record(.read(subject, promise), .read(report), interval)
    }

    /// Advances the ledger's time with a tick that no client sees.
    mutating func tick(to time: LogTime) { ledger.tick(to: time) }

    private mutating func record(
        _ operation: HistoryOperation,
        _ outcome: CallOutcome,
        _ interval: ClosedRange<UInt64>
    ) {
        let call = history.invoke(
            client: 1,
            operation,
            at: HistoryInstant(nanoseconds: interval.lowerBound)
        )
        history.complete(call, outcome, at: HistoryInstant(nanoseconds: interval.upperBound))
    }
}
