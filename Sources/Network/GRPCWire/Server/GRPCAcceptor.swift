package import NIOCore
package import NetSupport

/// Serves gRPC on connections accepted by a ``GRPCServer``, or by an HTTP server that shares its port.
package struct GRPCAcceptor: Sendable {
    package let limiter: ConnectionLimiter
    package let buffers: BufferBudget
    private let router: GRPCRouter
    private let limits: GRPCLimits
    private let connections: ServerConnections

    package init(router: GRPCRouter, limits: GRPCLimits = GRPCLimits()) {
        self.router = router
        self.limits = limits
        limiter = ConnectionLimiter(
            countMax: limits.connectionsMax,
            timeout: limits.evictionIdleTime
        )
        buffers = BufferBudget(bytesMax: limits.bufferBytesMax)
        connections = ServerConnections(
            limiter: limiter,
            buffers: buffers,
            authenticatesCallers: router.authenticatesCallers
        )
    }

    package var connectionCount: Int { limiter.count }
    /// The number of free connection slots.
    package var room: Int { limits.connectionsMax - limiter.count }

    /// Sets up gRPC on an accepted connection, on its event loop, and throws if the server is full.
    package func take(
        _ channel: any Channel,
        prepare: GRPCServer.ChannelPreparation? = nil
    ) throws {
        let options = channel.syncOptions
        try options?.setOption(.tcpOption(.tcp_nodelay), value: 1)
        try options?.setOption(.allowRemoteHalfClosure, value: false)
        // Read little at a time, so that input waiting for the run queue mostly stays in the kernel's socket buffer.
        try options?.setOption(.maxMessagesPerRead, value: 1)
        try options?.setOption(
            .recvAllocator,
            value: AdaptiveRecvByteBufferAllocator(minimum: 1_024, initial: 4_096, maximum: 16_384)
        )
        try options?.setOption(
            .writeBufferWaterMark,
            value: .init(low: 128 * 1_024, high: 256 * 1_024)
        )
        try connections.admit(channel, router: router, limits: limits, prepare: prepare)
    }

    /// Refuses new calls, gives open calls up to `grace` to finish, and returns when every connection is closed.
    package func shutdown(within grace: TimeAmount) async {
        connections.drain(cutOffAfter: grace)
        await connections.waitUntilEmpty()
    }
}
