import Access
import HTTPCommon
import Logging
import NIOCore
import NodeHTTP
import NodeInterface
import RaftTransport
import SecureWire
import ServiceLifecycle

/// The service that runs the staff's import page inside the node's process.
struct StaffService: Service {
    private let service: ImportJobService
    private let server: ImportServer

    init(
        at address: PeerAddress,
        limits: ListenerLimits,
        security wire: SecureWire?,
        directory: String,
        node ledgerNode: any LedgerNode,
        ledger: PeerAddress,
        authorizer: Authorizer?,
        trustedProxies: TrustedProxies = TrustedProxies(),
        requestLog: RequestLog? = nil,
        on loops: any EventLoopGroup,
        logger: Logger
    ) {
        // A wildcard address can't be dialled, so connect through loopback.
        let node = PeerAddress(
            host: ledger.isWildcard ? "127.0.0.1" : ledger.host,
            port: ledger.port
        )
        service = ImportJobService(
            directory: "\(directory)/imports",
            node: "\(node)",
            certificates: wire?.folder.path,
            hasRoles: authorizer != nil
        )
        server = ImportServer(
            service: service,
            node: ledgerNode,
            authorizer: authorizer,
            trustedProxies: trustedProxies,
            requestLog: requestLog,
            host: address.host,
            port: address.port,
            limits: limits,
            prepareChannel: wire?.preparation(for: .http),
            eventLoopGroup: loops
        )
    }

    func run() async throws {
        await service.open()
        do {
            try await server.run()
        } catch {
            await service.close()
            throw error
        }
        await service.close()
    }
}
