import Ledger
import NIOCore

/// Holds that belong together, some of which may have ended without this node's doing.
///
/// They are gone through in turns, so that each is looked at in the end however many there are.
struct HoldRound: Sendable {
    /// Holds that are looked at for one request.
    static let turnMax = 64
    /// While nothing has changed, others who ask don't cause another look for so long.
    static let pause = TimeAmount.seconds(1)

    private var holds: [ReservationID] = []
    private var places: [ReservationID: Int] = [:]
    private var next = 0
    private var restsUntil = NIODeadline.uptimeNanoseconds(0)

    var count: Int { holds.count }
    var isEmpty: Bool { holds.isEmpty }

    mutating func insert(_ id: ReservationID) {
        guard places[id] == nil else { return }
        places[id] = holds.count
        holds.append(id)
    }

    mutating func remove(_ id: ReservationID) {
        guard let place = places.removeValue(forKey: id) else { return }
        let last = holds.removeLast()
        if last != id {
            holds[place] = last
            places[last] = place
        }
        restsUntil = .uptimeNanoseconds(0)
    }

    /// The holds whose turn it is; none while it rests.
    mutating func turn(at now: NIODeadline) -> [ReservationID] {
        guard now >= restsUntil else { return [] }
        restsUntil = now + Self.pause
        let count = min(Self.turnMax, holds.count)
        let turn = (0..<count).map { holds[(next + $0) % holds.count] }
        next = holds.isEmpty ? 0 : (next + count) % holds.count
        return turn
    }
}
