import Ledger
import NIOCore

/// Tracks the open holds that anonymous callers took through this node, and checks new ones against the limits.
///
/// A hold is counted before it is submitted, so that concurrent requests can't exceed a limit together, and is
/// uncounted if the ledger refuses it. A hold that ended through another node stays counted until it expires, or until
/// a recheck notices: see ``candidatesToRecheck(of:from:at:)`` and ``observe(_:_:)``.
struct VisitorHolds: Sendable {
    /// A hold that a visitor requests.
    struct HoldRequest: Equatable, Sendable {
        var id: ReservationID
        var client: String
        var units: [SKU: Quantity]
        /// The hold that this one replaces, if any.
        var replaces: ReservationID?
        var measures = Measures()
    }

    /// The reason why a visitor may not take a hold.
    enum LimitViolation: Equatable, Sendable {
        /// The client has reached its limit of open holds.
        case client(open: Int)
        /// Visitors hold so much of this item that only `left` more units may be held.
        case item(SKU, left: Quantity)
        /// This node has reached its limit of visitors' holds.
        case node(open: Int)
        /// A hold with this id is already tracked, with different lines.
        case conflictingLines
    }

    private struct Entry {
        var request: HoldRequest
        /// The hold whose capacity this one borrows until the ledger has replaced it.
        var replaced: ReservationID?
        /// The second of uptime by which the hold has expired.
        var end: Int64 = 0
        /// The number of requests for this hold that the ledger hasn't answered yet.
        var requestsInFlight = 1
        /// Whether the ledger has accepted the hold, or may have.
        var isTaken = false
        /// Whether this node has applied the hold, so that its available stock already excludes the hold's units.
        var isSeen = false
        /// Whether a replacement is in flight, which is counted instead of this hold.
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
    /// The next second of uptime to process; all holds that expired earlier have been forgotten.
    private var second: Int64 = 0
    private var clients: [String: HoldRotation] = [:]
    private var items: [SKU: Item] = [:]
    private var all = HoldRotation()

    init(_ limits: VisitorLimits) { self.limits = limits }

    /// Returns the number of open holds.
    mutating func count(at now: NIODeadline) -> Int {
        forgetEnded(at: now)
        return all.count
    }

    /// Counts a hold until `end`, or returns the limit that it would exceed.
    ///
    /// `promisable` is the number of units of each item that the ledger could promise, according to this node. An item
    /// that is missing from it has no share limit. A retry of a tracked hold isn't counted twice.
    mutating func take(
        _ request: HoldRequest,
        until end: NIODeadline,
        promisable: [SKU: Quantity],
        at now: NIODeadline
    ) -> LimitViolation? {
        forgetEnded(at: now)
        if let known = entries[request.id] {
            // Otherwise a small hold could be counted while the ledger accepts a large one with the same id.
            guard known.request.units == request.units else { return .conflictingLines }
            entries[request.id]?.requestsInFlight += 1
            return nil
        }
        // An old hold lends its capacity to only one replacement, even if several are requested at once.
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

    /// Records that the ledger refused a hold, and uncounts it unless another request for it is in flight or succeeded.
    mutating func refused(_ id: ReservationID) {
        guard let entry = entries[id] else { return }
        entries[id]?.requestsInFlight -= 1
        guard entry.requestsInFlight == 1, !entry.isTaken else { return }
        if let replaced = entry.replaced { stay(replaced) }
        entries[id]?.replaced = nil
        forget(id)
    }

    /// Records that the ledger accepted a hold until `end`; nil means that the outcome is unknown.
    mutating func taken(_ id: ReservationID, until end: NIODeadline?) {
        guard let entry = entries[id] else { return }
        entries[id]?.requestsInFlight -= 1
        entries[id]?.isTaken = true
        guard let end else { return }
        entries[id]?.replaced = nil
        if let replaced = entry.replaced { forget(replaced) }
        setEnd(of: id, end)
    }

    /// Records a hold's new expiry time.
    mutating func extended(_ id: ReservationID, until end: NIODeadline) {
        if entries[id] != nil { setEnd(of: id, end) }
    }

    /// Stops tracking a hold that has ended.
    mutating func forget(_ id: ReservationID) {
        guard let entry = entries.removeValue(forKey: id) else { return }
        if !entry.isLeaving { uncount(entry.request) }
        if entry.isSeen {
            for (sku, units) in entry.request.units { change(sku) { $0.seenUnits -= units } }
        }
        remove(id, from: entry.end)
        if let replaced = entry.replaced { forget(replaced) }
    }

    /// Updates a hold from its state on this node; `state` is nil if the node didn't find the hold.
    ///
    /// A nil state is ignored, because that read may predate the hold. This misses nothing, since the ledger remembers
    /// an ended hold for longer than the hold could have lasted.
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

    /// Returns some of the holds that fill the violated limit, to check whether they ended through another node.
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
            // Allow at least one whole unit, so that the last one can be bought. Divide first, to avoid an overflow.
            let most = max(
                request.measures[sku].one,
                whole / 100 * share + whole % 100 * share / 100
            )
            if held + units > most { return .item(sku, left: max(0, most - held)) }
        }
        return nil
    }

    /// Uncounts a hold while its replacement is in flight; returns false if it is unknown or already being replaced.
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

    /// Updates an item's counts, and removes its entry once nothing of the item is held.
    private mutating func change(_ sku: SKU, _ body: (inout Item) -> Void) {
        body(&items[sku, default: Item()])
        if let item = items[sku], item.holds.isEmpty, item.seenUnits == 0 { items[sku] = nil }
    }

    // MARK: Time

    private mutating func setEnd(of id: ReservationID, _ end: NIODeadline) {
        guard let entry = entries[id] else { return }
        remove(id, from: entry.end)
        // Never use a second that `forgetEnded` has already passed, or the hold would never expire.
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
            // With no holds left, skip straight to the present.
            guard !ends.isEmpty else {
                second = now + 1
                break
            }
            for id in ends[second] ?? [] { forget(id) }
            second += 1
        }
    }
}
