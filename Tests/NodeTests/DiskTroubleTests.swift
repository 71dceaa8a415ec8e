import Dispatch
import Doubles
import Ledger
import LedgerDatabase
import NIOCore
import NIOPosix
import NodeInterface
import Raft
import RaftLog
import SQLiteSupport
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests of rule 18 on real nodes, with stalled and full disks.
@Suite(.serialized) struct DiskTroubleTests {
    /// One simulated disk for each node's log.
    private final class Disks: Sendable {
        private let disks = Mutex<[NodeID: FaultyFileSystem]>([:])

        subscript(_ id: NodeID) -> FaultyFileSystem {
            disks.withLock { disks in
                let disk = disks[id] ?? FaultyFileSystem()
                disks[id] = disk
                return disk
            }
        }
    }

    private static func small(_ settings: inout NodeSettings) {
        settings.limits.log = LogLimits(
            segmentBytes: 32 << 10,
            spaceRetryInterval: .milliseconds(10)
        )
        settings.limits.sealMilliseconds = 10
        settings.limits.database.retryMilliseconds = 10
        settings.limits.database.checkpointMilliseconds = 20
    }

    /// Submits writes until the node refuses them, and returns the number that were acknowledged.
    private func fillUntilRefused(_ cluster: NodeCluster, _ id: NodeID) async throws -> Int {
        let begin = ContinuousClock.now
        var acknowledged = 0
        for _ in 0..<5_000 {
            let result = try await cluster.submit(
                .receive(1, "tea", at: "s1"),
                at: id,
                within: .seconds(2)
            )
            if result.answer != nil {
                acknowledged += 1
            } else if try await cluster.node(id).status.writeRefusal != nil {
                return acknowledged
            }
        }
        throw TimedOut("\(id) refuses a write", after: ContinuousClock.now - begin)
    }

    private func onHand(_ cluster: NodeCluster, _ id: NodeID) async throws -> Int64 {
        let node = try await cluster.node(id)
        let items = try await withCheckedThrowingContinuation { continuation in
            node.items(
                [SKU(unchecked: "tea")],
                consistency: .stale,
                deadline: .now() + .seconds(10)
            ) {
                continuation.resume(with: $0)
            }
        }
        return try #require(items.value.first ?? nil).levels.reduce(0) { $0 + $1.level.onHand }
    }

    @Test
    func `a leader whose log disk stalls loses leadership, and catches up when the disk recovers`()
        async throws
    {
        let disks = Disks()
        try await NodeCluster.run {
            Self.small(&$0)
            $0.logFileSystem = disks[$0.id]
        } _: { cluster in
            let stalled = try await cluster.leader()
            try await cluster.fill(50, at: stalled)
            disks[stalled].stallSyncs(of: ".segment")
            // The stall is noticed only when a write has to wait for the disk.
            async let lost = cluster.submit(.receive(1, "tea", at: "s1"), at: stalled)
            let others = cluster.ids.filter { $0 != stalled }
            try await eventually("another node leads") {
                for id in others where try await cluster.node(id).status.role == .leader {
                    return true
                }
                return false
            }
            // The status is published once per tick, so it may lag behind the handover.
            try await eventually("the stalled node has stepped down") {
                try await cluster.node(stalled).status.role != .leader
            }
            let next = try #require(others.first)
            try await cluster.fill(50, at: next)
            disks[stalled].stallSyncs(of: nil)
            _ = try await lost
            try await cluster.catchUp(stalled)
            try await cluster.expectEqualDigests()
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test(arguments: [false, true])
    func
        `rule 29: a node whose log stalls serves committed entries, but stores them only once logged`(
            isStopped: Bool
        ) async throws
    {
        let disks = Disks()
        try await NodeCluster.run {
            Self.small(&$0)
            $0.logFileSystem = disks[$0.id]
        } _: { cluster in
            let leader = try await cluster.leader()
            let slow = try #require(cluster.ids.first { $0 != leader })
            try await cluster.fill(50, at: leader)
            try await cluster.catchUp(slow)
            let node = try await cluster.node(slow)
            disks[slow].stallSyncs(of: ".segment")
            defer { disks[slow].stallSyncs(of: nil) }
            let sale = try await cluster.commit(.receive(1, "tea", at: "s1"), at: leader)
            let expected = try await cluster.digest(leader, at: nil)
            try await cluster.catchUp(slow)
            #expect(try await onHand(cluster, slow) == 51)
            try await eventually("the status shows the applied position") {
                node.status.applied >= expected.position
            }
            #expect(node.status.stored < sale.position)
            // Resume the disk from the node's loop, so that the stop or digest request is processed first.
            if isStopped {
                let stopped = node.eventLoop.makePromise(of: Void.self)
                node.onLoop { $0.stop(by: .distantFuture) { stopped.succeed() } }
                node.onLoop { _ in disks[slow].stallSyncs(of: nil) }
                try await stopped.futureResult.get()
                let file = DatabaseFile(
                    path: DataDirectory(path: cluster.data(slow)).database,
                    cluster: node.status.cluster
                )
                #expect(try file.prepare().ledger.position >= expected.position)
            } else {
                let digest = node.eventLoop.makePromise(of: LedgerDigest.self)
                node.digest(at: expected.position, deadline: .now() + .seconds(60)) {
                    digest.completeWith($0.mapError { $0 })
                }
                node.onLoop { _ in disks[slow].stallSyncs(of: nil) }
                #expect(try await digest.futureResult.get() == expected)
            }
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test func `a node whose log disk is full refuses writes, serves reads, and recovers`()
        async throws
    {
        let disks = Disks()
        try await NodeCluster.run(1) {
            Self.small(&$0)
            $0.logFileSystem = disks[$0.id]
        } _: { cluster in
            try await cluster.fill(50, at: "n1")
            disks["n1"].setCapacity(disks["n1"].usedBytes)
            let acknowledged = try await fillUntilRefused(cluster, "n1")
            let refusal = try await cluster.node("n1").status.writeRefusal
            #expect(refusal == "the log's disk is full (\(cluster.data("n1"))/log)")
            #expect(try await cluster.submit(.item("coffee"), at: "n1") == .overloaded)
            #expect(try await onHand(cluster, "n1") >= 50 + acknowledged)

            disks["n1"].setCapacity(nil)
            try await eventually("writes are accepted again") {
                try await cluster.submit(.item("coffee"), at: "n1").answer != nil
            }
            try await eventually("the status shows no write refusal") {
                try await cluster.node("n1").status.writeRefusal == nil
            }
            // Writes that were in flight when the disk filled up may have been committed since.
            let found = try await onHand(cluster, "n1")
            #expect(found >= 50 + acknowledged)
            let before = try await cluster.digest("n1", at: nil)
            await cluster.stop("n1")
            try await cluster.start("n1")
            _ = try await cluster.leader()
            #expect(try await onHand(cluster, "n1") == found)
            let after = try await cluster.digest("n1", at: nil)
            #expect(after.position > before.position)
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "only root can mount a file system"))
    func `a node whose database disk is full refuses writes, serves reads, and recovers`()
        async throws
    {
        let disk = try SmallDisk(bytes: 6 << 20)
        let logs = Disks()
        try await NodeCluster.run(1) {
            Self.small(&$0)
            $0.dataDirectory = disk.path + "/n1"
            $0.logFileSystem = logs[$0.id]
        } _: { cluster in
            try await cluster.fill(50, at: "n1")
            try disk.fill()
            var acknowledged = 0
            // SQLite reuses its WAL after a checkpoint, so the first refusal may be only temporary.
            try await eventually("writes stay refused, and the status says why") {
                acknowledged += try await fillUntilRefused(cluster, "n1")
                for _ in 0..<50 {
                    let result = try await cluster.submit(.item("coffee"), at: "n1")
                    guard result == .overloaded else { return false }
                }
                let refusal = try await cluster.node("n1").status.writeRefusal
                return refusal == "the database's disk is full (\(disk.path)/n1/ledger.sqlite)"
            }
            #expect(try await onHand(cluster, "n1") >= 50 + acknowledged)
            try disk.free()
            try await eventually("writes are accepted again") {
                try await cluster.submit(.item("coffee"), at: "n1").answer != nil
            }
            let found = try await onHand(cluster, "n1")
            await cluster.stop("n1")
            try await cluster.start("n1")
            _ = try await cluster.leader()
            #expect(try await onHand(cluster, "n1") == found)
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test(.timeLimit(.minutes(1)), arguments: [false, true])
    func `a node shuts down even while another process locks its database`(
        isLetGo: Bool
    ) async throws {
        try await NodeCluster.run(1) {
            Self.small(&$0)
        } _: { cluster in
            try await cluster.fill(50, at: "n1")
            let holder = try Connection(
                path: DataDirectory(path: cluster.data("n1")).database,
                mode: .write,
                busyMilliseconds: 10_000
            )
            try holder.execute("BEGIN IMMEDIATE")
            let before = try await cluster.node("n1").status.applied
            // A pending digest makes the writer also wait for a reader after its next transaction.
            async let digest = cluster.digest("n1", at: nil)
            try await eventually("the digest's boundary is applied") {
                try await cluster.node("n1").status.applied > before
            }
            let begin = ContinuousClock.now
            async let stopped: Void = cluster.stop("n1")
            if isLetGo { try holder.execute("ROLLBACK") }
            await stopped
            // Stopping takes a few seconds; the limit allows for a busy machine.
            #expect(ContinuousClock.now - begin < .seconds(20))
            _ = try? await digest
            if !isLetGo { try holder.execute("ROLLBACK") }
            try await cluster.start("n1")
            _ = try await cluster.leader()
            #expect(try await onHand(cluster, "n1") == 50)
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "only root can mount a file system"))
    func `a node recovers after a disk that its log and database share has filled up`() async throws
    {
        let disk = try SmallDisk(bytes: 8 << 20)
        try await NodeCluster.run(1) {
            Self.small(&$0)
            $0.dataDirectory = disk.path + "/n1"
        } _: { cluster in
            try await cluster.fill(50, at: "n1")
            for _ in 0..<3 {
                try disk.fill()
                _ = try await fillUntilRefused(cluster, "n1")
                try disk.free()
                try await eventually("writes are accepted again") {
                    try await cluster.submit(.item("coffee"), at: "n1").answer != nil
                }
            }
            let before = try await cluster.digest("n1", at: nil)
            await cluster.stop("n1")
            try await cluster.start("n1")
            _ = try await cluster.leader()
            let after = try await cluster.digest("n1", at: nil)
            #expect(after.position > before.position)
            #expect(cluster.halts.all.isEmpty)
        }
    }

    @Test func `a digest that is blocked by a busy reader is abandoned and doesn't delay writes`()
        async throws
    {
        try await NodeCluster.run(1) {
            Self.small(&$0)
            $0.limits.databaseStallMilliseconds = 50
        } _: { cluster in
            try await cluster.fill(10, at: "n1")
            let node = try await cluster.node("n1")
            let isOver = DispatchSemaphore(value: 0)
            node.database.readers.submit { _ in isOver.wait() }
            #expect(try await cluster.lacksDigest("n1", at: nil))
            try await cluster.fill(10, at: "n1")
            let applied = node.status.applied
            try await eventually("the database has stored everything") {
                node.status.stored >= applied
            }
            isOver.signal()
            try await cluster.expectEqualDigests()
            #expect(cluster.halts.all.isEmpty)
        }
    }
}
