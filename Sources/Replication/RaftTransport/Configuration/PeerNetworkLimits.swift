package import NIOCore

/// The size limits and timeouts of the connections between nodes.
package struct PeerNetworkLimits: Sendable {
    /// The delegate is notified each time this many more bytes of one frame have arrived.
    ///
    /// If that takes longer than an election timeout, at less than about 1 Mbit/s, the cluster elects a leader with a
    /// better link.
    package static let progressBytes = 32 << 10

    /// The maximum payload of one frame, in bytes; a frame that declares more closes its connection.
    package var payloadBytesMax = 8 << 20
    /// The maximum bytes queued for one peer's socket; further frames are dropped.
    package var outboundBytesMax = 32 << 20
    /// The largest buffer that is kept for reuse once it is empty, in bytes.
    package var retainedBufferBytesMax = 256 << 10
    /// The maximum number of inbound connections.
    package var acceptedConnectionsMax = 64
    /// The timeout for establishing a TCP connection.
    package var connectTimeout = TimeAmount.seconds(2)
    /// The timeout for the other side's part of the handshake.
    package var handshakeTimeout = TimeAmount.seconds(2)
    /// The time without any data after which a connection is considered dead.
    ///
    /// Each end sends a keep-alive when it has sent nothing for a quarter of this time.
    package var silenceMax = TimeAmount.seconds(5)
    /// The pause after the first failed dial.
    package var backoffFirst = TimeAmount.milliseconds(50)
    /// The longest pause between two dials.
    package var backoffMax = TimeAmount.seconds(1)
    /// The time for which a peer must be unreachable before a warning is logged.
    package var absenceWarningDelay = TimeAmount.seconds(10)
    /// The minimum interval between log messages about unknown peers and malformed input.
    package var logInterval = TimeAmount.seconds(10)

    package init() {}

    /// The interval at which connections are checked, which is an eighth of the shorter of the two timeouts.
    var tickInterval: TimeAmount {
        let shortest = min(silenceMax.nanoseconds, handshakeTimeout.nanoseconds)
        return .nanoseconds(max(shortest / 8, 1_000_000))
    }

    /// The number of ticks without any data after which a connection is considered dead.
    ///
    /// Ticks are counted instead of time, so that a process that was suspended reads its sockets before it declares its
    /// peers dead.
    var silentTicksMax: Int {
        Int((silenceMax.nanoseconds - 1) / tickInterval.nanoseconds) + 1
    }

    func checkConsistency() {
        precondition(payloadBytesMax > 0 && payloadBytesMax <= Int(UInt32.max))
        precondition(outboundBytesMax >= payloadBytesMax + FrameHeader.byteCount)
        precondition(silenceMax.nanoseconds > 0 && handshakeTimeout.nanoseconds > 0)
        precondition(backoffFirst.nanoseconds > 0 && backoffMax >= backoffFirst)
    }
}
