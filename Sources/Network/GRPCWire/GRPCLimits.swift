package import NIOCore
import NetSupport

/// The size limits and timeouts of a gRPC server or client connection.
package struct GRPCLimits: Sendable {
    /// The maximum number of connections that a server serves.
    package var connectionsMax = 4_096
    /// When the server is full, a connection that has been idle for this long is evicted to admit a new one.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// The number of connections over the limit that are held briefly, so that a call can evict an idle one or get an
    /// error.
    package var overflowConnectionsMax = 128
    /// The time for which a connection over the limit is held open.
    package var overflowTimeout = TimeAmount.seconds(2)
    /// The advertised maximum of concurrent calls on one connection; clients queue further calls.
    package var concurrentStreamsMax = 1_000
    package var receivedMessageBytesMax = 4 * 1_024 * 1_024
    /// The maximum size of one header block, as HPACK measures it.
    package var headerListBytesMax = 16 * 1_024
    /// The flow control window of one stream.
    package var streamWindowBytes = 512 * 1_024
    /// The flow control window of the whole connection.
    package var connectionWindowBytes = 4 * 1_024 * 1_024
    /// The maximum bytes of incomplete or unread messages on one connection; the call that exceeds it fails.
    package var bufferedInputBytesMax = 64 * 1_024 * 1_024
    /// The maximum bytes on one connection that are written but not yet accepted by the peer.
    ///
    /// A server closes a connection that exceeds this, not counting its longest message. A client refuses new messages.
    package var pendingOutputBytesMax = 64 * 1_024 * 1_024
    /// The maximum buffered input and output across all of a server's connections; above it, some are closed.
    package var bufferBytesMax = BufferBudget.usualBytes
    /// A call becomes unwritable when more than this many bytes are waiting on its stream.
    package var streamOutputHighWaterBytes = 256 * 1_024
    /// The maximum number of calls that a client queues while no stream is free.
    package var queuedCallsMax = 10_000
    /// A client's first stream id, which must be odd; tests start near the last id, which a busy client reaches in a
    /// day.
    package var firstStream: Int32 = 1

    /// The timeout from the start of a connection until the peer's settings arrive.
    package var handshakeTimeout = TimeAmount.seconds(10)
    /// The period of silence after which a keepalive PING is sent.
    package var keepaliveInterval = TimeAmount.seconds(30)
    /// The timeout for the reply to a keepalive PING.
    package var keepaliveTimeout = TimeAmount.seconds(10)
    /// A server closes a connection that has had no calls for this long.
    package var idleTimeout = TimeAmount.minutes(30)

    /// The number of streams that a client may reset in a burst, which limits rapid reset attacks (CVE-2023-44487).
    package var resetBurst = 4_000
    /// The sustained rate of stream resets that is allowed after `resetBurst` is used up.
    package var resetsPerSecond = 200
    /// The number of PING, SETTINGS and PRIORITY frames that a peer may send in a burst.
    package var controlFrameBurst = 1_000
    /// The sustained rate of control frames that is allowed after `controlFrameBurst` is used up.
    package var controlFramesPerSecond = 100

    package init() {}
}
