import Ledger
import LedgerDatabase
import LedgerQueries
import Synchronization
import Testing

@testable import Node

/// Tests of when nodes start to record movements for the unchanged lines of a replaced hold.
struct KeptLineTests {
    private static func cart(_ number: Int) -> Command {
        let line = StockLine(
            sku: SKU(unchecked: "tea"),
            location: LocationID(unchecked: "s1"),
            quantity: 1
        )
        return .reserve(
            Reserve(
                reservation: ReservationID(unchecked: "cart-\(number)"),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "somebody")),
                lines: [line],
                ttl: LedgerLimits.ttlMax,
                replaces: number == 0 ? nil : ReservationID(unchecked: "cart-\(number - 1)")
            )
        )
    }

    @Test func `a new ledger has the newest rules, so a replaced hold moves its unchanged lines`()
        async throws
    {
        try await NodeCluster.run(3) { cluster in
            let leader = try await cluster.leader()
            let id = try #require(cluster.ids.first { $0 != leader })
            let node = try await cluster.node(id)
            func level() -> UInt8 { node.shared.featureVersion.load(ordering: .relaxed) }
            func movements(of command: Command) async throws -> Int? {
                #expect(!(try await cluster.commit(command, at: id)).outcome.isRefusal)
                try await cluster.catchUp(id)
                return try await cluster.allChanges(id, limit: 100).last?.movements.count
            }
            for command in [.item("tea"), .place("s1"), .receive(3, "tea", at: "s1"), Self.cart(0)]
            {
                try await cluster.commit(command, at: id)
            }
            #expect(try await movements(of: Self.cart(1)) == 1)
            #expect(level() == FeatureVersion.newest.rawValue)
            try await cluster.expectEqualDigests()
        }
    }
}
