import Raft

/// Proves an upper bound on how stale this node's state is, using no clock but its own.
///
/// The node notes the time `t0` and requests a read index from the leader. The leader replies `k` only after a quorum
/// has confirmed its leadership in a round that began after the request. Every write acknowledged before `t0` has an
/// index ≤ `k`. So once `k` is applied, the state is *complete as of t0*, and at time `t` it is at most `t − t0` stale.
/// A mere message from a leader proves nothing, because a deposed leader sends messages too.
struct StalenessProof {
    /// The state includes every write acknowledged before this instant; nil until the first proof after startup.
    private(set) var completeAsOf: NodeInstant?

    /// The read indexes that the leader has confirmed and this node has not yet applied, ascending in both fields.
    private var waiting: [(requestedAt: NodeInstant, index: LogIndex)] = []
    private static let waitingMax = 64

    /// Records that the leader confirmed `index` for the request that was sent at `requestedAt`.
    mutating func confirm(index: LogIndex, requestedAt: NodeInstant, applied: LogIndex) {
        guard index > applied else {
            advance(to: requestedAt)
            return
        }
        // A later request with a lower or equal index makes the earlier ones redundant.
        waiting.removeAll { $0.index >= index && $0.requestedAt <= requestedAt }
        guard waiting.count < Self.waitingMax else { return }
        waiting.append((requestedAt, index))
    }

    /// Advances the proof after the state machine has applied everything through `index`.
    mutating func applied(through index: LogIndex) {
        guard !waiting.isEmpty else { return }
        for certificate in waiting where certificate.index <= index {
            advance(to: certificate.requestedAt)
        }
        waiting.removeAll { $0.index <= index }
    }

    private mutating func advance(to requestedAt: NodeInstant) {
        completeAsOf = completeAsOf.map { max($0, requestedAt) } ?? requestedAt
    }
}
