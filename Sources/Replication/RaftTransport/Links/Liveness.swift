/// Decides on each tick whether a connection is dead, and whether it should send a keep-alive.
///
/// It counts ticks and reads no clock, so tracking activity costs almost nothing per frame.
struct Liveness {
    /// The action that a connection must take after a tick.
    enum Action: Equatable {
        case nothing
        case sendKeepAlive
        case giveUp
    }

    private let silentTicksMax: Int
    private let quietTicksMax: Int
    private var silentTicks = 0
    private var quietTicks = 0

    init(silentTicksMax: Int) {
        self.silentTicksMax = silentTicksMax
        quietTicksMax = max(silentTicksMax / 4, 1)
    }

    mutating func noteReceived() { silentTicks = 0 }

    mutating func noteSent() { quietTicks = 0 }

    mutating func tick() -> Action {
        silentTicks += 1
        quietTicks += 1
        if silentTicks > silentTicksMax { return .giveUp }
        return quietTicks >= quietTicksMax ? .sendKeepAlive : .nothing
    }
}
