import NIOCore
import NIOHTTP2

/// Builds a connection's channel handlers, and configures `NIOHTTP2Handler`.
enum WirePipeline {
    /// Returns the handlers in order, starting with the one nearest to the socket.
    static func handlers(for wire: WireConnection) -> [any ChannelHandler] {
        let limits = wire.limits
        var connection = NIOHTTP2Handler.ConnectionConfiguration()
        connection.initialSettings = [
            HTTP2Setting(parameter: .maxConcurrentStreams, value: limits.concurrentStreamsMax),
            HTTP2Setting(parameter: .initialWindowSize, value: limits.streamWindowBytes),
            HTTP2Setting(parameter: .maxHeaderListSize, value: limits.headerListBytesMax),
        ]
        if wire.role == .client {
            connection.initialSettings.append(HTTP2Setting(parameter: .enablePush, value: 0))
        }
        // Header validation takes a tenth of a call's cost. Instead, `RequestHead` checks incoming headers, and
        // `GRPCMetadata` outgoing ones.
        connection.headerBlockValidation = .disabled
        connection.contentLengthValidation = .disabled
        connection.maximumSequentialEmptyDataFrames = 16
        // Frames for a stream that we reset may still be in flight, so the handler must remember enough reset streams.
        connection.maximumRecentlyResetStreams = 2 * limits.concurrentStreamsMax
        connection.maximumConnectionGlitches = 10_000
        // Disable NIO's rate limits, which have no steady rate and store a time per event; `TokenBucket` replaces them.
        connection.controlFrameRateLimit.windowLength = .nanoseconds(0)
        var stream = NIOHTTP2Handler.StreamConfiguration()
        stream.streamResetFrameRateLimit.windowLength = .nanoseconds(0)
        stream.streamErrorRateLimit.maximumCount = 1_000
        let http2 = NIOHTTP2Handler(
            mode: wire.role == .server ? .server : .client,
            frameDelegate: wire,
            connectionConfiguration: connection,
            streamConfiguration: stream
        )
        return [wire.coalescer, http2, wire]
    }
}
