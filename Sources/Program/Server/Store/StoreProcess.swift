import Access
import AgentCore
import Foundation
import GRPCWire
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import NIOCore
import NIOPosix
import NodeInterface
import NodeRPC
import ProcessSupport
import RaftTransport
import SQLiteSupport
import SecureWire
import ServiceLifecycle
import StoreAgent
import TillHTTP
import UnixSignals

/// The process of a store's agent.
///
/// It runs the database on a thread of its own, serves tills over HTTP and gRPC, and connects to the cluster as a
/// client.
package struct StoreProcess {
    let configuration: StoreConfiguration

    package init(_ configuration: StoreConfiguration) { self.configuration = configuration }

    /// Runs until SIGINT or SIGTERM, or until the disk fails.
    package func run() async throws {
        var logger = configuration.log.bootstrap()
        logger[metadataKey: "location"] = "\(configuration.location)"
        var budget = ConnectionBudget()
        budget.fit(logger: logger)

        let loops = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let nodes = configuration.nodes
        let actor = Ledger.Actor(unchecked: configuration.location.text)
        // The client times out before the agent does, so that the client knows which call failed.
        let callTimeout = Duration.milliseconds(
            Int64(clamping: configuration.settings.callTimeout.rawValue / 5 * 4)
        )
        var options = ClientOptions()
        options.spreadBy = configuration.location.text
        options.certificates = configuration.wire.map { ClientCertificates($0) }
        options.token = configuration.token
        // 32 KiB is two seconds on a 128 kbit/s link. With more, every call would time out behind a long change feed.
        options.aheadBytesMax = 32 << 10
        let binding = LedgerBinding(in: configuration.data)
        let cluster = GRPCClusterConnection(
            at: configuration.location,
            timeout: callTimeout,
            binding: binding
        ) { [options] in
            var options = options
            options.usesFirstSKUs = true
            return EstoqueClient(nodes: nodes, actor: actor, options: options)
        }
        let directory = try takeDirectory()
        try ListenAddressCheck.refuse(
            "the agent",
            [(configuration.rpc, "--rpc-address"), (configuration.http, "--http-address")]
        )
        let agent = try makeAgent(cluster, binding, directory)
        for path in AgentDirectory(configuration.data)
            .eraseRecipientsOfReplacedDatabases(of: configuration.location)
        {
            logger.warning(
                "a replaced database can't be cleaned and may hold customers' data; delete it after 'store salvage'",
                metadata: ["directory": "\(path)"]
            )
        }
        let forward: TillServer.Forward = { await Self.forward($0, $1, through: cluster) }
        let till = TillNode(tillService: agent, on: loops.next(), forward: forward)
        let health = ServiceHealth(of: till, needsLeader: false)
        let access =
            try configuration.access == .open
            ? nil : StoreAccess(configuration, cluster, logger: logger)
        let authorizer = access?.authorizer
        let rpc = try await startRPC(till, health, authorizer, budget.rpc, on: loops)
        let rpcAddress =
            "\(configuration.rpc.host):\(rpc.localAddress.port ?? configuration.rpc.port)"
        let countLists = CountListPoller(in: configuration.data, cluster, agent, logger)
        let http = TillServer(
            agent: agent,
            countLists: countLists.cache,
            host: configuration.http.host,
            port: configuration.http.port,
            limits: TillLimits(listener: budget.staffOrTills),
            authorizer: authorizer,
            hosts: configuration.acceptedHosts,
            prepareChannel: try preparation(of: configuration.http, for: .http),
            forward: forward,
            eventLoopGroup: loops
        ) { [logger] address in
            logger.notice(
                "store agent started",
                metadata: [
                    "rpc.address": "\(rpcAddress)",
                    "http.address": "\(configuration.http.host):\(address.port ?? 0)",
                    "data": "\(configuration.data)",
                ]
            )
        }
        let stopRPC = ShutdownStep {
            health.shutDown()
            await rpc.shutdown(within: .seconds(2))
        }
        // Services stop in reverse order: first no new work is accepted, then calls in flight end, then the agent
        // stops.
        var running: [any Service] = [
            agent, till, stopRPC, http, countLists,
            StoreProfilePoller(cluster: cluster, agent: agent),
            AgentStateLogger(agent: agent, logger: logger),
        ]
        if let access { running.append(access) }
        if let wire = configuration.wire {
            running.append(CertificateReloader(wire: wire, logger: logger))
        }
        running.append(ShutdownDeadline(logger: logger))
        let group = ServiceGroup(
            services: running,
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: logger
        )
        do {
            try await group.run()
        } catch {
            let status =
                if case AgentExit.failed(let cause) = error { cause.exitStatus } else {
                    ExitStatus.failed
                }
            throw CommandFailure("the agent stopped: \(error)", status)
        }
        await cluster.close()
        try? await loops.shutdownGracefully()
        directory.release()
    }

    /// Returns the TLS setup for a listening address, or nil if the address is loopback or the agent has no
    /// certificates.
    private func preparation(
        of address: PeerAddress,
        for callers: SecureWire.Callers
    ) throws -> (@Sendable (any Channel) throws -> Void)? {
        guard let wire = configuration.wire, !LoopbackHost.isLoopback(address.host) else {
            return nil
        }
        guard wire.canServe else {
            throw CommandFailure(
                "the agent can't start: tills on other machines need TLS, and "
                    + "\(wire.folder.path) has no \(CertificateFolder.certificate)"
            )
        }
        return wire.preparation(for: callers)
    }

    /// Locks the data directory.
    ///
    /// This comes first, so that a second agent on the same directory changes nothing.
    private func takeDirectory() throws -> LockedAgentDirectory {
        do throws(DatabaseError) {
            return try AgentDirectory(configuration.data).take()
        } catch {
            throw CommandFailure("the agent can't start: \(error)", error.exitStatus)
        }
    }

    private func makeAgent(
        _ cluster: GRPCClusterConnection,
        _ binding: LedgerBinding,
        _ directory: LockedAgentDirectory
    ) throws -> AgentService<ProtobufFactCodec> {
        do throws(DatabaseError) {
            let rows = try directory.open(configuration.location)
            if try rows.head().cluster == nil { binding.reset() }
            return try AgentService(
                rows: rows,
                codec: ProtobufFactCodec(),
                cluster: cluster,
                settings: configuration.settings,
                takesOver: configuration.takesOver
            )
        } catch {
            throw CommandFailure("the agent can't start: \(error)", error.exitStatus)
        }
    }

    private func startRPC(
        _ till: TillNode,
        _ health: ServiceHealth,
        _ authorizer: Authorizer?,
        _ limits: GRPCLimits,
        on loops: any EventLoopGroup
    ) async throws -> GRPCServer {
        let services = LedgerServices(node: till, queries: nil, authorizer: authorizer)
        let router = try GRPCRouter(services, health, on: loops.next())
        let prepareChannel = try preparation(of: configuration.rpc, for: .rpc)
        do {
            return try await GRPCServer.start(
                on: loops,
                host: configuration.rpc.host,
                port: configuration.rpc.port,
                router: router,
                limits: limits,
                prepareChannel: prepareChannel
            )
        } catch {
            throw CommandFailure("the agent can't start: gRPC: \(error)")
        }
    }

    /// Forwards a request that the agent can't answer itself to the cluster.
    private static func forward(
        _ request: Request,
        _ timeout: Duration,
        through cluster: GRPCClusterConnection
    ) async -> SubmitResult {
        do throws(EstoqueError) {
            return .answered(try await cluster.send(request, timeout: timeout))
        } catch {
            if let answer = error.refused { return .answered(answer) }
            return error.isOutcomeUnknown ? .unknown : .noLeader
        }
    }
}

extension DatabaseError {
    /// The agent's exit code, which tells a service manager whether a restart can help.
    fileprivate var exitStatus: ExitStatus {
        isDamage || code == .unknownSchema ? .halted : .failed
    }
}
