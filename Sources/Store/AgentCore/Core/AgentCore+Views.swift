package import Ledger

/// What the agent shows.
extension AgentCore {
    /// What there is of an item; nil: it isn't in the copy.
    package mutating func stock(_ sku: SKU) throws(Rows.Failure) -> AgentStock? {
        guard let item = try item(sku) else { return nil }
        return try stock(of: item)
    }

    mutating func stock(of item: Item) throws(Rows.Failure) -> AgentStock {
        let sku = item.sku
        let level = try level(sku)
        return AgentStock(
            item: item,
            price: try price(sku),
            onHand: level.onHand + pending.onHand(sku),
            unavailable: level.unavailable + pending.unavailable(sku),
            reserved: try ownReserved(sku),
            incoming: level.incoming,
            usableAllotment: try usableAllotment(sku)
        )
    }

    /// Open reservations of the location, with what was handed over here and isn't known yet.
    package mutating func pickUps(
        after name: String? = nil,
        limit: Int
    ) throws(Rows.Failure) -> [Reservation] {
        try flush()
        let entries = try staged.records(.reservation, after: name, limit: limit)
        return entries.compactMap { entry in
            guard case .reservation(var found) = entry.record else { return nil }
            for (index, line) in found.lines.enumerated() where line.location == head.location {
                found.lines[index].fulfilled +=
                    pending.moved(.reservation(found.id), line.sku)
            }
            return found
        }
    }

    /// Open transfers from and to the location, with what went and came here and isn't known yet.
    package mutating func transfers(
        after name: String? = nil,
        limit: Int
    ) throws(Rows.Failure) -> [Transfer] {
        try flush()
        let entries = try staged.records(.transfer, after: name, limit: limit)
        return entries.compactMap { entry in
            guard case .transfer(var found) = entry.record else { return nil }
            for (index, line) in found.lines.enumerated() {
                found.lines[index].shipped += pending.moved(.shipped(found.id), line.sku)
                found.lines[index].received += pending.moved(.arrived(found.id), line.sku)
            }
            return found
        }
    }

    /// How it stands with the agent.
    package mutating func status() throws(Rows.Failure) -> AgentStatus {
        let oldest =
            head.outboxDepth > 0 ? try staged.fact(head.acknowledged + 1)?.claimedTime : nil
        return AgentStatus(
            head: head,
            isCutOff: link.isCutOff,
            cutOffSince: cutOffSince,
            oldestUnacknowledged: oldest,
            outboxBytes: outbox.bytes,
            waiting: waiting.count,
            edits: editCount,
            isSyncing: session != nil,
            trouble: trouble,
            registrationRefusal: registrationRefusal,
            counts: counts,
            shop: try shop()
        )
    }
}

/// What there is of an item at the store, as the agent sees it.
package struct AgentStock: Equatable, Sendable {
    package var item: Item
    /// What a unit costs here.
    package var price: Money?
    /// The store's own book: everything that happened here is in it.
    package var onHand: Quantity
    /// Damaged or on hold; a part of what is on hand.
    package var unavailable: Quantity
    /// Promised to customers, as far as it is known here.
    package var reserved: Quantity
    /// On its way, as far as it is known here.
    package var incoming: Quantity
    /// What may be sold without asking.
    package var usableAllotment: Quantity
}

/// How it stands with an agent.
package struct AgentStatus: Equatable, Sendable {
    /// Who it is, and how far it has come.
    package var head: AgentHead
    /// Whether tills are answered from its rights alone.
    package var isCutOff: Bool
    /// Since when; nil: it isn't.
    package var cutOffSince: LogTime?
    /// When the first fact happened that the ledger doesn't have yet, by the agent's clock.
    package var oldestUnacknowledged: LogTime?
    /// Bytes of the facts that wait.
    package var outboxBytes: UInt64
    /// Tills that wait for a grant.
    package var waiting: Int
    /// Edits of prices that wait.
    package var edits: Int
    /// Whether the location is being copied.
    package var isSyncing: Bool
    /// Why nothing can be done; nil: it can.
    package var trouble: AgentUnavailability?
    /// Why the ledger didn't register it: another agent has the store, say; nil: it did.
    package var registrationRefusal: Refusal?
    /// Why the last call to the cluster failed, which only the driver knows; nil: it didn't.
    package var callFailure: String?
    /// What it has done since it was started.
    package var counts: AgentCounts
    /// With the store's name and bound; nil: the cluster hasn't told of it yet.
    package var shop: Location?
}
