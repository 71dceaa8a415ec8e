import NIOCore
import Raft
import Synchronization

/// The free connection slots of each node, so that a full node can direct clients to another.
package final class ConnectionCapacities: Sendable {
    private struct State {
        var own: (@Sendable () -> Int)?
        var reported: [NodeID: (freeSlots: UInt64, until: NIODeadline)] = [:]
    }

    private let state = Mutex(State())

    /// Installs the function that counts this node's free connection slots.
    package func measure(by own: @escaping @Sendable () -> Int) { state.withLock { $0.own = own } }

    /// The names of the nodes that recently reported free slots, those with the most slots first.
    package var others: [String] {
        let now = NIODeadline.now()
        return state.withLock { $0.reported }.filter {
            $0.value.freeSlots > 0 && $0.value.until > now
        }
        .sorted { ($1.value.freeSlots, $0.key) < ($0.value.freeSlots, $1.key) }.map(\.key.name)
    }

    var own: Int? { state.withLock { $0.own }?() }

    func record(_ freeSlots: UInt64, of node: NodeID) {
        state.withLock { $0.reported[node] = (freeSlots, .now() + .seconds(3)) }
    }
}
