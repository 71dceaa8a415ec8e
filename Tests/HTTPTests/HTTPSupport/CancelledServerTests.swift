import Logging
import NIOCore
import NIOPosix
import NodeHTTP
import ServiceLifecycle
import Testing
import TillHTTP

/// A node that halts cancels its servers while clients are still connecting.
@Suite(.timeLimit(.minutes(3))) struct `a server that is cancelled` {
    private let loop = MultiThreadedEventLoopGroup.singleton.next()

    @Test(arguments: [false, true])
    func `a cancelled server closes connections that it has accepted but not yet served`(
        isTill: Bool
    )
        async throws
    {
        let (accepted, accepting) = AsyncStream.makeStream(of: (any Channel).self)
        let (addresses, listening) = AsyncStream.makeStream(of: SocketAddress.self)
        let server = server(isTill: isTill) {
            accepting.yield($0)
        } beforeServing: {
            listening.yield($0)
            // Holds the server back until it is cancelled.
            try? await Task.sleep(for: .seconds(180))
        }
        let running = Task { try await server.run() }
        let address = try #require(await addresses.first { _ in true })
        let visitor = try await ClientBootstrap(group: loop).connect(to: address).get()
        let connection = try #require(await accepted.first { _ in true })
        try await loop.submit {}.get()
        running.cancel()
        _ = await running.result
        #expect(!connection.isActive)
        try await visitor.closeFuture.get()
    }

    private func server(
        isTill: Bool,
        prepare: @escaping @Sendable (any Channel) -> Void,
        beforeServing: @escaping @Sendable (SocketAddress) async -> Void
    ) -> any Service {
        var logger = Logger(label: "test")
        logger.logLevel = .critical
        guard !isTill else {
            return TillServer(
                agent: FakeTillService(),
                port: 0,
                prepareChannel: prepare,
                eventLoopGroup: loop,
                onServerRunning: beforeServing
            )
        }
        var configuration = NodeHTTPConfiguration(port: 0)
        configuration.prepareChannel = prepare
        return NodeHTTPServer(
            node: FakeNode(),
            configuration: configuration,
            eventLoopGroup: loop,
            logger: logger,
            onServerRunning: beforeServing
        )
    }
}
