package import NIOCore
package import NetSupport
import Synchronization

/// The limits on an HTTP server's connections and requests.
///
/// The defaults suit a few clients, such as a store's tills or the staff.
package struct ListenerLimits: Sendable {
    /// The maximum number of connections that are served.
    package var connectionsMax = 512
    /// The number of connections beyond `connectionsMax` that are accepted briefly for health probes.
    ///
    /// As many again are accepted only to send them an error, and any others wait in the kernel's accept queue.
    package var spareConnectionsMax = 0
    /// At the connection limit, a connection that has been idle this long is closed to make room for a new one.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// The length of the kernel's accept queue; on a full server, a probe waits behind every queued connection.
    package var backlogMax = 128
    /// The maximum size of a request target; a longer one gets 414.
    package var targetBytesMax = 16_384
    /// The parser's size limit for one header field, which also applies to the request target.
    package var headerFieldBytesMax = 20_480
    /// The maximum size of the request line and all headers together.
    package var headerBytesMax = 32_768
    /// The maximum number of header fields in one request.
    package var headerFieldsMax = 64
    /// The maximum size of a request body that isn't a file.
    package var bodyBytesMax = 131_072
    /// The memory budget for partial request bodies and unsent replies; above it, some connections are closed.
    package var bufferBytesMax = BufferBudget.usualBytes
    /// The timeout for each of a client's steps: sending the next request, sending its body, and reading the reply.
    package var clientTimeout = TimeAmount.seconds(60)
    /// The timeout for the first request on a new connection.
    package var firstRequestTimeout = TimeAmount.seconds(60)
    /// How long the server waits for the client to close its side, after the last reply has been sent.
    package var lingerTimeout = TimeAmount.seconds(2)
    /// The shorter linger timeout for a connection that was rejected at the connection limit.
    package var refusalTimeout = TimeAmount.milliseconds(250)

    package init() {}

    /// The limits of a port that may face the internet.
    package static var forPublic: ListenerLimits {
        var limits = ListenerLimits()
        (limits.connectionsMax, limits.spareConnectionsMax, limits.backlogMax) = (16_384, 256, 512)
        (limits.clientTimeout, limits.firstRequestTimeout) = (.seconds(30), .seconds(10))
        return limits
    }

    /// The maximum number of open connections, including the spare ones.
    package var heldConnectionsMax: Int { connectionsMax + 2 * spareConnectionsMax }

    /// Lowers the connection limits so that they use at most half of the process's file descriptors.
    package mutating func fit(files: Int) {
        spareConnectionsMax = min(spareConnectionsMax, files / 16)
        connectionsMax = min(connectionsMax, files / 2 - 2 * spareConnectionsMax)
    }
}

/// The slots and the buffer memory that one server's connections share.
package final class ListenerCapacity: Sendable {
    let limits: ListenerLimits
    package let limiter: ConnectionLimiter
    package let buffers: BufferBudget
    /// The number of open HTTP/1 connections, with or without a slot.
    let connections = Atomic(0)

    package init(_ limits: ListenerLimits) {
        self.limits = limits
        // Without spare connections, one slot is left out, so that the last connection accepted evicts an idle one.
        let slots = min(limits.connectionsMax, limits.heldConnectionsMax - 1)
        limiter = ConnectionLimiter(countMax: slots, timeout: limits.evictionIdleTime)
        buffers = BufferBudget(bytesMax: limits.bufferBytesMax)
    }
}
