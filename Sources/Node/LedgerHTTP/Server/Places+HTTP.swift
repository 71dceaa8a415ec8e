import NIOCore
import NetSupport

extension Places {
    /// A connection of HTTP gives way as it does when its server stops: at once, or behind its answer.
    func seatHTTP(_ occupant: Occupant) -> Bool {
        seat(occupant) {
            occupant.channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
        }
    }
}
