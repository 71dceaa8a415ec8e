import NIOCore
import NIOHTTP1
import NetSupport

extension HTTPListener {
    /// An HTTP/1.1 server for the few people of one place, such as a store's tills or the staff.
    static func small(
        _ responder: some HTTPResponder,
        host: String,
        port: Int,
        limits: TillLimits,
        prepareChannel: ChannelPreparation?,
        tracing: TraceHandler.Settings = TraceHandler.Settings(),
        eventLoopGroup: any EventLoopGroup,
        onListening: @escaping @Sendable (SocketAddress) async -> Void
    ) -> HTTPListener {
        // The last one that is accepted finds no place, and so makes room for the next.
        let places = ConnectionLimiter(
            countMax: limits.connectionsMax - 1,
            patience: limits.evictionIdleTime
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
            let keeper = PlaceKeeper(
                for: channel,
                places: places,
                buffers: buffers,
                deafness: limits.idleTimeout
            )
            try channel.serveHTTP1(
                limits: NIOHTTPDecoderLimitConfiguration(
                    fieldBytes: limits.headerFieldBytesMax,
                    totalBytes: limits.headerBytesMax,
                    fields: limits.headerFieldsMax
                ),
                handlers: [keeper, HTTPManners(), TraceHandler(tracing)],
                responder: ResponderHandler(responder, idleTimeout: limits.idleTimeout)
            )
        }
    }
}
