import Ledger
import LedgerDatabase
import SQLiteSupport

/// Passes every entry of the identity index and the journal index to a visitor, for comparison with the journal.
struct IndexCheck {
    let walk: VerifyWalk
    let hasher: IdentityHasher
    let forgotten: UInt64
    let horizon: LogTime

    private var connection: Connection { walk.connection }

    // MARK: - Identities

    /// Visits the identity index's entries in sorted order, with the pending entries merged in.
    func identities(_ check: inout some VerifyVisitor) throws(DatabaseError) {
        walk.beginPhase()
        var waiting = try pendingIdentities(&check)[...]
        var last: IdentityEntry?
        let leaves = try connection.prepare("SELECT first, entries FROM identity ORDER BY first")
        while try leaves.step() {
            let entries = try leaf(leaves, &check)
            for entry in entries {
                while let next = waiting.first, next < entry {
                    try take(next, &last, &check)
                    waiting.removeFirst()
                }
                try take(entry, &last, &check)
            }
        }
        for entry in waiting { try take(entry, &last, &check) }
    }

    private func leaf(
        _ leaves: Statement,
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) -> [IdentityEntry] {
        let first = leaves.unsigned(0)
        let entries = try identities(
            in: leaves,
            "leaf \(first) of the identity index",
            &check
        )
        for (index, entry) in entries.enumerated()
        where entry.hash < first || index > 0 && entries[index - 1] >= entry {
            check.fault(8, "leaf \(first) of the identity index is out of order")
            return entries.sorted()
        }
        return entries
    }

    /// Decodes the entries in column 1; `what` names the row if it is damaged.
    private func identities(
        in row: Statement,
        _ what: @autoclosure () -> String,
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) -> [IdentityEntry] {
        do throws(DatabaseError) {
            return try row.withBytes(1) { bytes throws(DatabaseError) in
                (0..<(try IdentityLeaf.count(bytes))).map { IdentityLeaf.entry(bytes, at: $0) }
            }
        } catch {
            try walk.reportDamage(error, what(), &check)
            return []
        }
    }

    /// Returns the sorted entries that are not merged yet, which are at most a fixed fraction of the index.
    private func pendingIdentities(
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) -> [IdentityEntry] {
        var pending: [IdentityEntry] = []
        let rows = try connection.prepare(
            "SELECT number, entries FROM identity_pending ORDER BY number"
        )
        while try rows.step() {
            pending += try identities(
                in: rows,
                "row \(rows.unsigned(0)) of the pending identity entries",
                &check
            )
        }
        return pending.sorted()
    }

    private func take(
        _ entry: IdentityEntry,
        _ last: inout IdentityEntry?,
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) {
        try walk.step("identities", of: 0)
        // An entry that was merged may also still be in `identity_pending`, so skip duplicates.
        guard entry != last, !entry.isForgotten(through: forgotten) else { return }
        // The entries of archived rows remain until their leaf is next rewritten, so skip them.
        guard try walk.rows.has(entry.sequence, cut: walk.cut) else { return }
        check.visit(entry)
        if let last, last.hash == entry.hash { try compare(last, entry, &check) }
        last = entry
    }

    /// Checks that two rows with the same hash are a collision, and not the same id used twice.
    private func compare(
        _ left: IdentityEntry,
        _ right: IdentityEntry,
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) {
        guard let first = try readable(left.sequence), let second = try readable(right.sequence)
        else { return }
        // The id of a retired document may be reused.
        guard first.logTime >= horizon else { return }
        if left.isRequest {
            // A row doesn't record its feature version, and older versions forgot an id after a day.
            if case .request(let id, _, _, _) = first.cause,
                case .request(id, _, _, _) = second.cause,
                first.logTime > second.logTime.earlier(by: LedgerLimits.answerRetentionMin)
            {
                check.fault(
                    8,
                    "request \(id) was answered twice, in rows \(left.sequence) and "
                        + "\(right.sequence)"
                )
            }
        } else if let id = first.reservation?.id, id == second.reservation?.id {
            check.fault(8, "reservation \(id) was created twice")
        } else if let id = first.saleID, id == second.saleID {
            check.fault(8, "sale \(id) was created twice")
        } else if let id = first.transfer?.id, id == second.transfer?.id {
            check.fault(8, "transfer \(id) was created twice")
        }
    }

    /// Returns a journal row, or nil if it is missing or damaged, which the journal's walk reports.
    private func readable(_ sequence: UInt64) throws(DatabaseError) -> JournalRow? {
        do throws(DatabaseError) {
            return try walk.rows.journalRow(sequence)
        } catch {
            guard error.code == .corrupt, error.sqliteCode == 0 else { throw error }
            return nil
        }
    }

    // MARK: - Journal index

    func journalIndex(_ check: inout some VerifyVisitor) throws(DatabaseError) {
        walk.beginPhase()
        let segments = try connection.prepare(
            "SELECT first, last, number FROM trace_segment ORDER BY first"
        )
        var expected: UInt64?
        while try segments.step() {
            let base = segments.unsigned(0)
            if expected.map({ base != $0 }) ?? (base > walk.cut + 1) {
                check.fault(
                    10,
                    "no segment of the journal index covers row \(expected ?? walk.cut + 1)"
                )
            }
            expected = segments.unsigned(1) + 1
            try segment(segments.unsigned(2), base: base, &check)
        }
        try pendingIndexEntries(&check)
    }

    private func segment(
        _ number: UInt64,
        base: UInt64,
        _ check: inout some VerifyVisitor
    ) throws(DatabaseError) {
        let leaves = try connection.prepare(
            "SELECT key, entries FROM trace WHERE key BETWEEN ?1 AND ?2 ORDER BY key"
        )
        leaves.bind(1, number << IndexTerm.prefixBits)
        leaves.bind(2, (number + 1) << IndexTerm.prefixBits - 1)
        while try leaves.step() {
            try walk.step("journal index", of: 0)
            let prefix = leaves.unsigned(0) & (1 << IndexTerm.prefixBits - 1)
            var found: [JournalIndexEntry] = []
            do throws(DatabaseError) {
                try leaves.withBytes(1) { bytes throws(DatabaseError) in
                    try JournalIndexLeaf.forEach(bytes, base: base) { found.append($0) }
                }
            } catch {
                let what = "leaf \(prefix) of segment \(number) of the journal index"
                try walk.reportDamage(error, what, &check)
            }
            if let first = found.first, first.term.prefix != prefix {
                check.fault(
                    10,
                    "leaf \(prefix) of segment \(number) starts with a term that doesn't match its key"
                )
            }
            for entry in found where entry.sequence > walk.cut { check.visit(entry) }
        }
    }

    /// Visits the index entries that are not in a segment yet, which are few enough to sort in memory.
    private func pendingIndexEntries(_ check: inout some VerifyVisitor) throws(DatabaseError) {
        var waiting: [JournalIndexEntry] = []
        let rows = try connection.prepare("SELECT first, entries FROM trace_pending ORDER BY first")
        while try rows.step() {
            let first = rows.unsigned(0)
            var found: [JournalIndexEntry] = []
            do throws(DatabaseError) {
                try rows.withBytes(1) { bytes throws(DatabaseError) in
                    try JournalIndexBlock.forEach(bytes, first: first) { term, sequence in
                        found.append(JournalIndexEntry(term: term, sequence: sequence))
                        guard let location = term.location else { return }
                        found.append(
                            JournalIndexEntry(term: IndexTerm(location), sequence: sequence)
                        )
                    }
                }
            } catch {
                try walk.reportDamage(
                    error,
                    "the pending journal index entries from row \(first)",
                    &check
                )
            }
            waiting += found
        }
        IndexSort.sort(&waiting)
        var last: JournalIndexEntry?
        for entry in waiting where entry != last && entry.sequence > walk.cut {
            check.visit(entry)
            last = entry
        }
    }
}
