import Ledger
import LedgerDatabase
import NIOCore
import Node
import NodeInterface
import Testing

@testable import LedgerQueries
@testable import NodeHTTP

@Suite struct `metrics of stores` {
    private static var summary: StoreSummary {
        var summary = StoreSummary()
        summary.stores = 40
        summary.frozen = 1
        summary.silent = 3
        summary.outdated = 4
        summary.ageMax = Milliseconds(90_500)
        summary.facts = 1_234
        summary.conflicted = 12
        summary.setAside = 5
        summary.openConflicts = [
            .init(kind: .oversold, count: 2), .init(kind: .negativeOnHand, count: 1),
            .init(kind: .factConflict, count: 6), .init(kind: .editConflict, count: 0),
            .init(kind: .fork, count: 1),
        ]
        summary.quarantined = 4
        summary.allottedUnits = 500
        summary.allottedSilent = 70
        return summary
    }

    @Test func `the store metrics are totals over all stores, without a label for each store`()
        async throws
    {
        let node = FakeNode()
        node.with { $0.books.storeSummary = .success(Self.summary) }
        try await withServer(node) { server in
            let lines = Set(try await server.get("/metrics").body.split(separator: "\n"))
            for line in [
                "estoque_store_agents 40", "estoque_store_frozen 1", "estoque_store_silent 3",
                "estoque_store_outdated 4", "estoque_store_known_age_seconds_max 90.5",
                "estoque_store_facts_total 1234", "estoque_store_facts_conflicted_total 12",
                "estoque_store_facts_set_aside_total 5",
                "estoque_store_conflicts{kind=\"oversold\"} 2",
                "estoque_store_conflicts{kind=\"negative_on_hand\"} 1",
                "estoque_store_conflicts{kind=\"fact\"} 6",
                "estoque_store_conflicts{kind=\"edit\"} 0",
                "estoque_store_conflicts{kind=\"fork\"} 1", "estoque_store_quarantined 4",
                "estoque_store_allotted_units 500", "estoque_store_allotted_silent_units 70",
            ] as [Substring] {
                #expect(lines.contains(line), "\(line)")
            }
        }
    }

    @Test func `the metrics omit the store summary if the database can't be read`() async throws {
        let node = FakeNode()
        node.with { $0.books.storeSummary = .failure(.store("broken")) }
        try await withServer(node) { server in
            let response = try await server.get("/metrics")
            #expect(response.status == 200)
            #expect(!response.body.contains("estoque_store_"))
            #expect(response.body.contains("estoque_http_requests_total"))
        }
    }

    @Test
    func `the store summary is queried once per interval, and callers wait only until a timeout`()
        async
    {
        let node = FakeNode()
        node.with { $0.books.storeSummary = .success(Self.summary) }
        let watch = StoreSummaryCache(node: node, interval: .hours(1), timeout: .hours(1))
        #expect(await watch.summary()?.stores == 40)
        node.with { $0.books.storeSummary = .failure(.store("broken")) }
        #expect(await watch.summary()?.stores == 40)

        let held = FakeNode()
        held.with { $0.books.isHeld = true }
        let impatient = StoreSummaryCache(
            node: held,
            interval: .hours(1),
            timeout: .milliseconds(1)
        )
        #expect(await impatient.summary() == nil)
        // The first query is still in flight, so no second one starts.
        #expect(await impatient.summary() == nil)
        #expect(held.with { $0.held.count } == 1)
        held.releaseHeld()
    }
}
