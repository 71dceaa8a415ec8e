import NIOCore
package import NetSupport

extension ConnectionLimiter {
    /// A connection of HTTP gives way as it does when its server stops: at once, or behind its answer.
    package func acquireHTTPSlot(_ connection: TrackedConnection) -> Bool {
        acquireSlot(connection) {
            connection.channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
    }
}
