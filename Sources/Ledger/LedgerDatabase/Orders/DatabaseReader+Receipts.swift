package import Ledger
package import SQLiteSupport

extension JournalRow {
    /// The number of the receipt on which the row's payment or refund was printed.
    package var receipt: Reference? {
        if case .fact(let trace, actor: _, outcome: _) = cause { return trace.payment?.receipt }
        return kind == .returnGoods ? refund?.receipt : nil
    }
}

extension DatabaseReader {
    /// Returns up to `limit` journal rows with this receipt number, newest first.
    ///
    /// The search goes back in stages, and ends with the first stage that finds the number. So a recent receipt needs
    /// no volume.
    package func rows(
        withReceipt receipt: Reference,
        limit: Int
    ) throws(DatabaseError) -> [JournalRow] {
        try snapshot { (reader) throws(DatabaseError) in
            let (last, cut) = (try header().ledger.journalSequence, try rows.cut().sequence)
            let lastOld = try rows.oldRows()?.last ?? last
            var found = try indexed(receipt, after: max(cut, lastOld), through: last, limit: limit)
            if found.isEmpty {
                found = try indexed(receipt, after: lastOld, through: cut, limit: limit)
            }
            if found.isEmpty { found = try oldRows(withReceipt: receipt) }
            return Array(found.sorted { $0.sequence > $1.sequence }.prefix(limit))
        }
    }

    private func indexed(
        _ receipt: Reference,
        after floor: UInt64,
        through last: UInt64,
        limit: Int
    ) throws(DatabaseError) -> [JournalRow] {
        let range = IndexTermRange(IndexTerm(hash: hasher.hash(receipt)))
        var found: [JournalRow] = []
        do throws(DatabaseError) {
            while found.count < limit,
                let row = try newestRow(
                    range,
                    before: found.last?.sequence ?? last + 1,
                    behind: floor,
                    where: { $0.receipt == receipt }
                )
            {
                found.append(row)
            }
        } catch {
            guard error.code == .volumeMissing, !found.isEmpty else { throw error }
        }
        return found
    }

    /// Searches the rows of older releases, whose receipts the journal index lacks.
    private func oldRows(withReceipt receipt: Reference) throws(DatabaseError) -> [JournalRow] {
        var found: [JournalRow] = []
        for sequence in try oldReceipts(hasher.hash(receipt)) {
            do {
                if case let row = try anyRow(sequence), row.receipt == receipt { found.append(row) }
            } catch {
                guard error.code == .notKept else { throw error }
            }
        }
        if found.isEmpty { try requireOldRowsListed() }
        return found
    }
}
