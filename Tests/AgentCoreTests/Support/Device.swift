import AgentCore
import Doubles
import Ledger
import TestSupport
import Testing

/// A simulated machine with an agent, of which only the rows survive a crash.
struct Device {
    typealias Core = AgentCore<CrashingRows, EntryFactCodec>

    /// A message in flight, which is delivered at step `due`.
    struct Delivery {
        let due: Int
        let input: AgentInput
    }

    /// A request that a till repeats until it has an answer.
    struct TillOperation {
        let request: TillRequest
        var isRequested = false
    }

    let location: LocationID
    let settings: AgentSettings
    var core: Core
    var clock: AgentClock
    var isConnected = false
    /// The agent's calls that haven't reached the cluster yet.
    var calls: [(due: Int, call: ClusterCall)] = []
    var deliveries: [Delivery] = []
    var feedAt: Position?
    var operations: [UInt64: TillOperation] = [:]
    var tickets: UInt64 = 0
    /// The answer that each request received.
    var reported: [RequestID: TillAnswer] = [:]
    var lastSale: TillReceipt?
    var deaths = 0
    /// The number of requests that were refused because the disk was full.
    var refusedForSpace = 0
    var faults: [String] = []

    init(
        location: LocationID,
        rows: InMemoryAgentRows,
        settings: AgentSettings,
        takesOver: Bool = false,
        seed: UInt64
    ) {
        self.location = location
        self.settings = settings
        clock = AgentClock(
            wall: LogTime(microseconds: 1_700_000_000_000_000),
            steady: Milliseconds(1_000)
        )
        core = Self.core(rows, settings, takesOver, seed, clock)
    }

    private static func core(
        _ rows: InMemoryAgentRows,
        _ settings: AgentSettings,
        _ takesOver: Bool,
        _ seed: UInt64,
        _ clock: AgentClock
    ) -> Core {
        do throws(CrashingRows.Death) {
            return try Core(
                rows: CrashingRows(rows),
                codec: EntryFactCodec(),
                settings: settings,
                takesOver: takesOver,
                seed: seed,
                clock: clock
            )
        } catch {
            fatalError("no crash is armed before the first commit")
        }
    }

    var isFrozen: Bool { core.head.frozen != nil }

    /// Restarts the agent from `rows`, losing everything in flight.
    mutating func start(from rows: InMemoryAgentRows, _ random: inout SplitMix) {
        clock.steady = Milliseconds(1_000)
        core = Self.core(rows, settings, false, random.next(), clock)
        isConnected = false
        calls = []
        deliveries = []
        feedAt = nil
        for ticket in operations.keys { operations[ticket]?.isRequested = false }
    }

    /// Passes inputs to the core, and restarts it from the committed rows if it crashes.
    mutating func handle(_ inputs: [AgentInput], step: Int, _ random: inout SplitMix) {
        var effects: [AgentEffect] = []
        do throws(CrashingRows.Death) {
            try core.handle(inputs, at: clock, into: &effects)
        } catch {
            deaths += 1
            start(from: core.rows.rows, &random)
            return
        }
        for effect in effects { take(effect, step, &random) }
    }

    private mutating func take(_ effect: AgentEffect, _ step: Int, _ random: inout SplitMix) {
        switch effect {
        case .answer(let ticket, let answer):
            guard let operation = operations[ticket] else { return }
            // Occasionally a till misses its answer and retries.
            guard !random.once(in: 12) else {
                operations[ticket]?.isRequested = false
                note(answer, to: operation.request)
                return
            }
            if case .unavailable(.diskFull) = answer { refusedForSpace += 1 }
            if case .unavailable = answer {
                operations[ticket]?.isRequested = false
                if isFrozen { operations[ticket] = nil }
                return
            }
            note(answer, to: operation.request)
            operations[ticket] = nil
        case .call(let call):
            let delay = Int.random(in: 0...3, using: &random)
            calls.append((due: step + delay, call: call))
        case .follow(after: let position): feedAt = position
        case .redial, .wake: break
        }
    }

    /// Records an answer, and notes a fault if the same request got a different answer before.
    private mutating func note(_ answer: TillAnswer, to request: TillRequest) {
        if case .unavailable = answer { return }
        if let before = reported[request.id], before != answer {
            faults.append("\(request.id) was answered \(before), then \(answer)")
        }
        reported[request.id] = answer
        if case .done(let receipt) = answer, receipt.sale != nil { lastSale = receipt }
    }
}
