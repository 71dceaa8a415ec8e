import Ledger
import LedgerDatabase
import LedgerQueries
import SQLiteSupport

/// The reads of the ledger's database that several reports share.
extension DatabaseReader {
    /// Reads the first rows of a range that were not dropped, from the database or from volumes.
    ///
    /// It returns few enough rows for one short transaction.
    func reportRows(_ range: ClosedRange<UInt64>) throws(DatabaseError) -> [JournalRow] {
        let batchRows = 1_000
        var budget = JournalPageBudget(rows: batchRows)
        guard range.lowerBound <= (try rows.cut().sequence) else {
            return try journal(range, limit: batchRows) { row in
                budget.take(row)
                return budget.isFull
            }
        }
        var found: [JournalRow] = []
        let kept = try sequences(nil, in: range, newestFirst: false, limit: batchRows)
        for sequence in kept where !budget.isFull {
            let row = try anyRow(sequence)
            budget.take(row)
            found.append(row)
        }
        return found
    }

    /// Returns the newest journal rows that may be about a sale or an order, newest first.
    func sequences(ofDocument hash: UInt64, through last: UInt64) throws(DatabaseError) -> [UInt64]
    {
        guard last > 0 else { return [] }
        let terms = IndexTermRange(IndexTerm(hash: hash))
        return try sequences(terms, in: 1...last, newestFirst: true, limit: 200)
    }

    func levelKey(_ sku: SKU, at location: LocationID) throws(DatabaseError) -> LevelKey? {
        guard let item = try itemKey(sku), let location = try locationKey(location) else {
            return nil
        }
        return LevelKey(location: location, item: item)
    }

    /// Returns the level that a request was refused at, whose location may be ``LocationKey/unnamed``.
    func levelKey(of shortage: Shortage) throws(DatabaseError) -> LevelKey? {
        guard let item = try itemKey(shortage.sku) else { return nil }
        var location = LocationKey.unnamed
        if let id = shortage.location { location = try locationKey(id) ?? .unnamed }
        return LevelKey(location: location, item: item)
    }

    /// Returns an item's present price at a location.
    func price(at key: LevelKey) throws(DatabaseError) -> Money? {
        if let own = try offer(key)?.price { return own }
        guard let item = try item(key.item), !item.currency.isEmpty else { return nil }
        return Money(amount: item.price, currency: item.currency)
    }
}
