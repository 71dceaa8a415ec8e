import AgentCore
import Counting
import Ledger
import LedgerAPI
import Synchronization
import Testing

@testable import TillHTTP

@Suite struct CountListCacheTests {
    private func midnight(_ day: UInt32) -> LogTime {
        LogTime(microseconds: UInt64(day) * 86_400_000_000)
    }

    private func list(of day: UInt32) -> CountList {
        let entry = CountList.Entry(
            sku: FakeTillService.tea,
            name: "Tea",
            measure: .piece,
            reason: .value,
            lastCounted: nil,
            isCounted: false
        )
        return CountList(day: CalendarDate(days: day), entries: [entry], ends: midnight(day + 1))
    }

    @Test func `an offline store goes on to tomorrow's saved list, and then has none`() async throws
    {
        let agent = FakeTillService()
        let saved = Mutex<[CountList]>([])
        let cache = CountListCache(agent: agent, saved: [list(of: 100), list(of: 101)]) { _ in
            Issue.record("an offline store must not wait for the cluster")
            return nil
        } save: { lists in
            saved.withLock { $0 = lists }
        }
        await cache.refresh(olderThan: .zero)
        let counter = CountLine(
            sku: FakeTillService.tea,
            location: agent.location,
            counted: 9,
            book: 10
        )
        let request = TillRequest(
            id: RequestID(unchecked: "count"),
            command: .count(Count(lines: [counter]))
        )
        guard case .done(let receipt) = try await agent.submit(request) else {
            Issue.record("the count was refused")
            return
        }
        await cache.noteCount(of: FakeTillService.tea, for: CalendarDate(days: 100), in: receipt)

        let restarted = CountListCache(agent: agent, saved: saved.withLock { $0 })
        #expect(await restarted.today(at: midnight(100))?.entries.map(\.isCounted) == [true])
        #expect(await restarted.today(at: midnight(101)) == list(of: 101))
        #expect(await restarted.today(at: midnight(102)) == nil)
    }
}
