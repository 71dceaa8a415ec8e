import NIOCore
package import NetSupport

extension ConnectionLimiter {
    /// Acquires a slot for an HTTP connection, which on eviction closes as in a shutdown: now, or after its response.
    package func acquireHTTPSlot(_ connection: TrackedConnection) -> Bool {
        acquireSlot(connection) {
            connection.channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
    }
}
