import Ledger
import NIOCore

@testable import Carts
@testable import Node

/// A simple reference model of `VisitorHolds`, which scans a plain list for every operation.
struct NaiveHolds {
    struct Hold {
        var request: VisitorHolds.HoldRequest
        var end: UInt64
        var asked = 1
        var isTaken = false
        var isSeen = false
        var isLeaving = false
    }

    let limits: VisitorLimits
    private(set) var holds: [Hold] = []

    init(_ limits: VisitorLimits) { self.limits = limits }

    private var open: [Hold] { holds.filter { !$0.isLeaving } }

    private func place(_ id: ReservationID?) -> Int? { holds.firstIndex { $0.request.id == id } }

    /// Rounds a hold's expiry up to the next whole second.
    private func end(_ time: NIODeadline) -> UInt64 { time.uptimeNanoseconds / 1_000_000_000 + 1 }

    mutating func count(at now: NIODeadline) -> Int {
        while let ended = holds.first(where: { $0.end < end(now) }) { forget(ended.request.id) }
        return open.count
    }

    mutating func take(
        _ request: VisitorHolds.HoldRequest,
        until time: NIODeadline,
        promisable: [SKU: Quantity],
        at now: NIODeadline
    ) -> VisitorHolds.LimitViolation? {
        _ = count(at: now)
        if let known = place(request.id) {
            guard holds[known].request.units == request.units else { return .conflictingLines }
            holds[known].asked += 1
            return nil
        }
        var next = Hold(request: request, end: end(time))
        let old = place(request.replaces).flatMap { holds[$0].isLeaving ? nil : $0 }
        if let old { holds[old].isLeaving = true } else { next.request.replaces = nil }
        let violation = violation(of: request, promisable)
        if violation == nil { holds.append(next) } else if let old { holds[old].isLeaving = false }
        return violation
    }

    private func violation(
        of request: VisitorHolds.HoldRequest,
        _ promisable: [SKU: Quantity]
    ) -> VisitorHolds.LimitViolation? {
        let own = open.count { $0.request.client == request.client }
        if let max = limits.holdsPerClientMax, own >= max { return .client(open: own) }
        if let max = limits.holdsMax, open.count >= max { return .node(open: open.count) }
        guard let share = limits.sharePercentMax else { return nil }
        for sku in request.units.keys.sorted() {
            guard let available = promisable[sku], let units = request.units[sku] else { continue }
            let held = open.reduce(0) { $0 + ($1.request.units[sku] ?? 0) }
            let seen = holds.reduce(0) { $0 + ($1.isSeen ? $1.request.units[sku] ?? 0 : 0) }
            let others = open.filter { $0.request.client != request.client }
            let largest =
                Dictionary(grouping: others, by: \.request.client).values
                .map { $0.reduce(0) { $0 + ($1.request.units[sku] ?? 0) } }.max() ?? 0
            let most = largest + max(1, (available + seen - largest) * Quantity(share) / 100)
            if held + units > most { return .item(sku, left: max(0, most - held)) }
        }
        return nil
    }

    mutating func refused(_ id: ReservationID) {
        guard let place = place(id) else { return }
        holds[place].asked -= 1
        guard holds[place].asked == 0, !holds[place].isTaken else { return }
        if let old = self.place(holds[place].request.replaces) { holds[old].isLeaving = false }
        holds.remove(at: place)
    }

    mutating func taken(_ id: ReservationID, until time: NIODeadline?) {
        guard let place = place(id) else { return }
        holds[place].asked -= 1
        holds[place].isTaken = true
        guard let time else { return }
        holds[place].end = end(time)
        let old = holds[place].request.replaces
        holds[place].request.replaces = nil
        if let old { forget(old) }
    }

    mutating func extended(_ id: ReservationID, until time: NIODeadline) {
        if let place = place(id) { holds[place].end = end(time) }
    }

    mutating func forget(_ id: ReservationID) {
        guard let place = place(id) else { return }
        let gone = holds.remove(at: place)
        if let old = gone.request.replaces { forget(old) }
    }

    mutating func observe(_ id: ReservationID, _ state: Reservation.State?) {
        guard let place = place(id) else { return }
        if state == .held {
            holds[place].isSeen = true
        } else if state != nil {
            forget(id)
        }
    }
}
