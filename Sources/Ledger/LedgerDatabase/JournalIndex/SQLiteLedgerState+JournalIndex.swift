import Ledger
import SQLiteSupport

/// What each row of the journal concerns, noted as it is appended: on the hot path, so of a simple row
/// only its levels are noted, 16 bytes each. Identities are noted anyway.
extension SQLiteLedgerState {
    @inline(__always)
    mutating func trace(_ row: borrowing JournalRow) throws(DatabaseError) {
        let sequence = row.sequence
        for movement in row.movements {
            open.traces.append(JournalIndexEntry(term: IndexTerm(movement.key), sequence: sequence))
        }
        // A reservation's first row is its identity's, too.
        if row.kind != .reserve, let reservation = row.reservation {
            note(IndexTerm(hash: hasher.hash(reservation.id)), sequence)
        }
        var isRefused = false
        switch row.cause {
        case .request(_, _, _, .refused(let refusal)):
            isRefused = true
            trace(refusal, sequence)
        // The others are their request's identity.
        case .part(of: let id, _, _, _): note(IndexTerm(hash: hasher.hash(id)), sequence)
        case .request, .expiry, .fact, .cure: break
        }
        try traceStore(of: row)
        switch row.kind {
        case .returnGoods:
            if let sale = row.changedSale { note(IndexTerm(hash: hasher.hash(sale.id)), sequence) }
        case .shipTransfer, .receiveTransfer, .cancelTransfer:
            guard let transfer = row.transfer else { break }
            note(IndexTerm(hash: hasher.hash(transfer.id)), sequence)
        case .setOffer, .resolveConflict: try traceOffer(row.offer, sequence)
        default: break
        }
        if let document = row.document { trace(document, row.kind, isRefused, sequence) }
    }

    /// What a row's `document` names depends on its kind.
    private mutating func trace(
        _ document: Reference,
        _ kind: JournalRow.Kind,
        _ isRefused: Bool,
        _ sequence: UInt64
    ) {
        switch kind {
        case .upsertItem:
            // What was refused may name an item that isn't there; what was not was written just now.
            guard !isRefused, let key = itemKeys.find(SKU(unchecked: document.text))
            else { return }
            note(IndexTerm(key), sequence)
        case .upsertLocation:
            guard !isRefused, let key = locationKeys.find(LocationID(unchecked: document.text))
            else { return }
            note(IndexTerm(key), sequence)
        case .reserve:
            let replaced = ReservationID(unchecked: document.text)
            note(IndexTerm(hash: hasher.hash(replaced)), sequence)
        case _ where kind.isOfStore: break
        default:
            note(IndexTerm(hash: hasher.hash(document)), sequence)
        }
    }

    /// What a store's agent told or was told belongs to its location, also when nothing moved there.
    private mutating func traceStore(of row: borrowing JournalRow) throws(DatabaseError) {
        if let key = row.conflictedStore { note(IndexTerm(key), row.sequence) }
        guard let id = row.store, let key = try locationKey(id) else { return }
        note(IndexTerm(key), row.sequence)
    }

    /// An offer is of a level, though it doesn't move it.
    private mutating func traceOffer(_ offer: Offer?, _ sequence: UInt64) throws(DatabaseError) {
        guard let offer, let item = try itemKey(offer.sku),
            let location = try locationKey(offer.location)
        else { return }
        note(IndexTerm(LevelKey(location: location, item: item)), sequence)
    }

    /// A refusal belongs to the history of the reservation, sale or transfer that it is about.
    private mutating func trace(_ refusal: Refusal, _ sequence: UInt64) {
        if let id = refusal.reservation { note(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.sale { note(IndexTerm(hash: hasher.hash(id)), sequence) }
        if let id = refusal.transfer { note(IndexTerm(hash: hasher.hash(id)), sequence) }
    }

    private mutating func note(_ term: IndexTerm, _ sequence: UInt64) {
        open.traces.append(JournalIndexEntry(term: term, sequence: sequence))
    }
}
