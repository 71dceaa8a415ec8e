import Ledger
import NIOCore

@testable import Node

/// The account of visitors' holds as a plain list, all of which is gone through for each question.
struct NaiveHolds {
    struct Hold {
        var wish: VisitorHolds.Wish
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

    private func place(_ id: ReservationID?) -> Int? { holds.firstIndex { $0.wish.id == id } }

    /// A hold ends with its second.
    private func end(_ time: NIODeadline) -> UInt64 { time.uptimeNanoseconds / 1_000_000_000 + 1 }

    mutating func count(at now: NIODeadline) -> Int {
        while let ended = holds.first(where: { $0.end < end(now) }) { forget(ended.wish.id) }
        return open.count
    }

    mutating func take(
        _ wish: VisitorHolds.Wish,
        until time: NIODeadline,
        promisable: [SKU: Quantity],
        at now: NIODeadline
    ) -> VisitorHolds.Excess? {
        _ = count(at: now)
        if let known = place(wish.id) {
            guard holds[known].wish.units == wish.units else { return .otherwise }
            holds[known].asked += 1
            return nil
        }
        var next = Hold(wish: wish, end: end(time))
        let old = place(wish.replaces).flatMap { holds[$0].isLeaving ? nil : $0 }
        if let old { holds[old].isLeaving = true } else { next.wish.replaces = nil }
        let excess = excess(of: wish, promisable)
        if excess == nil { holds.append(next) } else if let old { holds[old].isLeaving = false }
        return excess
    }

    private func excess(
        of wish: VisitorHolds.Wish,
        _ promisable: [SKU: Quantity]
    ) -> VisitorHolds.Excess? {
        let own = open.count { $0.wish.client == wish.client }
        if let max = limits.holdsPerClientMax, own >= max { return .client(open: own) }
        if let max = limits.holdsMax, open.count >= max { return .node(open: open.count) }
        guard let share = limits.sharePercentMax else { return nil }
        for sku in wish.units.keys.sorted() {
            guard let available = promisable[sku], let units = wish.units[sku] else { continue }
            let held = open.reduce(0) { $0 + ($1.wish.units[sku] ?? 0) }
            let seen = holds.reduce(0) { $0 + ($1.isSeen ? $1.wish.units[sku] ?? 0 : 0) }
            let most = max(1, (available + seen) * Quantity(share) / 100)
            if held + units > most { return .item(sku, left: max(0, most - held)) }
        }
        return nil
    }

    mutating func refused(_ id: ReservationID) {
        guard let place = place(id) else { return }
        holds[place].asked -= 1
        guard holds[place].asked == 0, !holds[place].isTaken else { return }
        if let old = self.place(holds[place].wish.replaces) { holds[old].isLeaving = false }
        holds.remove(at: place)
    }

    mutating func taken(_ id: ReservationID, until time: NIODeadline?) {
        guard let place = place(id) else { return }
        holds[place].asked -= 1
        holds[place].isTaken = true
        guard let time else { return }
        holds[place].end = end(time)
        let old = holds[place].wish.replaces
        holds[place].wish.replaces = nil
        if let old { forget(old) }
    }

    mutating func extended(_ id: ReservationID, until time: NIODeadline) {
        if let place = place(id) { holds[place].end = end(time) }
    }

    mutating func forget(_ id: ReservationID) {
        guard let place = place(id) else { return }
        let gone = holds.remove(at: place)
        if let old = gone.wish.replaces { forget(old) }
    }

    mutating func saw(_ id: ReservationID, _ state: Reservation.State?) {
        guard let place = place(id) else { return }
        if state == .held {
            holds[place].isSeen = true
        } else if state != nil {
            forget(id)
        }
    }
}
