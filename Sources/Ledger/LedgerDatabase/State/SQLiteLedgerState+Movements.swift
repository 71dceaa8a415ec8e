package import Ledger
package import SQLiteSupport

extension SQLiteLedgerState {
    /// Finds the newest rows that moved a level through the journal index, first in memory and then in SQLite.
    package mutating func journalRows(
        moving level: LevelKey,
        limit: Int
    ) throws(DatabaseError) -> [JournalRow] {
        let term = IndexTerm(level)
        var sequences: [UInt64] = []
        var end = header.journalSequence + 1
        for (journal, indexEntries) in [(open.journal, open.indexEntries)]
            + sealed.reversed().map({ ($0.batch.journal, $0.batch.indexEntries) })
        {
            sequences += indexEntries.reversed().filter { $0.term == term }.map(\.sequence)
            if !journal.rows.isEmpty { end = journal.firstSequence }
        }
        var found: [JournalRow] = []
        while true {
            // The index may list a row twice, and also lists the rows about the level's offer.
            for sequence in sequences where sequence != found.last?.sequence {
                guard found.count < limit, let row = try journalRow(sequence) else { return found }
                if row.movements.contains(where: { $0.key == level }) { found.append(row) }
            }
            guard found.count < limit, end > 1 else { return found }
            sequences = try storedIndexEntries(term, before: end, limit: limit - found.count)
            guard let oldest = sequences.last else { return found }
            end = oldest
        }
    }
}
