import Ledger
import LedgerDatabase
package import SQLiteSupport

extension DatabaseReader {
    /// Checks all of the ledger's invariants at one position, and that the indexes match the journal.
    ///
    /// It reads the whole database and writes nothing, and its memory use doesn't grow with the journal. It polls
    /// `isCancelled`, and throws `.cancelled` when that returns true.
    package func verify(
        progress: @escaping (VerifyProgress) -> Void = { _ in },
        isCancelled: @escaping () -> Bool = { false }
    ) throws(DatabaseError) -> VerifyReport {
        try snapshot { (reader) throws(DatabaseError) in
            let header = try reader.header().ledger

            let walk = try VerifyWalk(
                connection,
                rows,
                reader.overlay(),
                progress: progress,
                isCancelled: isCancelled
            )
            let forgotten = max(try IndexedRequests(connection).forgottenRows(), walk.cut)
            // The walk reports an unreadable retention record, so use the default here.
            let horizon = ((try? rows.retention()) ?? Retention()).horizon
            let extractor = try IndexTermExtractor(reader.hasher, rows)
            let index = IndexCheck(
                walk: walk,
                hasher: reader.hasher,
                forgotten: forgotten,
                horizon: horizon
            )
            var check = LedgerCheck(
                header,
                hasher: reader.hasher,
                forgotten: forgotten,
                horizon: horizon,
                redactingRecipients: try rows.oldRows() != nil,
                describe: { walk.describe($0) },
                extractor: extractor
            )
            try walk.walk(header, "journal", &check)
            try walk.visitUncarried { check.checkUncarried($0) }
            try index.identities(&check)
            try index.journalIndex(&check)
            try walk.checkOrderTables(&check)
            var report = check.finish()
            if walk.cut > 0 {
                report.unchecked.append(
                    """
                    rows 1 to \(walk.cut), which are in volumes: the ledger is checked from the balances after those \
                    rows
                    """
                )
            }
            var search = DamageSearch(check)
            guard search.isNeeded else { return report }
            try walk.walk(header, "journal, second pass", &search)
            try index.identities(&search)
            try index.journalIndex(&search)
            for fault in search.finish() { report.add(fault.invariant, fault.detail) }
            return report
        }
    }
}
