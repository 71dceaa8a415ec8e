import Doubles
import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft
import RaftLog
import SQLiteSupport
import TestSupport
import Testing

@testable import Node

/// Tests that a leader whose database accepts no writes hands over leadership, so that writes continue.
@Suite(.serialized) struct HandOverTests {
    private static func small(_ settings: inout NodeSettings) {
        settings.limits.log = LogLimits(segmentBytes: 32 << 10)
        settings.limits.sealMilliseconds = 10
        settings.limits.backlogMax = 64
        settings.limits.databaseStallMilliseconds = 50
        settings.limits.database.retryMilliseconds = 10
    }

    /// Writes through `old` until another node leads, and expects no gap of two seconds between answers.
    private func writeUntilHandedOver(_ cluster: NodeCluster, from old: NodeID) async throws {
        let begin = ContinuousClock.now
        var answered = begin
        while try await cluster.node(old).status.leader == old {
            let result = try await cluster.submit(.receive(1, "tea", at: "s1"), at: old)
            if result.answer != nil { answered = .now }
            #expect(ContinuousClock.now - answered < .seconds(2))
            if ContinuousClock.now - begin > .seconds(30) {
                throw TimedOut("another node leads", after: ContinuousClock.now - begin)
            }
        }
        // The old leader still serves clients, by forwarding their writes.
        try await eventually("a write is accepted") {
            try await cluster.submit(.receive(1, "tea", at: "s1"), at: old).answer != nil
        }
        #expect(try await cluster.leader() != old)
        #expect(try await cluster.metric("estoque_raft_handovers_total", of: old) <= 1)
    }

    private func expectWhole(_ cluster: NodeCluster) async throws {
        try await cluster.expectEqualDigests()
        for id in cluster.ids {
            try await eventually("\(id) accepts writes again") {
                try await cluster.node(id).status.writeRefusal == nil
            }
        }
        #expect(cluster.halts.all.isEmpty)
    }

    @Test func `a leader hands over leadership when another process locks its database`()
        async throws
    {
        try await NodeCluster.run(change: Self.small) { cluster in
            let old = try await cluster.leader()
            try await cluster.fill(10, at: old)
            let database = cluster.data(old) + "/ledger.sqlite"
            let connection = try Connection(path: database, mode: .write, busyMilliseconds: 10_000)
            try connection.execute("BEGIN IMMEDIATE")
            try await writeUntilHandedOver(cluster, from: old)
            try await eventually("the status names the blocked database") {
                try await cluster.node(old).status.writeRefusal?.hasSuffix("(\(database))") == true
            }
            try connection.execute("ROLLBACK")
            try await expectWhole(cluster)
        }
    }

    @Test func `a few large rows fill the database backlog just as many small ones do`()
        async throws
    {
        try await NodeCluster.run(change: Self.small) { cluster in
            let leader = try await cluster.leader()
            let held = try #require(cluster.ids.first { $0 != leader })
            try await cluster.fill(10, at: leader)
            let database = cluster.data(held) + "/ledger.sqlite"
            let connection = try Connection(path: database, mode: .write, busyMilliseconds: 10_000)
            try connection.execute("BEGIN IMMEDIATE")
            let offer = SetOffer(
                sku: SKU(unchecked: "tea"),
                location: LocationID(unchecked: "s1"),
                price: nil,
                attributes: (0..<64).map {
                    Attribute(name: "a\($0)", value: String(repeating: "x", count: 1_024))
                }
            )
            var last = Position(0)
            for _ in 0..<12 {
                last = try await cluster.commit(.setOffer(offer), at: leader).position
            }
            try await eventually("the status names the blocked database") {
                try await cluster.node(held).status.writeRefusal != nil
            }
            let applied = try await cluster.metric("estoque_applied_position", of: held)
            #expect(applied < Double(last.rawValue))
            try connection.execute("ROLLBACK")
            try await expectWhole(cluster)
        }
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "only root can mount a file system"))
    func `a leader hands over leadership when its database disk is full`() async throws {
        let disks = try (0..<3).map { _ in try SmallDisk(bytes: 6 << 20) }
        let logs = (0..<3).map { _ in FaultyFileSystem() }
        let place: @Sendable (NodeID) -> Int = { Int($0.name.dropFirst()).map { $0 - 1 } ?? 0 }
        try await NodeCluster.run {
            Self.small(&$0)
            $0.dataDirectory = disks[place($0.id)].path + "/data"
            $0.logFileSystem = logs[place($0.id)]
        } _: { cluster in
            let old = try await cluster.leader()
            try await cluster.fill(10, at: old)
            try disks[place(old)].fill()
            try await writeUntilHandedOver(cluster, from: old)
            try await eventually("the status names the full disk") {
                try await cluster.node(old).status.writeRefusal?
                    .hasPrefix("the database's disk is full") == true
            }
            try await eventually("the metrics show refused writes") {
                try await cluster.metric("estoque_writes_refused", of: old) == 1
            }
            try disks[place(old)].free()
            try await eventually("the database accepts writes again") {
                try await cluster.node(old).status.writeRefusal == nil
            }
            try await expectWhole(cluster)
        }
    }
}
