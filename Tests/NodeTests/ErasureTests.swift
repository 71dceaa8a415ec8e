import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import RaftLog
import TestSupport
import Testing

@testable import Node

@Suite(.serialized) struct `Erasing a customer at a node` {
    private static func purgesEarly(_ settings: inout NodeSettings) {
        settings.limits.log = LogLimits(segmentBytes: 64 << 10)
        settings.limits.compactionMilliseconds = 50
        settings.limits.purgeDelayMilliseconds = 1_000
        settings.limits.sealMilliseconds = 20
        settings.limits.database.checkpointMilliseconds = 20
    }

    private func expectPurged(_ cluster: NodeCluster, _ id: NodeID) async throws {
        try await eventually("\(id) has purged its files") {
            cluster.files(of: id, containing: Recipient.maria.name).isEmpty
        }
        try await cluster.waitForMetric("estoque_erasure_pending", of: id) { $0 == 0 }
        #expect(cluster.files(of: id, containing: Recipient.joao.name) != [])
    }

    @Test(arguments: [
        ("+351 912 345 678", "351912345678", true), ("(11) 98765-4321", "11.98765.4321", true),
        ("Joao@Example.com", " joao@example.COM", true), ("a.b@x.pt", "ab@x.pt", false),
        ("a-1@x.pt", "a1@x.pt", false), ("912345678", "351912345678", false),
    ])
    func `contacts are compared without case, spaces and a telephone number's punctuation`(
        stored: String,
        typed: String,
        isSame: Bool
    ) {
        let (left, right) = (
            CustomerFinder.comparable(contact: stored), CustomerFinder.comparable(contact: typed)
        )
        #expect((left == right) == isSame)
    }

    @Test func `subscribers get a recipient and its erasure before the database has them`()
        async throws
    {
        let change: @Sendable (inout NodeSettings) -> Void = {
            $0.limits.sealMilliseconds = 3_600_000
        }
        try await NodeCluster.run(1, change: change) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            let order = try #require(try await cluster.order("first", for: .maria, at: "n1"))
            let node = try await cluster.node("n1")
            #expect(try await node.recipientsInChanges() == [.maria])
            try await cluster.commit(
                .eraseRecipients(EraseRecipients(orders: [order.id])),
                at: "n1"
            )
            #expect(try await node.recipientsInChanges() == [Recipient.maria.redacted])
        }
    }

    @Test func `an export and an erasure cover one customer's orders and nobody else's`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            try await cluster.order("a", for: .maria, number: "1001", at: "n1")
            try await cluster.commit(.marketOrder("1001", for: .joao), at: "n1")
            try await cluster.order("c", for: .maria, number: "1002", at: "n1")
            try await cluster.commit(.marketOrder("1002", for: .maria), at: "n1")
            let node = try await cluster.node("n1")
            func export(_ key: CustomerKey) async throws -> [String] {
                try await node.exportCustomer(key, .now() + .seconds(60)).get().value
                    .map { "\($0.id) \($0.recipient?.name ?? "-")" }
            }
            #expect(
                try await export(.contact("351912345678"))
                    == ["a Maria Quillon", "c Maria Quillon", "market:1002 Maria Quillon"]
            )

            for key in [CustomerKey.order("1001"), .order(""), .contact(" ")] {
                await #expect(throws: ErasureFailure.self) {
                    try await cluster.erase(key, at: "n1")
                }
            }
            #expect(
                try await cluster.erase(.order("1002"), at: "n1").orders.map(\.text).sorted()
                    == ["c", "market:1002"]
            )
            #expect(try await cluster.erase(.order("1002"), at: "n1").orders == [])
            #expect(try await cluster.erase(.contact("351912345678"), at: "n1").orders.count == 1)
            #expect(try await export(.contact("351912345678")) == [])
            await #expect(throws: QueryFailure.self) { try await export(.order("1001")) }
            #expect(try await export(.order("a")) == ["a "])
            #expect(try await export(.order("market:1001")) == ["market:1001 Joao Xerxes"])
        }
    }

    @Test func `a node that was down during an erasure loses the name once it is back`()
        async throws
    {
        try await NodeCluster.run(change: Self.purgesEarly) { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(10, at: leader)
            try await cluster.order("a", for: .maria, at: leader)
            try await cluster.order("b", for: .joao, at: leader)
            let absent = try #require(cluster.ids.first { $0 != leader })
            try await cluster.catchUp(absent)
            await cluster.stop(absent)
            #expect(cluster.files(of: absent, containing: Recipient.maria.name) != [])

            try await cluster.erase(.order("a"), at: leader)
            for id in cluster.ids where id != absent { try await expectPurged(cluster, id) }
            try await cluster.start(absent)
            try await cluster.waitForMetric("estoque_snapshots_installed_total", of: absent) {
                $0 > 0
            }
            try await expectPurged(cluster, absent)
            try await cluster.expectEqualDigests()
        }
    }

    @Test func `a purge resumes after a restart, and waits for the archive`() async throws {
        let change: @Sendable (inout NodeSettings) -> Void = { settings in
            Self.purgesEarly(&settings)
            settings.isArchived = true
        }
        try await NodeCluster.run(1, change: change) { cluster in
            try await cluster.fill(10, at: try await cluster.leader())
            try await cluster.order("a", for: .maria, at: "n1")
            try await cluster.order("b", for: .joao, at: "n1")
            try await cluster.erase(.order("a"), at: "n1")
            await cluster.stop("n1")
            try await cluster.start("n1")

            // The purge has begun once it has ended the segment that holds the order.
            try await cluster.waitForMetric("estoque_erasure_pending", of: "n1") { $0 == 1 }
            let node = try await cluster.node("n1")
            try await eventually("a new segment") {
                try await cluster.commit(.receive(1, "tea", at: "s1"), at: "n1")
                return try await cluster.metric("estoque_log_segments", of: "n1") > 0
            }
            let entries = try await node.entriesToArchive(after: 0)
            #expect(entries.first?.index == 1)
            node.noteArchived(through: try #require(entries.last).index)
            try await expectPurged(cluster, "n1")
        }
    }
}
