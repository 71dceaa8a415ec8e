package import NIOCore
package import NetSupport

/// Serves gRPC on connections that somebody has accepted: a ``GRPCServer``, or another server that shares its port.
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
            authenticatesCallers: router.admission != nil
        )
    }

    package var connectionCount: Int { limiter.count }
    /// For how many more there is a place.
    package var room: Int { limits.connectionsMax - limiter.count }

    /// Takes a connection over, on its loop; throws when there is no place for it.
    package func take(
        _ channel: any Channel,
        prepare: GRPCServer.ChannelPreparation? = nil
    ) throws {
        let options = channel.syncOptions
        try options?.setOption(.tcpOption(.tcp_nodelay), value: 1)
        try options?.setOption(.allowRemoteHalfClosure, value: false)
        // What has to wait for its turn does so in the socket, for the most part.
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

    /// Takes no more, lets the open calls end for at most `grace`, and returns when every connection is closed.
    package func shutdown(within grace: TimeAmount) async {
        connections.drain(cutOffAfter: grace)
        await connections.waitUntilEmpty()
    }
}
