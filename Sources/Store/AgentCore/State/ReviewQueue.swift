import Ledger

/// Items whose rights are to be held against their marks, each once, in the order they came.
struct ReviewQueue: Sendable {
    private var order: [SKU] = []
    private var members: Set<SKU> = []
    private var dryUntil: [SKU: Milliseconds] = [:]
    /// Units that the ledger wants back.
    var recalls: [SKU: Quantity] = [:]
    /// Items that were recalled, and until when they aren't refilled.
    private var refillAt: [SKU: Milliseconds] = [:]
    /// The earliest of those times, or one before it.
    private(set) var nextRefill: Milliseconds?
    /// Behind which item of the copy the review of all goes on; nil: it isn't going on.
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
