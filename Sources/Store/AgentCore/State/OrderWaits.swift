import Ledger

/// The mirrored orders that wait for this store's answer, oldest first.
struct OrderWaits: Sendable {
    struct Entry: Sendable {
        let order: ReservationID
        let since: Position
        /// The items that the order requests from this store.
        let requested: [SKU]
        /// The ledger time at which the agent had given back those items' allotments, or nil if it has yet to.
        var preparedAt: LogTime?
    }

    private var entries: [Entry] = []
    private var requestCounts: [SKU: Int] = [:]

    /// The orders that one submission can name.
    var oldest: ArraySlice<Entry> { entries.prefix(SubmitFacts.reviewedOrdersMax) }

    func isRequested(_ sku: SKU) -> Bool { requestCounts[sku] != nil }

    /// Follows a change of an order, and returns the items that the order requested before it.
    @discardableResult
    mutating func update(_ order: Reservation, at store: LocationID) -> [SKU] {
        var before: [SKU] = []
        if let index = entries.firstIndex(where: { $0.order == order.id }) {
            before = entries.remove(at: index).requested
            count(before, -1)
        }
        guard order.waits(for: store), let wait = order.wait else { return before }
        let requested = order.requestedUnits.filter { $0.location == store }.map { $0.sku }
        let older = entries.lastIndex { ($0.since, $0.order) < (wait.since, order.id) }
        entries.insert(
            Entry(order: order.id, since: wait.since, requested: requested),
            at: older.map { $0 + 1 } ?? 0
        )
        count(requested, 1)
        return before
    }

    /// Notes that the allotments which the ``oldest`` orders request have been given back.
    mutating func markPrepared(at time: LogTime) {
        for index in oldest.indices where entries[index].preparedAt == nil {
            entries[index].preparedAt = time
        }
    }

    /// Starts all answers again, because a registration may have changed the allotments.
    mutating func restart() {
        for index in entries.indices { entries[index].preparedAt = nil }
    }

    private mutating func count(_ items: [SKU], _ change: Int) {
        for sku in items {
            let count = (requestCounts[sku] ?? 0) + change
            requestCounts[sku] = count == 0 ? nil : count
        }
    }
}

extension Reservation {
    /// Whether a request, a move or a cancellation can't be decided until this store has answered.
    func waits(for store: LocationID) -> Bool { isOpen && wait?.stores.contains(store) == true }
}
