import Ledger
import LedgerDatabase
import Logging
import NIOCore
import NodeInterface
import Raft
import RaftLog
import RaftTransport
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests of backups from real nodes, and of new clusters that continue an old cluster's ledger.
@Suite(.serialized) struct BackupTests {
    private let address = PeerAddress(host: "127.0.0.1", port: 7001)

    /// Opens a new cluster's files as at startup, and returns the units of tea on hand at s1.
    private func onHand(_ cluster: ClusterBootstrap, in path: String) throws -> Quantity? {
        var settings = NodeSettings(
            id: cluster.node,
            dataDirectory: path,
            peerListen: address,
            members: [(cluster.node, address)],
            clusterName: "test"
        )
        settings.clusterID = cluster.id
        let (log, found) = try RecoveredFiles.recover(settings, logger: Logger(label: "test"))
        try log.close()
        #expect(found.restored.configuration.configuration.voters == [cluster.node])
        #expect(found.header.ledger.position.rawValue > Position.restoreGap)
        #expect(log.base.index.rawValue == found.header.ledger.position.rawValue)
        let reader = try found.databaseFile.openReader()
        let tea = try #require(try reader.itemKey(SKU(unchecked: "tea")))
        return try reader.levels(ofItem: tea).first?.level.onHand
    }

    @Test
    func `a follower's backup contains every acknowledged write, and can bootstrap a new cluster`()
        async throws
    {
        let place = try TemporaryDirectory()
        let directory = DataDirectory(path: "\(place.path)/new")
        try PosixFileSystem().createDirectory(directory.path)
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(700, at: leader)
            let acknowledged = try await cluster.node(leader).status.applied
            let follower = try #require(cluster.ids.first { $0 != leader })
            let backup = BackupCollector()
            try await backup.take(from: try await cluster.node(follower))
            let (description, bytes) = try backup.result()
            #expect(description.position >= acknowledged)
            #expect(bytes.count == Int(description.byteCount))
            #expect(
                bytes.withUnsafeBytes { CheckedRecord.checksum($0) } == description.checksum
            )
            let file = try PosixFileSystem().open(directory.database, create: true)
            try file.write(bytes.span.bytes, at: 0)
        }
        let cluster = ClusterBootstrap(node: "r1", address: address)
        try cluster.found(in: directory)
        #expect(try onHand(cluster, in: directory.path) == 700)
    }

    @Test func `recovery from a surviving node includes the log entries that its database lacks`()
        async throws
    {
        try await NodeCluster.run { settings in
            settings.limits.sealMilliseconds = 3_600_000
        } _: { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(300, at: leader)
            let known = try await cluster.node(leader).status.applied
            for id in cluster.ids { await cluster.stop(id) }
            let directory = DataDirectory(path: cluster.data(leader))
            let logger = Logger(label: "test")
            let untouched = try SurvivingNode(leader, in: directory, logger: logger)
            #expect(untouched.lastPosition >= known)
            try untouched.close()

            let survivor = try SurvivingNode(leader, in: directory, logger: logger)
            let new = ClusterBootstrap(node: leader, address: address)
            _ = try survivor.found(new)
            #expect(try onHand(new, in: directory.path) == 300)
            #expect(try SurvivingNode.finish(in: directory) == false)
        }
    }
}

/// Receives a backup one chunk at a time, as a client does.
private final class BackupCollector: Sendable {
    private struct State {
        var description: BackupDescription?
        var bytes: [UInt8] = []
        var failure: QueryFailure?
        var run: (any BackupRun)?
    }

    private let state = Mutex(State())

    func take(from node: ReplicaNode) async throws {
        await withCheckedContinuation { continuation in
            let run = node.backup(.linearizable, deadline: .now() + .seconds(30)) { [self] event in
                let isOver = state.withLock { state in
                    switch event {
                    case .begun(let description): state.description = description
                    case .chunk(let bytes, let isLast):
                        state.bytes += bytes
                        return isLast
                    case .failed(let failure):
                        state.failure = failure
                        return true
                    }
                    return false
                }
                if isOver { return continuation.resume() }
                state.withLock { $0.run }?.next()
            }
            state.withLock { $0.run = run }
            run.next()
        }
        state.withLock { $0.run = nil }
    }

    func result() throws -> (BackupDescription, [UInt8]) {
        try state.withLock { state in
            if let failure = state.failure { throw failure }
            return (try #require(state.description), state.bytes)
        }
    }
}
