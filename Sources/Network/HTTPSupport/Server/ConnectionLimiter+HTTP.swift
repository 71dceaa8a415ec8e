import NIOCore
package import NetSupport

extension ConnectionLimiter {
    /// A connection of HTTP gives way as it does when its server stops: at once, or behind its answer.
    package func seatHTTP(_ occupant: TrackedConnection) -> Bool {
        acquireSlot(occupant) {
            occupant.channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
    }
}
