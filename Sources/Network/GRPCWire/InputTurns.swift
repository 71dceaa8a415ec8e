import NIOCore
import NetSupport

/// Shares the time of one loop among what a server's connections have received.
///
/// A look at the sockets may bring a hundred thousand calls, and a leader's heartbeats must not wait for them. So they are
/// taken piece by piece, with another look after each slice.
///
/// Connections that have just begun to speak have half of the time, and those that have more than a piece the other half:
/// a till doesn't wait for a hundred busy programs, nor a web shop's one connection for two thousand tills.
final class InputTurns {
    /// A piece that took longer has waited for a processor, which the others aren't to make up for.
    private static let chargeMax = TimeAmount.milliseconds(2)

    private let slice: TimeAmount
    private let rest: LoopRest
    private var fresh = CircularBuffer<WaitingInput>()
    private var busy = CircularBuffer<WaitingInput>()
    /// How much longer the fresh ones have been served than the busy ones, while both waited.
    private var lead = TimeAmount.zero
    /// Since the loop last rested.
    private var spent = TimeAmount.zero

    init(on eventLoop: any EventLoop, slice: TimeAmount) {
        self.slice = slice
        rest = LoopRest(on: eventLoop)
    }

    /// A connection that had nothing waiting has something; with time left it is taken now.
    func add(_ input: WaitingInput) {
        fresh.append(input)
        if spent <= slice { serve() }
    }

    func close() { rest.close() }

    private func serve() {
        while spent <= slice {
            if fresh.isEmpty || busy.isEmpty { lead = .zero }
            let isFresh = !fresh.isEmpty && lead <= .zero
            guard let input = isFresh ? fresh.popFirst() : busy.popFirst() else { return }
            let begun = NIODeadline.now()
            if input.passPiece() { busy.append(input) }
            let time = NIODeadline.now() - begun
            spent += time
            lead += (isFresh ? 1 : -1) * min(time, Self.chargeMax)
        }
        rest.take { [self] in
            spent = .zero
            serve()
        }
    }
}
