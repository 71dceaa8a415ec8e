import Ledger
import SQLiteSupport

/// Deletes the journal rows of sealed volumes from the database, within a transaction of the writer.
struct JournalCutter {
    private let reader: DatabaseReader
    private var connection: Connection { reader.rows.connection }

    init(_ reader: DatabaseReader) { self.reader = reader }

    /// Records a sealed volume in the database; its file must be durable, or have been dropped on purpose.
    func record(_ sealed: SealedVolume) throws(DatabaseError) {
        let end = try reader.rows.volumes.last()?.end.sequence ?? 0
        precondition(sealed.volume.rows.lowerBound == end + 1, "volumes have no gaps")
        let insert = try connection.prepare("INSERT INTO volume VALUES (?1, ?2, ?3, ?4, ?5)")
        let last = sealed.end
        insert.bind(values: last.sequence, last.position.rawValue, last.logTime.microseconds)
        insert.bind(4, sealed.volume.rows.lowerBound)
        insert.bind(5, sealed.volume.checksum)
        try insert.run()
    }

    /// Deletes the next batch of archived rows and advances the cut, always to the end of a log entry.
    func cut() throws(DatabaseError) {
        let cut = try reader.rows.cut().sequence
        guard let sealed = try reader.rows.volumes.last()?.end.sequence, cut < sealed else {
            return
        }
        let about = try reader.point(of: min(sealed, cut + reader.limits.cutRows))
        let last = try reader.firstRow(after: about.position, through: sealed) - 1
        let rows = try reader.journal(cut + 1...last, limit: .max)
        try open(with: rows)
        try remove(rows)
        let move = try connection.prepare(
            "INSERT OR REPLACE INTO journal_cut VALUES (1, ?1, ?2, ?3)"
        )
        try move.bind(values: last, about.position.rawValue, about.logTime.microseconds).run()
        try removeIndexSegments(through: last)
    }

    /// Adds the effects of `rows` to the opening balances, which summarize all archived rows.
    private func open(with rows: [JournalRow]) throws(DatabaseError) {
        let edit = try connection.prepare(
            "INSERT INTO opening_edit VALUES (?1, ?2, 1) ON CONFLICT DO UPDATE SET count = count + 1"
        )
        var levels: [LevelKey: StockLevel] = [:]
        for row in rows {
            for movement in row.movements { levels[movement.key] = movement.after }
            guard let edited = row.edited else { continue }
            try edit.bind(values: edited.sku, edited.location).run()
        }
        let open = try connection.prepare(
            "INSERT OR REPLACE INTO opening_level VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)"
        )
        for (key, level) in levels.sorted(by: { $0.key < $1.key }) {
            open.bind(1, key.rawValue)
            LevelColumns.bind(level, open, from: 2)
            try open.run()
        }
    }

    private func remove(_ rows: [JournalRow]) throws(DatabaseError) {
        let keep = try connection.prepare("INSERT INTO kept VALUES (?1, ?2)")
        let removeRow = try connection.prepare("DELETE FROM journal WHERE sequence = ?1")
        let byName = [
            try connection.prepare(
                "DELETE FROM journal WHERE sequence IN (SELECT sequence FROM kept WHERE document = ?1)"
            ),
            try connection.prepare("DELETE FROM kept WHERE document = ?1"),
        ]
        let byKey = [
            try connection.prepare("DELETE FROM reservation WHERE key = ?1"),
            try connection.prepare("DELETE FROM document WHERE key = ?1"),
        ]
        let numbers = try OrderNumbers(connection)
        var fates = try DocumentFates(reader.rows)
        for row in rows {
            switch try fates.follow(row) {
            case .none: break
            case .goesOn(let name):
                try keep.bind(values: name.text, row.sequence).run()
                continue
            // Most rows are sales without a return, which have no other rows to delete.
            case .ends(.sale, key: row.sequence): break
            case .ends(let document, let key):
                if case .reservation(let order) = document {
                    try numbers.remove(order, lastRow: row.sequence)
                }
                for statement in byName { try statement.bind(values: document.name.text).run() }
                for statement in byKey { try statement.bind(values: key).run() }
            }
            try removeRow.bind(values: row.sequence).run()
        }
    }

    /// Deletes the index segments that cover only archived rows, except the newest, from which the next one continues.
    private func removeIndexSegments(through sequence: UInt64) throws(DatabaseError) {
        let last = try connection.integer(
            """
            SELECT coalesce(max(number), 0) FROM trace_segment
            WHERE last <= \(sequence) AND first < (SELECT max(first) FROM trace_segment)
            """
        )
        try connection.execute(
            """
            DELETE FROM trace WHERE key < \((last + 1) << IndexTerm.prefixBits);
            DELETE FROM trace_segment WHERE number <= \(last);
            """
        )
    }
}
