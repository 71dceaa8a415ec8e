package import Ledger
package import LedgerClient
import NIOCore
import Synchronization

/// A thread-safe flag that tells a running load to stop.
package final class StopFlag: Sendable {
    private let flag = Atomic<Bool>(false)
    package init() {}
    package func set() { flag.store(true, ordering: .relaxed) }
    var isSet: Bool { flag.load(ordering: .relaxed) }
}

/// Hands out consecutive numbers to concurrent callers.
private final class Turns: Sendable {
    private let taken = Atomic<Int>(0)

    func next(below count: Int) -> Int? {
        let turn = taken.add(1, ordering: .relaxed).oldValue
        return turn < count ? turn : nil
    }
}

/// Sells one unit at a time at a steady rate, and measures each sale's latency from the time at which it was due.
///
/// The latency includes any wait behind earlier sales, which avoids coordinated omission.
package struct PacedWriter: Sendable {
    package struct Result: Sendable {
        var latencies: [Int64] = []
        /// For each latency, the second of the run in which its sale was due.
        var dueSeconds: [Int] = []
        package var failures = 0
        var seconds = 0.0

        package var perSecond: Double { Double(latencies.count) / max(seconds, 0.001) }

        /// The results split by the second in which each sale was due.
        package var bySecond: [Result] {
            var parts = [Result](repeating: Result(), count: (dueSeconds.max() ?? -1) + 1)
            for (second, latency) in zip(dueSeconds, latencies) {
                parts[second].latencies.append(latency)
            }
            return parts
        }

        package func milliseconds(_ quantile: Double) -> Double {
            let sorted = latencies.sorted()
            guard !sorted.isEmpty else { return 0 }
            let index = min(Int(Double(sorted.count) * quantile), sorted.count - 1)
            return Double(sorted[index]) / 1e6
        }
    }

    private let client: EstoqueClient
    private let stock: [(sku: SKU, location: LocationID)]
    private let rate: Int
    private let callers = 128

    /// Creates a writer that sells from the given levels, `rate` times per second.
    package init(
        client: EstoqueClient,
        stock: [(sku: SKU, location: LocationID)],
        rate: Int
    ) {
        self.client = client
        self.stock = stock
        self.rate = rate
    }

    /// Sells for `seconds` or until `stop` is set, and doesn't count the sales that weren't due by then.
    package func run(seconds: Int, until stop: StopFlag? = nil) async -> Result {
        let turns = Turns()
        let begun = NIODeadline.now() + .milliseconds(50)
        let count = rate * seconds
        var total = Result()
        await withTaskGroup(of: Result.self) { group in
            for _ in 0..<callers {
                group.addTask {
                    var mine = Result()
                    while stop?.isSet != true, let turn = turns.next(below: count) {
                        await sell(turn, begun, stop, &mine)
                    }
                    return mine
                }
            }
            for await mine in group {
                total.latencies += mine.latencies
                total.dueSeconds += mine.dueSeconds
                total.failures += mine.failures
            }
        }
        total.seconds = Double((NIODeadline.now() - begun).nanoseconds) / 1e9
        return total
    }

    private func sell(
        _ turn: Int,
        _ begun: NIODeadline,
        _ stop: StopFlag?,
        _ result: inout Result
    ) async {
        let due = begun + .nanoseconds(Int64(turn) * 1_000_000_000 / Int64(rate))
        let wait = due - NIODeadline.now()
        if wait.nanoseconds > 0 {
            try? await Task.sleep(for: .nanoseconds(wait.nanoseconds))
        }
        guard stop?.isSet != true else { return }
        let level = stock[turn &* 7_919 % stock.count]
        let line = StockLine(sku: level.sku, location: level.location, quantity: 1)
        do {
            _ = try await client.send(.sell(Sell(lines: [line])), id: .mint())
            result.latencies.append((NIODeadline.now() - due).nanoseconds)
            result.dueSeconds.append(turn / rate)
        } catch {
            result.failures += 1
        }
    }
}
