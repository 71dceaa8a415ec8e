import Ledger
import NIOCore

/// Tracks the open holds and unpaid orders that anonymous callers took through this node, and checks new ones against the limits.
///
/// A hold is counted before it is submitted, so that concurrent requests can't exceed a limit together, and is
/// uncounted if the ledger refuses it. A hold that ended through another node stays counted until it expires, or until
/// a recheck notices: see ``candidatesToRecheck(of:from:at:)`` and ``observe(_:_:waiting:)``. An order is counted
/// until it is due, or until a recheck finds that it was paid, handed over or cancelled. A request counts as an order.
struct VisitorHolds: Sendable {
    /// A hold that a visitor requests.
    struct HoldRequest: Equatable, Sendable {
        var id: ReservationID
        var client: String
        var units: [SKU: Quantity]
        /// The part of `units` that is reserved nowhere, and that the node's available stock therefore still includes.
        var waiting: [SKU: Quantity] = [:]
        /// The hold that this one replaces, if any.
        var replaces: ReservationID?
        var measures = Measures()
        /// Whether the hold has been confirmed, and awaits its payment.
        var isOrder = false

        /// The units that the ledger has taken out of the available stock.
        var reserved: [SKU: Quantity] { units.merging(waiting, uniquingKeysWith: -) }
    }

    /// The reason why a visitor may not take a hold.
    enum LimitViolation: Equatable, Sendable {
        /// The client has reached its limit of open holds and unpaid orders.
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
        var unitsByClient: [String: Quantity] = [:]
        var holds = HoldRotation()
    }

    private struct Orders {
        var count = 0
        var units: [SKU: Quantity] = [:]
        var reserved: [SKU: Quantity] = [:]
    }

    private let limits: VisitorLimits
    private var entries: [ReservationID: Entry] = [:]
    private var ends: [Int64: Set<ReservationID>] = [:]
    /// The next second of uptime to process; all holds that expired earlier have been forgotten.
    private var second: Int64 = 0
    private var clients: [String: HoldRotation] = [:]
    private var items: [SKU: Item] = [:]
    private var all = HoldRotation()
    /// The unpaid orders of each client that has any; `items` counts only holds.
    private var orders: [String: Orders] = [:]

    init(_ limits: VisitorLimits) { self.limits = limits }

    /// Returns the number of open holds and unpaid orders.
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
        if let replaced = entry.replaced { forgetHold(replaced) }
        extended(id, until: end)
    }

    /// Records a hold's new expiry time.
    ///
    /// An order keeps its time, or a visitor could shorten it by repeating one of the hold's requests.
    mutating func extended(_ id: ReservationID, until end: NIODeadline) {
        if entries[id]?.request.isOrder == false { setEnd(of: id, end) }
    }

    /// Returns the limit that a client would exceed by confirming an open hold, which another node may have taken.
    ///
    /// Only the client's own orders count, because the hold has already passed the other limits.
    mutating func violation(
        ofConfirming request: HoldRequest,
        promisable: [SKU: Quantity],
        at now: NIODeadline
    ) -> LimitViolation? {
        forgetEnded(at: now)
        guard entries[request.id]?.request.isOrder != true, let own = orders[request.client] else {
            return nil
        }
        if let max = limits.holdsPerClientMax, own.count >= max { return .client(open: own.count) }
        for (sku, units) in request.units.sorted(by: { $0.key < $1.key }) {
            let reserved = own.reserved[sku, default: 0] + units - request.waiting[sku, default: 0]
            guard let ordered = own.units[sku], let promisable = promisable[sku],
                let most = share(of: promisable + reserved, request.measures[sku])
            else { continue }
            if ordered + units > most { return .item(sku, left: max(0, most - ordered)) }
        }
        return nil
    }

    /// Counts an unpaid order until `end`, in place of its hold if that was tracked.
    mutating func ordered(_ request: HoldRequest, until end: NIODeadline, at now: NIODeadline) {
        forgetEnded(at: now)
        // A retry from another address must not move the order there.
        guard entries[request.id]?.request.isOrder != true else { return }
        forget(request.id)
        guard entries.count < VisitorLimits.countedMax else { return }
        var order = request
        order.isOrder = true
        entries[order.id] = Entry(request: order, requestsInFlight: 0, isTaken: true)
        setEnd(of: order.id, end)
        count(order)
    }

    /// Stops tracking a hold that has ended.
    mutating func forget(_ id: ReservationID) {
        guard let entry = entries.removeValue(forKey: id) else { return }
        if !entry.isLeaving { uncount(entry.request) }
        if entry.isSeen {
            for (sku, units) in entry.request.reserved { change(sku) { $0.seenUnits -= units } }
        }
        remove(id, from: entry.end)
        if let replaced = entry.replaced { forgetHold(replaced) }
    }

    /// Stops tracking a replaced hold, unless it has become an order meanwhile.
    private mutating func forgetHold(_ id: ReservationID) {
        if entries[id]?.request.isOrder == false { forget(id) }
    }

    /// Updates a hold from its state on this node; `state` is nil if the node didn't find the hold.
    ///
    /// A nil state is ignored, because that read may predate the hold. This misses nothing, since the ledger remembers
    /// an ended hold for longer than the hold could have lasted.
    mutating func observe(
        _ id: ReservationID,
        _ state: Reservation.State?,
        waiting: [SKU: Quantity] = [:]
    ) {
        guard let entry = entries[id] else { return }
        var request = entry.request
        request.waiting = waiting.filter { request.units[$0.key] != nil }
        switch state {
        // A read may predate the confirmation.
        case .held where entry.request.isOrder, .expired where entry.request.isOrder: break
        case .confirmed where entry.request.isOrder, .requested where entry.request.isOrder:
            countOrder(entry.request, times: -1)
            countOrder(request, times: 1)
            entries[id]?.request = request
        case .held where entry.isSeen: break
        case .held:
            entries[id]?.isSeen = true
            entries[id]?.request = request
            for (sku, units) in request.reserved { change(sku) { $0.seenUnits += units } }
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
        case .item(let sku, _):
            (items[sku]?.holds.nextBatch(at: now) ?? [])
                + (orders[client] == nil ? [] : clients[client]?.nextBatch(at: now) ?? [])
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
        for (sku, units) in request.units.sorted(by: { $0.key < $1.key }) {
            let ordered = orders[request.client]?.units[sku] ?? 0
            let held = (items[sku]?.units ?? 0) + ordered
            guard let promisable = promisable[sku] else { continue }
            let reserved = orders[request.client]?.reserved[sku] ?? 0
            let whole = promisable + (items[sku]?.seenUnits ?? 0) + reserved
            guard let most = share(of: whole, request.measures[sku]), held + units > most else {
                continue
            }
            // One address could otherwise fill the whole share again and again, and so keep everybody else out.
            let others = items[sku]?.unitsByClient.lazy.filter { $0.key != request.client }
            let largest = others?.map(\.value).max() ?? 0
            let besides = share(of: max(0, whole - largest), request.measures[sku]) ?? 0
            let left = max(0, largest + besides - held)
            if units > left { return .item(sku, left: left) }
        }
        return nil
    }

    /// Returns how much of an item's `whole` stock visitors may have, or nil if there is no limit.
    private func share(of whole: Quantity, _ measure: Measure) -> Quantity? {
        guard let percent = limits.sharePercentMax.map({ Quantity($0) }) else { return nil }
        // Allow at least one whole unit, so that the last one can be bought. Divide first, to avoid an overflow.
        return max(measure.one, whole / 100 * percent + whole % 100 * percent / 100)
    }

    /// Uncounts a hold while its replacement is in flight; returns false if it is unknown or can't be replaced.
    private mutating func leave(_ id: ReservationID) -> Bool {
        guard let entry = entries[id], !entry.isLeaving, !entry.request.isOrder else {
            return false
        }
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
        guard !request.isOrder else { return countOrder(request, times: 1) }
        for (sku, units) in request.units {
            change(sku) {
                $0.units += units
                $0.unitsByClient[request.client, default: 0] += units
                $0.holds.insert(request.id)
            }
        }
    }

    private mutating func uncount(_ request: HoldRequest) {
        all.remove(request.id)
        clients[request.client]?.remove(request.id)
        if clients[request.client]?.isEmpty == true { clients[request.client] = nil }
        guard !request.isOrder else { return countOrder(request, times: -1) }
        for (sku, units) in request.units {
            change(sku) {
                $0.units -= units
                let rest = $0.unitsByClient[request.client, default: 0] - units
                $0.unitsByClient[request.client] = rest == 0 ? nil : rest
                $0.holds.remove(request.id)
            }
        }
    }

    private mutating func countOrder(_ order: HoldRequest, times: Int) {
        var own = orders.removeValue(forKey: order.client) ?? Orders()
        own.count += times
        for (sku, units) in order.units {
            let sum = own.units[sku, default: 0] + units * Quantity(times)
            own.units[sku] = sum == 0 ? nil : sum
        }
        for (sku, units) in order.reserved {
            let sum = own.reserved[sku, default: 0] + units * Quantity(times)
            own.reserved[sku] = sum == 0 ? nil : sum
        }
        if own.count > 0 { orders[order.client] = own }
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
