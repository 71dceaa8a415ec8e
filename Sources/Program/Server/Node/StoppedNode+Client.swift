import Access
import Backup
import CLIArguments
import Foundation
import GRPCWire
import Ledger
import LedgerAPI
package import LedgerClient
import LedgerDatabase
import Logging
import NIOCore
import NIOPosix
import Node
import NodeRPC
import ProcessSupport
import Raft
import RaftTransport

extension StoppedNode {
    /// Serves a copy of the ledger on the loopback interface to one client, while `body` runs.
    package func withClient(_ body: (EstoqueClient) async throws -> Void) async throws {
        let work = try WorkDirectory.selfDeleting()
        defer { work.removeIfTemporary() }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let node = try await start(in: DataDirectory(path: work.path), on: loop)
        // Require a token, because other users of this machine can reach the port too.
        let token = try AdminToken.prepare(in: work.path)
        let authorizer = Authorizer(of: node, admin: token, Self.logger)
        var router = GRPCRouter()
        LedgerServices(node: node, queries: node, access: node.access, authorizer: authorizer)
            .register(in: &router)
        let server = try await GRPCServer.start(
            on: loop,
            host: "127.0.0.1",
            port: 0,
            router: router
        )
        var options = ClientOptions()
        options.token = token
        let address = NodeAddress(host: "127.0.0.1", port: server.localAddress.port ?? 0)
        let client = EstoqueClient(
            nodes: [address],
            actor: CommandLineActor.fallback,
            options: options
        )
        var failure: (any Error)?
        do { try await client.closing(after: body) } catch { failure = error }
        await server.shutdown()
        await node.shutdown()
        if let failure { throw failure }
    }

    private func start(in copy: DataDirectory, on loop: any EventLoop) async throws -> ReplicaNode {
        try withFiles { try $0.copyLedger(to: copy.database) }
        let cluster = ClusterBootstrap(
            node: "copy",
            address: PeerAddress(host: "127.0.0.1", port: 0)
        )
        try cluster.found(in: copy)
        var settings = NodeSettings(
            id: cluster.node,
            dataDirectory: copy.path,
            peerListen: cluster.address,
            members: [(cluster.node, cluster.address)],
            clusterName: "copy"
        )
        settings.clusterID = cluster.id
        settings.volumeArchive = VolumeArchive(beside: DataDirectory(path: data).database)
        settings.volumeArchive.isReadOnly = true
        // Keep this node from becoming the leader, so that it writes nothing and expires no holds.
        settings.limits.electionTicks = 1 << 30
        return try await ReplicaNode.start(settings, on: loop, logger: Self.logger) { _ in }
    }
}
