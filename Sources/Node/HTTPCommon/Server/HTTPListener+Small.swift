package import HTTPSupport
package import NIOCore
import NIOHTTP1
import NetSupport

/// The limits on connections and request heads at the till server and at the staff server.
package struct ListenerLimits: Sendable {
    /// The maximum number of open connections; further ones wait in the kernel's accept queue.
    package var connectionsMax = 512
    /// At the connection limit, a connection that has been idle this long is closed to make room for a new one.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// The length of the kernel's accept queue.
    package var backlogMax = 128
    package var headerFieldBytesMax = 16_384
    /// The maximum size of the request line and all headers together.
    package var headerBytesMax = 32_768
    /// The maximum number of header fields in one request.
    package var headerFieldsMax = 64
    /// A connection is closed if the client sends nothing, or reads nothing, for this long.
    package var idleTimeout = TimeAmount.seconds(60)

    package init() {}
}

extension HTTPListener {
    /// Creates an HTTP/1.1 server for a few clients, such as a store's tills or the staff.
    package static func small(
        _ responder: some HTTPResponder,
        host: String,
        port: Int,
        limits: ListenerLimits,
        prepareChannel: ChannelPreparation?,
        tracing: TraceHandler.Settings = TraceHandler.Settings(),
        eventLoopGroup: any EventLoopGroup,
        onListening: @escaping @Sendable (SocketAddress) async -> Void
    ) -> HTTPListener {
        // The limiter allows one connection fewer than the listener, so the last one accepted evicts an idle one.
        let limiter = ConnectionLimiter(
            countMax: limits.connectionsMax - 1,
            timeout: limits.evictionIdleTime
        )
        let buffers = BufferBudget(bytesMax: BufferBudget.usualBytes)
        return HTTPListener(
            host: host,
            port: port,
            backlog: limits.backlogMax,
            connectionsMax: limits.connectionsMax,
            eventLoopGroup: eventLoopGroup,
            onListening: onListening
        ) { channel in
            try prepareChannel?(channel)
            let limitHandler = ConnectionLimitHandler(
                for: channel,
                limiter: limiter,
                buffers: buffers,
                sendTimeout: limits.idleTimeout
            )
            try channel.serveHTTP1(
                limits: NIOHTTPDecoderLimitConfiguration(
                    fieldBytes: limits.headerFieldBytesMax,
                    totalBytes: limits.headerBytesMax,
                    fields: limits.headerFieldsMax
                ),
                handlers: [limitHandler, HTTP1ProtocolHandler(), TraceHandler(tracing)],
                responder: ResponderHandler(responder, idleTimeout: limits.idleTimeout)
            )
        }
    }
}
