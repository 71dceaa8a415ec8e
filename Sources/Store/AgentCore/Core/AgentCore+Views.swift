package import Ledger

/// The agent's read-only queries.
extension AgentCore {
    /// Returns an item's stock at the store, or nil if the mirror doesn't have the item.
    package mutating func stock(_ sku: SKU) throws(Rows.Failure) -> AgentStock? {
        guard let item = try item(renames.first(sku)) else { return nil }
        return try stock(of: item)
    }

    mutating func stock(of item: Item) throws(Rows.Failure) -> AgentStock {
        let sku = item.firstSKU
        let level = try level(sku)
        return AgentStock(
            item: item,
            price: try price(sku),
            onHand: level.onHand + pending.onHand(sku),
            unavailable: level.unavailable + pending.unavailable(sku),
            reserved: try ownReserved(sku),
            incoming: level.incoming,
            usableAllotment: try usableAllotment(sku),
            version: versions[sku],
            corrections: try corrections(sku)
        )
    }

    /// Returns a page of the store's open transfers, including shipments and arrivals that the mirror doesn't show yet.
    package mutating func transfers(
        after name: String? = nil,
        limit: Int
    ) throws(Rows.Failure) -> [Transfer] {
        try flush()
        let entries = try staged.records(.transfer, after: name, limit: limit)
        return entries.compactMap { entry in
            guard case .transfer(let found) = entry.record else { return nil }
            return withPendingMovements(found)
        }
    }

    package mutating func status() throws(Rows.Failure) -> AgentStatus {
        let oldest =
            head.outboxDepth > 0 ? try staged.fact(head.acknowledged + 1)?.claimedTime : nil
        return AgentStatus(
            head: head,
            isCutOff: link.isCutOff,
            cutOffSince: cutOffSince,
            oldestUnacknowledged: oldest,
            outboxBytes: outbox.bytes,
            waiting: waiting.count + returns.all.count + returns.queue.count,
            edits: editCount,
            isSyncing: session != nil,
            trouble: trouble,
            registrationRefusal: registrationRefusal,
            counts: counts,
            shop: try shop()
        )
    }
}

/// An item's stock and price at the store, as the agent sees them.
package struct AgentStock: Equatable, Sendable {
    package var item: Item
    /// The unit price at this store.
    package var price: Money?
    /// The units on hand, including every fact recorded at this store.
    package var onHand: Quantity
    /// The units that are damaged or set aside, which are part of `onHand`.
    package var unavailable: Quantity
    /// The units reserved for customers, as far as the agent knows.
    package var reserved: Quantity
    /// The units on their way to the store, as far as the agent knows.
    package var incoming: Quantity
    /// The units that may be sold without contacting the cluster.
    package var usableAllotment: Quantity
    /// A number that changes whenever `onHand` does.
    package var version: UInt64 = 0
    /// The sum of the differences that counts have booked, by which a count in progress notices other counts.
    package var corrections: Quantity = 0
    /// The variants of the item's product, if a search grouped them.
    package var variants: [AgentStock] = []
}

/// A report of an agent's connection, outbox and counters.
package struct AgentStatus: Equatable, Sendable {
    /// The agent's identity and progress.
    package var head: AgentHead
    /// Whether the agent is offline, so that tills are answered from its allotments alone.
    package var isCutOff: Bool
    /// The time at which the agent went offline, or nil while it is online.
    package var cutOffSince: LogTime?
    /// The time of the oldest unacknowledged fact, by the agent's clock.
    package var oldestUnacknowledged: LogTime?
    /// The payload bytes of the unacknowledged facts.
    package var outboxBytes: UInt64
    /// The number of till requests that wait for a grant or for the ledger to decide a return.
    package var waiting: Int
    /// The number of price edits that the ledger hasn't decided yet.
    package var edits: Int
    /// Whether a new mirror is being downloaded.
    package var isSyncing: Bool
    /// The reason why the agent can't accept requests, or nil if it can.
    package var trouble: AgentUnavailability?
    /// The ledger's refusal of the last registration (for example, another agent has the store), or nil.
    package var registrationRefusal: Refusal?
    /// The reason why the last call to the cluster failed, or nil if it succeeded, as filled in by the driver.
    package var callFailure: String?
    /// The agent's counters since it started.
    package var counts: AgentCounts
    /// The store's catalogue entry, with its name and quantity bound, or nil until the cluster has sent it.
    package var shop: Location?
}
