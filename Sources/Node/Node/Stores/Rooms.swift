import Bytes
import NIOCore
import Raft
import RaftTransport
import Synchronization

/// For how many more clients each node has a place, so that one that is full can say where there is room.
package final class Rooms: Sendable {
    private struct State {
        var own: (@Sendable () -> Int)?
        var heard: [NodeID: (places: UInt64, until: NIODeadline)] = [:]
    }

    private let state = Mutex(State())

    /// Says how this node's is found.
    package func measure(by own: @escaping @Sendable () -> Int) { state.withLock { $0.own = own } }

    /// The nodes that have lately told of room, those with the most first.
    package var others: [String] {
        let now = NIODeadline.now()
        return state.withLock { $0.heard }.filter { $0.value.places > 0 && $0.value.until > now }
            .sorted { ($1.value.places, $0.key) < ($0.value.places, $1.key) }.map(\.key.name)
    }

    fileprivate var own: Int? { state.withLock { $0.own }?() }

    fileprivate func hear(_ places: UInt64, of node: NodeID) {
        state.withLock { $0.heard[node] = (places, .now() + .seconds(3)) }
    }
}

/// A frame is the number of places, in eight bytes.
extension ReplicaLoop {
    func tellRoom(to members: some Sequence<NodeID>) {
        guard let places = shared.rooms.own else { return }
        for peer in members where network.version(of: peer) ?? 0 >= FrameKinds.roomSince {
            network.sendEncoded(kind: FrameKinds.room, to: peer) { $0.appendNumber(UInt64(places)) }
        }
        network.flush()
    }

    func receiveRoom(_ payload: RawSpan, from peer: NodeID) {
        var reader = ByteReader(payload)
        guard let places = reader.number(), reader.isAtEnd else {
            counters.malformedFrames += 1
            return
        }
        shared.rooms.hear(places, of: peer)
    }
}
