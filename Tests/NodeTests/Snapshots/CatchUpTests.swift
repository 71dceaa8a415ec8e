import Foundation
import Ledger
import LedgerDatabase
import Logging
import NIOCore
import NodeInterface
import Raft
import RaftLog
import TestSupport
import Testing

@testable import Node

/// Tests of nodes that need log entries which the other nodes have already compacted.
@Suite(.serialized) struct CatchUpTests {
    /// Configures small segments, frequent checkpoints and little retained log.
    private static func compactsEarly(_ settings: inout NodeSettings) {
        settings.limits.log = LogLimits(segmentBytes: 64 << 10)
        settings.limits.logBytesRetained = 128 << 10
        settings.limits.compactionMilliseconds = 50
        settings.limits.sealMilliseconds = 20
        settings.limits.database.checkpointMilliseconds = 20
    }

    @Test func `a node that was down while the log was compacted catches up from a snapshot`()
        async throws
    {
        try await NodeCluster.run(change: Self.compactsEarly) { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(200, at: leader)
            let away = try #require(cluster.ids.first { $0 != leader })
            let last = try await cluster.node(away).status.logLast
            await cluster.stop(away)

            try await cluster.commit(.weighedItem("ham"), at: leader)
            try await cluster.fill(8_000, at: leader, item: "coffee")
            try await eventually("the log has been compacted beyond what the node has") {
                try await cluster.node(leader).status.logFirst > last
            }
            try await cluster.start(away)
            try await cluster.catchUp(away)
            try await cluster.expectEqualDigests()
            try await cluster.waitForMetric("estoque_snapshots_installed_total", of: away) {
                $0 == 1
            }
            try await cluster.waitForMetric("estoque_snapshots_taken_total", of: leader) { $0 == 1 }

            #expect(try await cluster.node(away).measures[SKU(unchecked: "ham")].unit == "kg")

            // The node now works like any other member, and can restart from the installed snapshot.
            try await cluster.fill(500, at: away, item: "cocoa")
            await cluster.stop(away)
            try await cluster.start(away)
            try await cluster.fill(500, at: away, item: "milk")
            try await cluster.expectEqualDigests()
            #expect(cluster.halts.all.isEmpty)
        }
    }

    /// Compacts early, and throttles snapshots so that a transfer takes several seconds.
    private static func sendsSlowly(_ settings: inout NodeSettings) {
        compactsEarly(&settings)
        settings.limits.snapshots.chunkBytes = 16 << 10
        settings.limits.snapshots.bytesPerSecond = 400 << 10
        settings.limits.snapshots.incomingSyncBytes = 64 << 10
        // Expire idle snapshots quickly, so that only one in use holds back compaction.
        settings.limits.snapshots.snapshotIdleMilliseconds = 2_000
    }

    /// Keeps the snapshot while its receiver is stopped, however slow the machine is.
    private static func sendsForLong(_ settings: inout NodeSettings) {
        sendsSlowly(&settings)
        settings.limits.snapshots.snapshotIdleMilliseconds = 60_000
    }

    /// Stops a follower, writes until the others have compacted past the end of its log, and returns that follower.
    private func leaveBehind(_ cluster: NodeCluster, _ leader: NodeID) async throws -> NodeID {
        try await cluster.fill(200, at: leader)
        let away = try #require(cluster.ids.first { $0 != leader })
        // Equal digests prove that the follower is fully up to date.
        try await cluster.expectEqualDigests()
        let last = try await cluster.node(away).status.logLast
        await cluster.stop(away)
        try await cluster.fill(8_000, at: leader, item: "coffee")
        for id in cluster.ids where id != away {
            try await eventually("the log of \(id) is compacted beyond what the node has") {
                try await cluster.node(id).status.logFirst > last
            }
        }
        return away
    }

    private func waitForInstall(_ cluster: NodeCluster, _ id: NodeID) async throws {
        try await cluster.waitForMetric("estoque_snapshots_installed_total", of: id) { $0 == 1 }
    }

    @Test func `a node that restarts during a snapshot transfer resumes where it stopped`()
        async throws
    {
        try await NodeCluster.run(change: Self.sendsForLong) { cluster in
            let leader = try await cluster.leader()
            let away = try await leaveBehind(cluster, leader)
            try await cluster.start(away)
            try await cluster.waitForMetric("estoque_snapshots_received_bytes_total", of: away) {
                $0 >= 262_144
            }
            await cluster.stop(away)
            try await cluster.fill(500, at: leader, item: "milk")
            try await cluster.start(away)
            try await waitForInstall(cluster, away)
            try await cluster.expectEqualDigests()
            // Only one snapshot was taken, and the bytes received before the restart weren't sent again.
            try await cluster.waitForMetric("estoque_snapshots_taken_total", of: leader) { $0 == 1 }
            let whole = try await cluster.metric("estoque_snapshots_copied_bytes_total", of: leader)
            let name = "estoque_snapshots_received_bytes_total"
            #expect(try await cluster.metric(name, of: away) <= whole - Double(128 << 10))
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test
    func
        `rule 24: compaction during a snapshot transfer keeps the entries that follow the snapshot`()
        async throws
    {
        try await NodeCluster.run(change: Self.sendsForLong) { cluster in
            let leader = try await cluster.leader()
            let away = try await leaveBehind(cluster, leader)
            try await cluster.start(away)
            try await cluster.waitForMetric("estoque_snapshots_received_bytes_total", of: away) {
                $0 > 0
            }
            // Stop the receiver, so that the transfer can't finish before the next step, however slow that is.
            await cluster.stop(away)
            // Write more than `logBytesRetained`.
            let first = try await cluster.node(leader).status.logFirst
            try await cluster.fill(6_000, at: leader, item: "milk")
            // The log's size is measured after a checkpoint, which happens after the writes are answered.
            try await cluster.waitForMetric("estoque_log_bytes", of: leader) { $0 > 262_144 }
            try await cluster.start(away)
            try await waitForInstall(cluster, away)
            try await cluster.expectEqualDigests()
            // The retained log sufficed after the first snapshot, and compaction now resumes.
            try await cluster.waitForMetric("estoque_snapshots_taken_total", of: leader) { $0 == 1 }
            try await cluster.fill(500, at: leader, item: "cocoa")
            try await eventually("the log is compacted again") {
                try await cluster.node(leader).status.logFirst > first
            }
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test func `leftover snapshot files are deleted if no transfer resumes`()
        async throws
    {
        @Sendable func forgetsSoon(_ settings: inout NodeSettings) {
            settings.limits.snapshots.incomingIdleMilliseconds = 50
        }
        try await NodeCluster.run(1, change: forgetsSoon) { cluster in
            await cluster.stop("n1")
            let files = DataDirectory(path: cluster.data("n1"))
            for path in [files.incoming, files.progress, files.copies + "/7.sqlite"] {
                try Data(count: 1_000).write(to: URL(filePath: path))
            }
            try await cluster.start("n1")
            try await eventually("the files are gone") {
                try FileManager.default.contentsOfDirectory(atPath: files.copies).isEmpty
                    && !FileManager.default.fileExists(atPath: files.incoming)
                    && !FileManager.default.fileExists(atPath: files.progress)
            }
        }
    }

    @Test func `a snapshot transfer completes from a new leader if the old leader stops midway`()
        async throws
    {
        try await NodeCluster.run(change: Self.sendsSlowly) { cluster in
            let leader = try await cluster.leader()
            let away = try await leaveBehind(cluster, leader)
            try await cluster.start(away)
            try await cluster.waitForMetric("estoque_snapshots_received_bytes_total", of: away) {
                $0 >= 131_072
            }
            // The remaining follower has no quorum for commits until the lagging node has installed a snapshot.
            await cluster.stop(leader)
            try await waitForInstall(cluster, away)
            let next = try await cluster.leader()
            try await cluster.fill(100, at: next, item: "milk")
            try await cluster.start(leader)
            try await cluster.fill(100, at: next, item: "cocoa")
            try await cluster.expectEqualDigests()
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test func `reads never go back in time while a node installs a snapshot`() async throws {
        try await NodeCluster.run(change: Self.sendsSlowly) { cluster in
            let leader = try await cluster.leader()
            let away = try await leaveBehind(cluster, leader)
            try await cluster.start(away)
            let node = try await cluster.node(away)
            // A digest request that is pending on the old state must fail when the snapshot replaces it.
            async let failure = withCheckedContinuation { continuation in
                node.digest(
                    at: Position(1_000_000),
                    deadline: .now() + .seconds(60)
                ) { continuation.resume(returning: $0) }
            }
            var newest = Position(0)
            var reads = 0
            while newest < Position(8_000) {
                let result = await withCheckedContinuation { continuation in
                    node.items(
                        [SKU(unchecked: "tea")],
                        consistency: .stale,
                        deadline: .now() + .seconds(10)
                    ) { continuation.resume(returning: $0) }
                }
                switch result {
                case .success(let stamped):
                    #expect(stamped.stamp.position >= newest)
                    newest = stamped.stamp.position
                    let tea = stamped.value.first ?? nil
                    #expect(tea?.levels.first?.level.onHand == 200)
                    reads += 1
                case .failure(let failure):
                    #expect(failure == .notReady)
                    try await Task.sleep(for: .milliseconds(1))
                }
            }
            #expect(reads > 1)
            #expect(await failure == .failure(.read(.notReady)))
            try await cluster.expectEqualDigests()
            #expect(cluster.halts.all.isEmpty)
        }
    }
}
