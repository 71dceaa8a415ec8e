import Ledger
import SQLiteSupport

/// Collects the index entries of each journal row as it is appended.
///
/// This is on the hot path, so a simple row adds only one 16-byte entry per level; its identity entries double as index
/// entries.
extension SQLiteLedgerState {
    @inline(__always)
    mutating func index(_ row: borrowing JournalRow) throws(DatabaseError) {
        let sequence = row.sequence
        for movement in row.movements {
            open.indexEntries.append(
                JournalIndexEntry(term: IndexTerm(movement.key), sequence: sequence)
            )
        }
        // The row that creates a reservation is already indexed by its identity entry.
        if row.kind != .reserve, let reservation = row.reservation {
            addTerm(IndexTerm(hash: hasher.hash(reservation.id)), sequence)
        }
        var isRefused = false
        switch row.cause {
        case .request(_, _, _, .refused(let refusal)):
            isRefused = true
            index(refusal, sequence)
        // Unlike a request's own row, a part has no identity entry for the request id.
        case .part(of: let id, _, _, _): addTerm(IndexTerm(hash: hasher.hash(id)), sequence)
        case .request, .expiry, .fact, .cure: break
        }
        try indexStore(of: row)
        // The receipts of ``OldRows`` are in a table instead, because the index of an old volume never changes.
        if row.kind != .reserve, lastOldRow != nil, let receipt = row.receipt {
            addTerm(IndexTerm(hash: hasher.hash(receipt)), sequence)
        }
        switch row.kind.effect {
        case .changesSale:
            if let sale = row.changedSale {
                addTerm(IndexTerm(hash: hasher.hash(sale.id)), sequence)
            }
        case .changesTransfer:
            guard let transfer = row.transfer else { break }
            addTerm(IndexTerm(hash: hasher.hash(transfer.id)), sequence)
        case .setsOffer: try indexOffer(row.offer, sequence)
        // A new document is indexed by its identity entry, and items and locations are indexed below.
        case .makesDocument, .setsItem, .setsLocation, .other: break
        }
        if let document = row.document { index(document, row.kind, isRefused, sequence) }
    }

    /// Indexes a row's `document` field, whose meaning depends on the row's kind.
    private mutating func index(
        _ document: Reference,
        _ kind: JournalRow.Kind,
        _ isRefused: Bool,
        _ sequence: UInt64
    ) {
        switch kind.effect {
        case .setsItem:
            // A refused edit may name an unknown item; an accepted one has just put the item in the cache.
            guard !isRefused, let key = itemKeys.find(SKU(unchecked: document.text))
            else { return }
            addTerm(IndexTerm(key), sequence)
        case .setsLocation:
            guard !isRefused, let key = locationKeys.find(LocationID(unchecked: document.text))
            else { return }
            addTerm(IndexTerm(key), sequence)
        case .makesDocument where kind == .reserve:
            let replaced = ReservationID(unchecked: document.text)
            addTerm(IndexTerm(hash: hasher.hash(replaced)), sequence)
        case _ where kind.isOfStore: break
        case .makesDocument, .changesSale, .changesTransfer, .setsOffer, .other:
            addTerm(IndexTerm(hash: hasher.hash(document)), sequence)
        }
    }

    /// Indexes a row about a store's agent or conflict under the store's location, even if no stock moved there.
    private mutating func indexStore(of row: borrowing JournalRow) throws(DatabaseError) {
        if let key = row.conflictedStore { addTerm(IndexTerm(key), row.sequence) }
        guard let id = row.store, let key = try locationKey(id) else { return }
        addTerm(IndexTerm(key), row.sequence)
    }

    /// Indexes an offer's row under its level, although the row has no movement.
    private mutating func indexOffer(_ offer: Offer?, _ sequence: UInt64) throws(DatabaseError) {
        guard let offer, let item = try itemKey(offer.sku),
            let location = try locationKey(offer.location)
        else { return }
        addTerm(IndexTerm(LevelKey(location: location, item: item)), sequence)
    }

    /// Indexes a refusal under the reservation, sale or transfer that it concerns.
    private mutating func index(_ refusal: Refusal, _ sequence: UInt64) {
        if let id = refusal.reservation { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.sale { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.transfer { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
    }

    private mutating func addTerm(_ term: IndexTerm, _ sequence: UInt64) {
        open.indexEntries.append(JournalIndexEntry(term: term, sequence: sequence))
    }
}
