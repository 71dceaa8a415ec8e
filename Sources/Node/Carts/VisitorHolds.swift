import Ledger
import NIOCore

/// An account of the open holds that this node took for callers without a name, which says whether there is
/// room for another.
///
/// Room is taken before the ledger is asked, so that many at once don't find more than there is, and is free
/// again when the ledger refuses. A hold that ended through another node stays in the account until its time
/// is over, or until the node's own state shows it: see ``candidatesToRecheck(of:from:at:)`` and ``observe(_:_:)``.
struct VisitorHolds: Sendable {
    /// A hold that a visitor requests.
    struct HoldRequest: Equatable, Sendable {
        var id: ReservationID
        var client: String
        var units: [SKU: Quantity]
        /// The hold that is given back for it.
        var replaces: ReservationID?
    }

    /// The reason why a visitor may not take a hold.
    enum LimitViolation: Equatable, Sendable {
        /// The client has as many as it may.
        case client(open: Int)
        /// Visitors have so much of an item that so many units are left for them.
        case item(SKU, left: Quantity)
        /// This node has taken as many as it may.
        case node(open: Int)
        /// A hold of this name is there, with something else in it.
        case conflictingLines
    }

    private struct Entry {
        var request: HoldRequest
        /// The hold that it makes room for itself by, until the ledger has swapped them.
        var replaced: ReservationID?
        /// The second in which it has ended.
        var end: Int64 = 0
        /// Requests for it that the ledger hasn't answered yet.
        var requestsInFlight = 1
        /// The ledger has taken it, or may have.
        var isTaken = false
        /// The node's own state has it, so that what is available there lacks its units.
        var isSeen = false
        /// Another is being taken in its place, and counts instead.
        var isLeaving = false
    }

    private struct Item {
        var units: Quantity = 0
        var seenUnits: Quantity = 0
        var holds = HoldRotation()
    }

    private let limits: VisitorLimits
    private var entries: [ReservationID: Entry] = [:]
    private var ends: [Int64: Set<ReservationID>] = [:]
    /// All before this second have been forgotten.
    private var second: Int64 = 0
    private var clients: [String: HoldRotation] = [:]
    private var items: [SKU: Item] = [:]
    private var all = HoldRotation()

    init(_ limits: VisitorLimits) { self.limits = limits }

    /// Open holds.
    mutating func count(at now: NIODeadline) -> Int {
        forgetEnded(at: now)
        return all.count
    }

    /// Takes room for a hold until `end`, or says why there is none.
    ///
    /// `promisable` is what the ledger would promise of each item, by the node's own state; what isn't in it
    /// has no limit. Who asks again for the same hold has its room already.
    mutating func take(
        _ request: HoldRequest,
        until end: NIODeadline,
        promisable: [SKU: Quantity],
        at now: NIODeadline
    ) -> LimitViolation? {
        forgetEnded(at: now)
        if let known = entries[request.id] {
            // Two under one name, of which the ledger takes the greater, would count as the lesser.
            guard known.request.units == request.units else { return .conflictingLines }
            entries[request.id]?.requestsInFlight += 1
            return nil
        }
        // One hold makes room for one other, however many ask at once.
        var replaced: ReservationID?
        if let old = request.replaces, leave(old) { replaced = old }
        if let violation = violation(of: request, promisable) {
            if let replaced { stay(replaced) }
            return violation
        }
        guard entries.count < VisitorLimits.countedMax else { return nil }
        entries[request.id] = Entry(request: request, replaced: replaced)
        setEnd(of: request.id, end)
        count(request)
        return nil
    }

    /// The ledger didn't take it: its room is free, unless another request for the same hold has it.
    mutating func refused(_ id: ReservationID) {
        guard let entry = entries[id] else { return }
        entries[id]?.requestsInFlight -= 1
        guard entry.requestsInFlight == 1, !entry.isTaken else { return }
        if let replaced = entry.replaced { stay(replaced) }
        entries[id]?.replaced = nil
        forget(id)
    }

    /// The ledger has taken it until `end`, or nobody knows and it may have (nil).
    mutating func taken(_ id: ReservationID, until end: NIODeadline?) {
        guard let entry = entries[id] else { return }
        entries[id]?.requestsInFlight -= 1
        entries[id]?.isTaken = true
        guard let end else { return }
        entries[id]?.replaced = nil
        if let replaced = entry.replaced { forget(replaced) }
        setEnd(of: id, end)
    }

    /// It ends at another time than before.
    mutating func extended(_ id: ReservationID, until end: NIODeadline) {
        if entries[id] != nil { setEnd(of: id, end) }
    }

    /// It is open no longer.
    mutating func forget(_ id: ReservationID) {
        guard let entry = entries.removeValue(forKey: id) else { return }
        if !entry.isLeaving { uncount(entry.request) }
        if entry.isSeen {
            for (sku, units) in entry.request.units { change(sku) { $0.seenUnits -= units } }
        }
        remove(id, from: entry.end)
        if let replaced = entry.replaced { forget(replaced) }
    }

    /// What the node's own state has said of it; nil when it had no such hold.
    ///
    /// Nil says nothing: a look from before the hold was there may come after a later one, and a hold that
    /// has ended is known as such for longer than it could have lasted.
    mutating func observe(_ id: ReservationID, _ state: Reservation.State?) {
        guard let entry = entries[id] else { return }
        switch state {
        case .held where entry.isSeen: break
        case .held:
            entries[id]?.isSeen = true
            for (sku, units) in entry.request.units { change(sku) { $0.seenUnits += units } }
        case nil: break
        default: forget(id)
        }
    }

    /// Some of the holds that leave no room, for the case that they have ended elsewhere.
    mutating func candidatesToRecheck(
        of violation: LimitViolation,
        from client: String,
        at now: NIODeadline
    ) -> [ReservationID] {
        switch violation {
        case .client: clients[client]?.nextBatch(at: now) ?? []
        case .item(let sku, _): items[sku]?.holds.nextBatch(at: now) ?? []
        case .node: all.nextBatch(at: now)
        case .conflictingLines: []
        }
    }

    // MARK: Limits

    private func violation(
        of request: HoldRequest,
        _ promisable: [SKU: Quantity]
    ) -> LimitViolation? {
        let open = clients[request.client]?.count ?? 0
        if let max = limits.holdsPerClientMax, open >= max { return .client(open: open) }
        if let max = limits.holdsMax, all.count >= max { return .node(open: all.count) }
        guard let share = limits.sharePercentMax.map({ Quantity($0) }) else { return nil }
        for (sku, units) in request.units.sorted(by: { $0.key < $1.key }) {
            guard let promisable = promisable[sku] else { continue }
            let held = items[sku]?.units ?? 0
            let whole = promisable + (items[sku]?.seenUnits ?? 0)
            // The last unit can be bought too. The product could be too large for its type.
            let most = max(1, whole / 100 * share + whole % 100 * share / 100)
            if held + units > most { return .item(sku, left: max(0, most - held)) }
        }
        return nil
    }

    /// Lets another count instead of a hold, once; false when there is none to leave.
    private mutating func leave(_ id: ReservationID) -> Bool {
        guard let entry = entries[id], !entry.isLeaving else { return false }
        entries[id]?.isLeaving = true
        uncount(entry.request)
        return true
    }

    private mutating func stay(_ id: ReservationID) {
        guard let entry = entries[id], entry.isLeaving else { return }
        entries[id]?.isLeaving = false
        count(entry.request)
    }

    // MARK: Indexes

    private mutating func count(_ request: HoldRequest) {
        all.insert(request.id)
        clients[request.client, default: HoldRotation()].insert(request.id)
        for (sku, units) in request.units {
            change(sku) {
                $0.units += units
                $0.holds.insert(request.id)
            }
        }
    }

    private mutating func uncount(_ request: HoldRequest) {
        all.remove(request.id)
        clients[request.client]?.remove(request.id)
        if clients[request.client]?.isEmpty == true { clients[request.client] = nil }
        for (sku, units) in request.units {
            change(sku) {
                $0.units -= units
                $0.holds.remove(request.id)
            }
        }
    }

    /// Items of which nothing is held aren't kept.
    private mutating func change(_ sku: SKU, _ body: (inout Item) -> Void) {
        body(&items[sku, default: Item()])
        if let item = items[sku], item.holds.isEmpty, item.seenUnits == 0 { items[sku] = nil }
    }

    // MARK: Time

    private mutating func setEnd(of id: ReservationID, _ end: NIODeadline) {
        guard let entry = entries[id] else { return }
        remove(id, from: entry.end)
        // A second that has been gone through isn't looked at again.
        let end = max(second, Int64(end.uptimeNanoseconds / 1_000_000_000) + 1)
        entries[id]?.end = end
        ends[end, default: []].insert(id)
    }

    private mutating func remove(_ id: ReservationID, from end: Int64) {
        ends[end]?.remove(id)
        if ends[end]?.isEmpty == true { ends[end] = nil }
    }

    private mutating func forgetEnded(at now: NIODeadline) {
        let now = Int64(now.uptimeNanoseconds / 1_000_000_000)
        while second <= now {
            // The seconds in which nothing was held are passed over at once.
            guard !ends.isEmpty else {
                second = now + 1
                break
            }
            for id in ends[second] ?? [] { forget(id) }
            second += 1
        }
    }
}
