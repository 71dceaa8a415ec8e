import Foundation
import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import LedgerDatabase
import Logging
import NIOCore
import NIOPosix
import Node
import NodeRPC
import Raft
import RaftTransport
import SystemPackage

/// The ledger in the data directory of a node that doesn't run, up to the end of its log; read from a copy.
struct StoppedNode {
    let data: String

    private static let logger = Logger(label: "estoque") { _ in TextLogHandler(level: .error) }

    /// The directory that `--volumes` last named, or else the one in the data directory.
    var shelf: VolumeArchive {
        let directory = DataDirectory(path: data)
        guard let named = try? String(contentsOfFile: directory.shelf, encoding: .utf8) else {
            return VolumeArchive(beside: directory.database)
        }
        return VolumeArchive(directory: named)
    }

    /// Writes a backup, and returns its label and the number of volumes that belong to it.
    func backUp(to output: SystemPackage.FileDescriptor) throws -> (BackupLabel, volumes: Int) {
        let work = try WorkDirectory.forCopy()
        defer { work.removeIfTemporary() }
        let path = DataDirectory(path: work.path).database
        var label = try withFiles { BackupLabel(try $0.backUp(to: path), of: $0) }
        let reader = try DatabaseFile(path: path, cluster: label.cluster).openWholeReader()
        label.ledger = LedgerID(of: try reader.header()) ?? .legacy
        let shelf = shelf
        shelf.assign(to: label.ledger)
        label.droppedThrough = (try? shelf.dropped()) ?? 0
        let volumes = try reader.sealedVolumes().count { $0.rows.upperBound > label.droppedThrough }
        let packer = try BackupPacker(label, to: output)
        let copy = try FileHandle(forReadingFrom: URL(filePath: path))
        while let piece = try copy.read(upToCount: 1 << 20), !piece.isEmpty {
            try packer.add(Array(piece))
        }
        try packer.finish()
        return (label, volumes)
    }

    /// Serves it to one client, for the time of `body`.
    func withClient(_ body: (EstoqueClient) async throws -> Void) async throws {
        let work = try WorkDirectory.forCopy()
        defer { work.removeIfTemporary() }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let node = try await start(in: DataDirectory(path: work.path), on: loop)
        // Others on this machine can reach the port, too.
        let token = try AdminToken.prepare(in: work.path)
        let doorkeeper = Doorkeeper(of: node, admin: token, Self.logger)
        var router = GRPCRouter()
        LedgerServices(node: node, books: node, access: node.access, doorkeeper: doorkeeper)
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
        let cluster = NewCluster(node: "copy", address: PeerAddress(host: "127.0.0.1", port: 0))
        try cluster.found(in: copy)
        var settings = NodeSettings(
            id: cluster.node,
            dataDirectory: copy.path,
            peerListen: cluster.address,
            members: [(cluster.node, cluster.address)],
            clusterName: "copy"
        )
        settings.clusterID = cluster.id
        settings.shelf = VolumeArchive(beside: DataDirectory(path: data).database)
        settings.shelf.isReadOnly = true
        // It never leads, so nothing is written and no hold expires.
        settings.limits.electionTicks = 1 << 30
        return try await ReplicaNode.start(settings, on: loop, logger: Self.logger) { _ in }
    }

    private func withFiles<Value>(_ body: (Survivor) throws -> Value) throws -> Value {
        do {
            let survivor = try Survivor(in: DataDirectory(path: data), logger: Self.logger)
            defer { try? survivor.close() }
            return try body(survivor)
        } catch {
            throw CommandFailure("\(data) can't be read: \(error)")
        }
    }
}
