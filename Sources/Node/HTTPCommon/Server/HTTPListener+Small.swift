package import HTTPSupport
package import NIOCore
import NIOHTTP1
import NetSupport

/// The limits on connections and request heads at the till server and at the staff server.
package struct ListenerLimits: Sendable {
    /// Open connections; further ones wait in the kernel's queue.
    package var connectionsMax = 512
    /// A connection that has been idle for so long gives way to one that finds no place.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// Connections that the kernel holds until they are accepted.
    package var backlogMax = 128
    package var headerFieldBytesMax = 16_384
    /// Bytes of the request line and all headers together.
    package var headerBytesMax = 32_768
    /// Header fields in one request.
    package var headerFieldsMax = 64
    /// A connection on which nothing comes, or nothing is taken, is closed after this.
    package var idleTimeout = TimeAmount.seconds(60)

    package init() {}
}

extension HTTPListener {
    /// An HTTP/1.1 server for the few people of one place, such as a store's tills or the staff.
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
        // The last one that is accepted finds no place, and so makes room for the next.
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
