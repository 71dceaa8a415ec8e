import NIOCore
import Raft

@testable import RaftTransport

/// A delegate that records every callback of a `PeerNetwork`; it is confined to the network's event loop.
final class Recorder: PeerNetworkDelegate {
    struct Frame: Equatable, Sendable {
        let peer: NodeID
        let kind: UInt8
        let payload: [UInt8]
    }

    var frames: [Frame] = []
    /// The frame kind of each progress notification for a long frame.
    var progress: [UInt8] = []
    /// The number of frames in each socket read.
    var batches: [Int] = []
    var states: [NodeID: [PeerState]] = [:]
    var overflows: [NodeID] = []
    var interruptions: [NodeID] = []
    var verdict: (NodeID, Incarnation) -> PeerVerdict = { _, _ in .welcome }
    /// A hook that runs inside the callback for each received frame.
    var onFrame: () -> Void = {}
    private var unbatched = 0

    func received(kind: UInt8, payload: RawSpan, from peer: NodeID) {
        unbatched += 1
        frames.append(
            Frame(peer: peer, kind: kind, payload: payload.withUnsafeBytes { Array($0) })
        )
        onFrame()
    }

    func arriving(kind: UInt8, from peer: NodeID) { progress.append(kind) }

    func readCompleted() {
        batches.append(unbatched)
        unbatched = 0
    }

    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict {
        verdict(peer, incarnation)
    }

    func peerChanged(_ peer: NodeID, to state: PeerState) {
        states[peer, default: []].append(state)
    }

    func peerOverflowed(_ peer: NodeID) {
        overflows.append(peer)
    }

    func peerInterrupted(_ peer: NodeID) {
        interruptions.append(peer)
    }
}
