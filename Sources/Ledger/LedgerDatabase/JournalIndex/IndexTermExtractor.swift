package import Ledger
package import SQLiteSupport

/// Derives the index terms of a journal row from the row alone.
///
/// Volumes build their index with it. The live index is filled by separate code, so verification can compare the two.
package final class IndexTermExtractor {
    private let hasher: IdentityHasher
    private let rows: RowReader
    /// The last row whose receipt number is not indexed; see ``OldRows``.
    private let lastOldRow: UInt64

    package init(_ hasher: IdentityHasher, _ rows: RowReader) throws(DatabaseError) {
        lastOldRow = try rows.oldRows()?.last ?? .max
        self.hasher = hasher
        self.rows = rows
    }

    /// Returns the row's index terms, sorted and without duplicates.
    package func terms(of row: JournalRow) throws(DatabaseError) -> [IndexTerm] {
        var terms: [IndexTerm] = []
        terms.reserveCapacity(6)
        func add(_ hash: UInt64) { terms.append(IndexTerm(hash: hash)) }
        for movement in row.movements {
            terms.append(IndexTerm(movement.key))
            terms.append(IndexTerm(movement.key.location))
        }
        switch row.cause {
        case .request(let id, digest: _, actor: _, outcome: _): add(hasher.hash(id))
        case .part(of: let id, index: _, actor: _, outcome: _): add(hasher.hash(id))
        case .expiry, .fact, .cure: break
        }
        if let key = row.conflictedStore { terms.append(IndexTerm(key)) }
        if let store = row.store, let key = try rows.locationKey(store) {
            terms.append(IndexTerm(key))
        }
        if let reservation = row.reservation { add(hasher.hash(reservation.id)) }
        if let sale = row.saleID ?? row.changedSale?.id { add(hasher.hash(sale)) }
        if let transfer = row.transfer { add(hasher.hash(transfer.id)) }
        if row.sequence > lastOldRow, let receipt = row.receipt { add(hasher.hash(receipt)) }
        if let refusal = row.refusal {
            if let id = refusal.reservation { add(hasher.hash(id)) }
            if let id = refusal.sale { add(hasher.hash(id)) }
            if let id = refusal.transfer { add(hasher.hash(id)) }
        }
        if let offer = row.offer, let item = try rows.itemKey(offer.sku),
            let location = try rows.locationKey(offer.location)
        {
            terms.append(IndexTerm(LevelKey(location: location, item: item)))
            terms.append(IndexTerm(location))
        }
        if let document = row.document { try self.add(document, row, &terms) }
        guard terms.count > 1 else { return terms }
        terms.sort()
        var unique: [IndexTerm] = []
        for term in terms where unique.last != term { unique.append(term) }
        return unique
    }

    private func add(
        _ document: Reference,
        _ row: JournalRow,
        _ terms: inout [IndexTerm]
    ) throws(DatabaseError) {
        switch row.kind.effect {
        case .setsItem where row.refusal == nil:
            guard let key = try rows.itemKey(SKU(unchecked: document.text)) else { return }
            terms.append(IndexTerm(key))
        case .setsLocation where row.refusal == nil:
            guard let key = try rows.locationKey(LocationID(unchecked: document.text))
            else { return }
            terms.append(IndexTerm(key))
        case .setsItem, .setsLocation: return
        case _ where row.kind.isOfStore: return
        case .makesDocument where row.kind == .reserve:
            let id = ReservationID(unchecked: document.text)
            terms.append(IndexTerm(hash: hasher.hash(id)))
        case .makesDocument, .changesSale, .changesTransfer, .setsOffer, .other:
            terms.append(IndexTerm(hash: hasher.hash(document)))
        }
    }
}
