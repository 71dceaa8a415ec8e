import Access
import ArgumentParser
import Backup
import CProgram
import Carts
import Foundation
import GRPCWire
import HTTPCommon
import Ledger
import LedgerAPI
import Logging
import NIOCore
import NIOPosix
import Node
import NodeHTTP
import NodeInterface
import NodeRPC
import NodeRoutes
import ProcessSupport
import RaftTransport
import Replica
import Reports
import SecureWire
import ServiceLifecycle
import StaffHTTP
import UnixSignals
import WebAssets

/// The process of one node.
///
/// The replica and its gRPC server share one event loop, and the HTTP server has its own loops.
package struct NodeProcess {
    let configuration: NodeConfiguration

    package init(_ configuration: NodeConfiguration) {
        self.configuration = configuration
    }

    /// Runs until SIGINT or SIGTERM, or until the node must halt.
    package func run() async throws {
        estoque_keep_freed_memory()
        var logger = configuration.log.bootstrap()
        logger[metadataKey: "node"] = "\(configuration.node.id)"

        var budget = ConnectionBudget(
            http: configuration.httpLimits,
            rpc: configuration.wireLimits,
            hasStaff: configuration.staff != nil
        )
        budget.fit(logger: logger)

        let loops = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let httpLoops = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let halts = AsyncStream.makeStream(of: ReplicaHalt.self)
        let node: ReplicaNode
        do {
            node = try await ReplicaNode.start(
                configuration.node,
                on: loops.next(),
                logger: logger,
                onHalt: { halts.continuation.yield($0) }
            )
        } catch {
            if case .listen = error {
                let peers = (configuration.node.peerListen, configuration.peerListenFlag)
                try ListenAddressCheck.refuse("the node", [peers])
            }
            let status: ExitStatus = error.needsOperator ? .halted : .failed
            throw CommandFailure("the node can't start: \(error)", status)
        }
        do {
            try ListenAddressCheck.refuse(
                "the node",
                [
                    (configuration.rpc, "--rpc-address"), (configuration.http, "--http-address"),
                    (configuration.staff, "--staff-address"),
                ]
            )
        } catch {
            await node.shutdown()
            throw error
        }
        var http = NodeHTTPConfiguration(
            host: configuration.http.host,
            port: configuration.http.port
        )
        http.prepareChannel = configuration.wire?.preparation(
            for: configuration.sharesPort ? .rpcAndHTTP : .http
        )
        let (access, directory) = (configuration.access, configuration.node.dataDirectory)
        let authorizer =
            try access == .open
            ? nil
            : Authorizer(
                of: node,
                admin: AdminToken.prepare(in: directory, for: access, logger),
                isAlwaysEnforced: access == .roles,
                logger
            )
        http.hosts = configuration.acceptedHosts
        http.authorizer = authorizer
        http.storefront = configuration.storefront
        http.trustedProxies = configuration.trustedProxies
        http.limits = budget.http
        let carts = CartService(node: node, limits: budget.http, logger: logger)
        let requestLog = RequestLog(logger, isAccessLogOn: configuration.hasAccessLog)
        let openLedger = OpenLedgerWarning(
            node.access,
            enforcesRoles: access != .open,
            logger: logger
        )
        let imports =
            access != .open || configuration.staff != nil
            ? ImportJobService(of: configuration, hasRoles: authorizer?.ifEnforced != nil) : nil
        await imports?.open()
        http.staff.imports = imports
        http.staff.grants = node.access
        http.staff.tillCodes = TillCodes { [rpc = configuration.rpc, wire = configuration.wire] in
            TillCodes.Directions(rpc: rpc, wire: wire, node.status)
        }
        let data = DataDirectory(path: configuration.node.dataDirectory)
        let reports = ReportService(
            path: data.reports,
            readers: node.reportReaders,
            isEager: configuration.staff != nil
        ) { [logger] damage in
            logger.warning(
                "the reports' file is damaged, and is being rebuilt",
                metadata: ["error": "\(damage)"]
            )
        }
        http.staff.reports = reports
        http.carts = carts
        http.requestLog = requestLog
        let services = LedgerServices(
            node: node,
            queries: node,
            access: node.access,
            tillCodes: http.staff.tillCodes,
            authorizer: authorizer,
            carts: carts,
            trustedProxies: configuration.trustedProxies,
            requestLog: requestLog,
            reports: reports
        )
        let health = ServiceHealth(of: node)
        var router = try GRPCRouter(services, health, on: loops.next())
        router.whenFull = { services.fullStatus(room: node.connectionCapacities.others) }
        let acceptor = GRPCAcceptor(router: router, limits: budget.rpc)
        node.connectionCapacities.measure { acceptor.room }
        var rpc = RPCService.listening(
            acceptor,
            at: configuration.rpc,
            configuration.wire,
            on: loops
        )
        if configuration.sharesPort {
            http.takeHTTP2 = { try acceptor.take($0) }
            rpc = .sharing(acceptor)
        }
        let archive = configuration.archive.map {
            ArchiveService($0, of: node, in: data, logger: logger)
        }
        let httpServer = NodeHTTPServer(
            node: node,
            configuration: http,
            eventLoopGroup: httpLoops,
            logger: logger,
            samples: { [wire = configuration.wire] in
                let optional = [
                    authorizer?.samples, archive?.samples, wire?.samples,
                    MachineSamples.read(disk: data.path), reports.samples,
                ]
                let connections = NodeMetrics.Sample(
                    "estoque_rpc_connections",
                    .gauge,
                    Double(acceptor.connectionCount),
                    help: "Open gRPC connections to this node."
                )
                let shared =
                    acceptor.limiter.samples(of: "rpc") + acceptor.buffers.samples(of: "rpc")
                return [connections] + shared
                    + optional.flatMap { $0 ?? [] } + [Self.versionSample, openLedger.sample]
            }
        )
        // Services stop in reverse order: first clients are sent elsewhere, then calls in flight end, then the node
        // stops.
        var running: [any Service] = [ShutdownStep { await node.shutdown() }, httpServer]
        // With a shared port, gRPC must stop first, because the HTTP server waits for every connection that it
        // accepted.
        running.insert(rpc, at: configuration.sharesPort ? 2 : 1)
        if let archive { running.insert(archive, at: 1) }
        if let wire = configuration.wire {
            running.append(configuration.certificateReloader(wire, of: node, logger: logger))
        }
        warn(of: configuration.ports(), logger)
        configuration.volumes?.noteStart(logger)
        if let imports { running.append(ShutdownStep { await imports.close() }) }
        if let staff = configuration.staff {
            running.append(
                StaffServer(
                    services: http.staff,
                    node: node,
                    monitor: httpServer.monitor,
                    authorizer: authorizer,
                    hosts: configuration.acceptedHosts,
                    trustedProxies: configuration.trustedProxies,
                    requestLog: requestLog,
                    storefront: configuration.storefront.linked(toHost: http.host, port: http.port),
                    host: staff.host,
                    port: staff.port,
                    limits: budget.staffOrTills,
                    prepareChannel: configuration.wire?.preparation(for: .http),
                    eventLoopGroup: httpLoops
                )
            )
        }
        running += [
            ReportFollower(reports: reports),
            HaltService(halts: halts.stream, logger: logger),
            // Drain the node: fail its health checks, and hand over leadership.
            ShutdownStep {
                health.shutDown()
                await node.handOverLeadership(within: .seconds(1))
            },
        ]
        let group = ServiceGroup(
            services: running,
            gracefulShutdownSignals: [.sigterm, .sigint],
            logger: logger
        )
        logger.notice(
            "node started",
            metadata: [
                "peer.address": "\(configuration.node.peerListen)",
                "rpc.address": "\(configuration.rpc)", "http.address": "\(configuration.http)",
            ]
        )
        do {
            try await group.run()
        } catch {
            let remedy = (error as? HaltService.Halted)?.halt.remedy ?? .restart
            throw CommandFailure(
                "the node stopped: \(error)",
                remedy == .restart ? .failed : .halted
            )
        }
        try? await httpLoops.shutdownGracefully()
        try? await loops.shutdownGracefully()
    }

    private static let versionSample = NodeMetrics.Sample(
        "estoque_build_info",
        .gauge,
        1,
        help: "The version of the program.",
        labels: [("version", ProgramVersion.text)]
    )

    private func warn(of ports: PortStatus, _ logger: Logger) {
        if !ports.plaintext.isEmpty {
            logger.warning(
                """
                no certificates: anyone on the network can read and change the traffic on these ports; use \
                --certificates
                """,
                metadata: ["addresses": "\(ports.plaintext.joined(separator: ", "))"]
            )
        }
        if !ports.unguarded.isEmpty {
            logger.warning(
                "no roles: anyone who can reach these ports can read and change everything; use --access roles",
                metadata: ["addresses": "\(ports.unguarded.joined(separator: ", "))"]
            )
        }
    }
}

extension Authorizer {
    /// Creates a node's authorizer.
    ///
    /// The holder of the node's own token is an admin, and all other grants come from the ledger.
    convenience init(
        of node: ReplicaNode,
        admin token: BearerToken?,
        isAlwaysEnforced: Bool = true,
        _ logger: Logger
    ) {
        let grants = node.access
        if let token { grants.admit(token.digest, as: Ledger.Actor(unchecked: "admin")) }
        self.init(grants, logger: logger) {
            isAlwaysEnforced || grants.isRestricted
        } notReadyReason: {
            node.status.isReady && grants.isComplete
                ? nil : "the node hasn't applied its grants yet, so it can't check access"
        } certificateName: { channel in
            SecureWire.callerName(on: channel).flatMap { Ledger.Actor($0) }
        }
    }
}

/// Ends the process when the node halts, and limits how long a normal shutdown may take.
private struct HaltService: Service {
    struct Halted: Error, CustomStringConvertible {
        let halt: ReplicaHalt
        var description: String { "halted: \(halt.explanation)" }
    }

    private static let stopSeconds = 8

    let halts: AsyncStream<ReplicaHalt>
    let logger: Logger

    func run() async throws {
        for await halt in halts.cancelOnGracefulShutdown() {
            throw Halted(halt: halt)
        }
        // This service is told to stop early in a shutdown. A hung disk could block the rest forever, so exit after a
        // deadline. Acknowledged writes are safe without a clean shutdown.
        let seconds = Self.stopSeconds
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(seconds)) { [logger] in
            logger.warning("files did not close in \(seconds) s: exiting anyway")
            _exit(0)
        }
    }
}
