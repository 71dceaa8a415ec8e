import Foundation
import JournalFeed
import Ledger
import LedgerDatabase
import LedgerMachine
package import Logging
package import NIOCore
import NodeInterface
import Raft
import RaftTransport
package import Replica
import SQLiteSupport

extension ReplicaNode {
    /// Opens a node's data directory, creating it if necessary, recovers its state, and joins the cluster.
    ///
    /// Everything except disk I/O runs on `eventLoop`. `onHalt` is called once, on that loop, if the process must end
    /// because continuing could break a guarantee.
    package static func start(
        _ settings: NodeSettings,
        on eventLoop: any EventLoop,
        logger: Logger,
        onHalt: @escaping @Sendable (ReplicaHalt) -> Void
    ) async throws(NodeStartError) -> ReplicaNode {
        guard settings.isJoining || settings.members.contains(where: { $0.id == settings.id })
        else {
            throw .notAMember(settings.id)
        }
        let files = try await onThread { () throws(NodeStartError) in
            try NodeFiles.open(settings, logger: logger)
        }
        do {
            return try await eventLoop.submit {
                try assemble(settings, files, on: eventLoop, logger: logger, onHalt: onHalt)
            }.flatMap { (loop: NIOLoopBound<NodeLoop>, node: ReplicaNode) in
                loop.value.start().map { node }
            }.get()
        } catch let error as NodeStartError {
            throw error
        } catch {
            throw .listen(address: "\(settings.peerListen)", reason: "\(error)")
        }
    }

    private static func assemble(
        _ settings: NodeSettings,
        _ files: NodeFiles,
        on eventLoop: any EventLoop,
        logger: Logger,
        onHalt: @escaping @Sendable (ReplicaHalt) -> Void
    ) throws -> (NIOLoopBound<NodeLoop>, ReplicaNode) {
        let limits = settings.limits
        var raft = RaftConfiguration(
            id: settings.id,
            electionTicks: limits.electionTicks,
            heartbeatTicks: limits.heartbeatTicks
        )
        raft.limits.uncommittedBytesMax = 64 << 20
        raft.proposedLedger = .random()
        raft.proposedFeatureVersion = FeatureVersion.newest.rawValue
        let peers = try PeerDirectory(
            directory: files.found.directory,
            node: settings.id,
            settings: settings.members
        )
        let marks = try DiskWatermarks(starting: settings.id, in: files.found.directory)
        var found = files.found
        let state = try openState(&found)
        var replica = ReplicaSettings(raft: raft)
        replica.writes = limits.writes
        replica.backlogMax = limits.backlogMax
        replica.tickNanoseconds = UInt64(limits.tickMilliseconds) * 1_000_000
        replica.snapshotChunkBytes = limits.snapshots.chunkBytes
        replica.snapshotBytesPerSecond = limits.snapshots.bytesPerSecond
        let core: NodeLoop.Core
        do throws(RestoreError) {
            core = try NodeLoop.Core(
                settings: replica,
                restoring: files.found.restored,
                appliedIn: Term(files.found.header.term),
                seed: .random(in: .min ... .max),
                machine: LedgerMachine(state)
            )
        } catch {
            throw NodeStartError.restore("\(error)")
        }
        var configuration = PeerNetworkConfiguration(
            node: settings.id,
            cluster: files.found.clusterID.transport,
            incarnation: Incarnation(rawValue: files.found.incarnation),
            listen: settings.peerListen,
            versions: PeerMessage.versions
        )
        configuration.advertised = settings.peerAddress
        configuration.security = settings.peerSecurity
        for (id, address) in settings.members { configuration.security?.named[id] = address }
        configuration.flushesAutomatically = false
        let network = PeerNetwork(
            configuration: configuration,
            eventLoop: eventLoop,
            logger: logger
        )
        let shared = SharedNodeState(
            status: NodeStatus(
                id: settings.id,
                role: .follower,
                term: 0,
                leader: nil,
                commit: Position(0),
                applied: Position(0),
                stored: Position(0),
                logFirst: Position(0),
                logLast: Position(0),
                staleness: nil,
                isReady: false,
                writeRefusal: nil,
                members: []
            ),
            limits: limits,
            changes: ChangePublisher(
                files.database.followers,
                bytesRetained: limits.changeBytesRetained,
                waitersMax: limits.changeWaitersMax
            )
        )
        shared.changes.reset(to: core.machine.state.header)
        let loop = NodeLoop(
            eventLoop: eventLoop,
            limits: limits,
            logger: logger,
            shared: shared,
            network: network,
            log: files.log,
            database: files.database,
            snapshots: files.snapshots,
            peers: peers,
            records: PeerRecords(
                marks: marks,
                versions: [settings.id: settings.version],
                urls: settings.url.map { [settings.id: $0] } ?? [:]
            ),
            core: core,
            cluster: files.found.clusterID.description,
            onHalt: { halt in
                HaltNote.leave(halt, in: files.found.directory, on: eventLoop) { onHalt(halt) }
            }
        )
        if settings.isArchived { loop.logDriver.archivedThrough = 0 }
        if let damage = found.damage { loop.health.stateFailed(damage) }
        loop.connections.noteLedger()
        loop.view.loadDirectories()
        loop.view.awaitGrants(through: found.unappliedGrant)
        loop.storeLinks.loadStoreLinks()
        let bound = NIOLoopBound(loop, eventLoop: eventLoop)
        files.reports.connect(bound, on: eventLoop)
        let node = ReplicaNode(
            eventLoop: eventLoop,
            loop: loop,
            shared: shared,
            database: files.database,
            ports: settings.ports
        )
        return (bound, node)
    }

    private static func openState(_ found: inout RecoveredFiles) throws -> SQLiteLedgerState {
        do throws(DatabaseError) {
            if found.damage == nil { return try found.databaseFile.openState() }
        } catch {
            try found.tolerate(error)
        }
        return try .placeholder()
    }

    /// Runs blocking work, such as opening files, on a thread of its own.
    private static func onThread<Value: Sendable>(
        _ work: @escaping @Sendable () throws(NodeStartError) -> Value
    ) async throws(NodeStartError) -> Value {
        let result: Result<Value, NodeStartError> = await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                do throws(NodeStartError) {
                    continuation.resume(returning: .success(try work()))
                } catch {
                    continuation.resume(returning: .failure(error))
                }
            }
        }
        return try result.get()
    }
}
