package import Ledger
package import LedgerQueries

// Queries return orders with their recipient's text. These functions redact what a caller may not see. Their `grant` is
// nil if access control is off.

extension Reservation {
    /// Returns the order as a caller may see it.
    ///
    /// The recipient's text needs the permission ``AccessNeed/books``, and a store gets it only for its own orders.
    package func shown(to grant: AccessGrant?) -> Reservation {
        hidesRecipient(from: grant) ? redacted : self
    }

    fileprivate func hidesRecipient(from grant: AccessGrant?) -> Bool {
        guard let grant, recipient?.isRedacted == false else { return false }
        let isOwn =
            lines.contains { grant.reaches($0.location) }
            || routing?.pickUp.map(grant.reaches) == true
        return !(grant.allows(.books) && isOwn)
    }
}

extension HistoryEntry {
    package func shown(to grant: AccessGrant?) -> HistoryEntry {
        redacting { $0.hidesRecipient(from: grant) }
    }

    fileprivate func redacting(where isHidden: (Reservation) -> Bool) -> HistoryEntry {
        var entry = self
        entry.row = row.replacingRecipients { isHidden($0) ? $0.recipient?.redacted : $0.recipient }
        return entry
    }
}

extension HistoryPage {
    package func shown(to grant: AccessGrant?) -> HistoryPage {
        var page = self
        page.entries = entries.map { $0.shown(to: grant) }
        return page
    }
}

extension ChangeBatch {
    package func shown(to grant: AccessGrant?) -> ChangeBatch {
        grant == nil ? self : redacting { $0.hidesRecipient(from: grant) }
    }

    /// Returns the batch without the recipients of orders that have no line at a location.
    ///
    /// A location's feed has such an order if its goods are returned there.
    package func shown(at location: LocationID) -> ChangeBatch {
        redacting { order in !order.lines.contains { $0.location == location } }
    }

    /// Replaces only the rows that change, so that subscribers go on sharing the encodings of all others.
    private func redacting(where isHidden: (Reservation) -> Bool) -> ChangeBatch {
        var batch = self
        for (index, change) in changes.enumerated()
        where change.entry.row.ordersWithRecipient.contains(where: isHidden) {
            batch.changes[index] = SharedChange(change.entry.redacting(where: isHidden))
        }
        return batch
    }
}

extension LedgerTableRows {
    package func shown(to grant: AccessGrant?) -> LedgerTableRows {
        guard case .reservations(let orders) = self else { return self }
        return .reservations(orders.map { $0.shown(to: grant) })
    }
}

extension StoreList {
    package func shown(to grant: AccessGrant?) -> StoreList {
        guard case .reservations(let orders) = rows else { return self }
        var list = self
        list.rows = .reservations(orders.map { $0.shown(to: grant) })
        return list
    }
}

extension FoundSale {
    package func shown(to grant: AccessGrant?) -> FoundSale {
        guard case .order(let order) = self else { return self }
        return .order(order.shown(to: grant))
    }
}
