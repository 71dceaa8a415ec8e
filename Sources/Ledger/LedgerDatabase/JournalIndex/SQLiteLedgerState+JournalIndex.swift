import Ledger
import SQLiteSupport

/// What each row of the journal concerns, noted as it is appended: on the hot path, so of a simple row
/// only its levels are noted, 16 bytes each. Identities are noted anyway.
extension SQLiteLedgerState {
    @inline(__always)
    mutating func index(_ row: borrowing JournalRow) throws(DatabaseError) {
        let sequence = row.sequence
        for movement in row.movements {
            open.indexEntries.append(
                JournalIndexEntry(term: IndexTerm(movement.key), sequence: sequence)
            )
        }
        // A reservation's first row is its identity's, too.
        if row.kind != .reserve, let reservation = row.reservation {
            addTerm(IndexTerm(hash: hasher.hash(reservation.id)), sequence)
        }
        var isRefused = false
        switch row.cause {
        case .request(_, _, _, .refused(let refusal)):
            isRefused = true
            index(refusal, sequence)
        // The others are their request's identity.
        case .part(of: let id, _, _, _): addTerm(IndexTerm(hash: hasher.hash(id)), sequence)
        case .request, .expiry, .fact, .cure: break
        }
        try indexStore(of: row)
        switch row.kind.effect {
        case .changesSale:
            if let sale = row.changedSale {
                addTerm(IndexTerm(hash: hasher.hash(sale.id)), sequence)
            }
        case .changesTransfer:
            guard let transfer = row.transfer else { break }
            addTerm(IndexTerm(hash: hasher.hash(transfer.id)), sequence)
        case .setsOffer: try indexOffer(row.offer, sequence)
        // A new document is found by its identity; items and locations follow below.
        case .makesDocument, .setsItem, .setsLocation, .other: break
        }
        if let document = row.document { index(document, row.kind, isRefused, sequence) }
    }

    /// What a row's `document` names depends on its kind.
    private mutating func index(
        _ document: Reference,
        _ kind: JournalRow.Kind,
        _ isRefused: Bool,
        _ sequence: UInt64
    ) {
        switch kind.effect {
        case .setsItem:
            // What was refused may name an item that isn't there; what was not was written just now.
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

    /// What a store's agent told or was told belongs to its location, also when nothing moved there.
    private mutating func indexStore(of row: borrowing JournalRow) throws(DatabaseError) {
        if let key = row.conflictedStore { addTerm(IndexTerm(key), row.sequence) }
        guard let id = row.store, let key = try locationKey(id) else { return }
        addTerm(IndexTerm(key), row.sequence)
    }

    /// An offer is of a level, though it doesn't move it.
    private mutating func indexOffer(_ offer: Offer?, _ sequence: UInt64) throws(DatabaseError) {
        guard let offer, let item = try itemKey(offer.sku),
            let location = try locationKey(offer.location)
        else { return }
        addTerm(IndexTerm(LevelKey(location: location, item: item)), sequence)
    }

    /// A refusal belongs to the history of the reservation, sale or transfer that it is about.
    private mutating func index(_ refusal: Refusal, _ sequence: UInt64) {
        if let id = refusal.reservation { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.sale { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.transfer { addTerm(IndexTerm(hash: hasher.hash(id)), sequence) }
    }

    private mutating func addTerm(_ term: IndexTerm, _ sequence: UInt64) {
        open.indexEntries.append(JournalIndexEntry(term: term, sequence: sequence))
    }
}
