import Ledger

/// A FIFO queue, without duplicates, of the items whose allotments are to be compared with their watermarks.
struct ReviewQueue: Sendable {
    private var order: [SKU] = []
    private var members: Set<SKU> = []
    private var dryUntil: [SKU: Milliseconds] = [:]
    /// The recalled units of each item that are still to be given back.
    var recalls: [SKU: Quantity] = [:]
    /// The items of the last grant request until it is answered, which are reviewed again if the call is lost.
    var unanswered: [SKU]?
    /// The time until which each recalled item isn't refilled.
    private var refillAt: [SKU: Milliseconds] = [:]
    /// A time no later than the earliest in `refillAt`.
    private(set) var nextRefill: Milliseconds?
    /// The SKU after which the periodic review of all items continues, or nil at its start.
    var cursor: String?
    var isReviewing = false
    var nextReview = Milliseconds(0)

    var isEmpty: Bool { order.isEmpty }

    mutating func add(_ sku: SKU) {
        if members.insert(sku).inserted { order.append(sku) }
    }

    mutating func take(_ limit: Int) -> [SKU] {
        let taken = Array(order.prefix(limit))
        order.removeFirst(taken.count)
        for sku in taken { members.remove(sku) }
        return taken
    }

    /// Keeps a recalled item from being refilled, so that the request that needs its units gets them.
    mutating func delayRefill(of sku: SKU, until time: Milliseconds) {
        refillAt[sku] = time
        nextRefill = nextRefill ?? time
    }

    func isRefillDelayed(_ sku: SKU) -> Bool { refillAt[sku] != nil }

    /// Queues the recalled items whose delay is over.
    mutating func endRefillDelays(at time: Milliseconds) {
        guard let next = nextRefill, next <= time else { return }
        for sku in refillAt.filter({ $0.value <= time }).keys.sorted() {
            refillAt[sku] = nil
            add(sku)
        }
        nextRefill = refillAt.values.min()
    }

    mutating func note(dry sku: SKU, until time: Milliseconds) {
        guard dryUntil.count < DemandMeter.itemsMax else { return }
        dryUntil[sku] = time
    }

    mutating func isDry(_ sku: SKU, at time: Milliseconds) -> Bool {
        guard let until = dryUntil[sku] else { return false }
        if until > time { return true }
        dryUntil[sku] = nil
        return false
    }
}
