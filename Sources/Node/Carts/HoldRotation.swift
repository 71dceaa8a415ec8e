import Ledger
import NIOCore

/// A set of holds that are rechecked in round-robin batches.
///
/// A hold may end through another node without this node noticing. The rotation reaches every hold eventually, and
/// bounds the work for one request.
struct HoldRotation: Sendable {
    /// The maximum number of holds that are rechecked for one request.
    static let batchSizeMax = 64
    /// The minimum interval between rechecks, unless a hold is removed in between.
    static let pause = TimeAmount.seconds(1)

    private var holds: [ReservationID] = []
    private var indices: [ReservationID: Int] = [:]
    private var next = 0
    private var pausedUntil = NIODeadline.uptimeNanoseconds(0)

    var count: Int { holds.count }
    var isEmpty: Bool { holds.isEmpty }

    mutating func insert(_ id: ReservationID) {
        guard indices[id] == nil else { return }
        indices[id] = holds.count
        holds.append(id)
    }

    mutating func remove(_ id: ReservationID) {
        guard let index = indices.removeValue(forKey: id) else { return }
        let last = holds.removeLast()
        if last != id {
            holds[index] = last
            indices[last] = index
        }
        pausedUntil = .uptimeNanoseconds(0)
    }

    /// Returns the next holds to recheck, or none during the pause after a recheck.
    mutating func nextBatch(at now: NIODeadline) -> [ReservationID] {
        guard now >= pausedUntil else { return [] }
        pausedUntil = now + Self.pause
        let count = min(Self.batchSizeMax, holds.count)
        let batch = (0..<count).map { holds[(next + $0) % holds.count] }
        next = holds.isEmpty ? 0 : (next + count) % holds.count
        return batch
    }
}
