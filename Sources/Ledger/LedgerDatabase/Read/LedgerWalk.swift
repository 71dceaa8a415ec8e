import Ledger
import SQLiteSupport

/// Iterates over all of the ledger's rows within the current read transaction.
struct LedgerWalk {
    private let connection: Connection
    private let rows: RowReader
    private let overlay: LevelOverlay
    /// The retention horizon; retired documents are skipped even if their rows are still in the database.
    private let horizon: LogTime
    /// Polled for each row of the large tables, to stop the walk early.
    private let isCancelled: () -> Bool

    init(
        _ connection: Connection,
        _ rows: RowReader,
        _ overlay: LevelOverlay,
        isCancelled: @escaping () -> Bool
    ) throws(DatabaseError) {
        horizon = try rows.retention().horizon
        self.connection = connection
        self.rows = rows
        self.overlay = overlay
        self.isCancelled = isCancelled
    }

    /// Decodes every row, which also checks its format, and passes it to the visitor.
    func visit(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        try visit(&visitor) { (visitor, sequence, bytes) throws(DatabaseError) in
            visitor.visit(try bytes.journalRow(sequence))
        }
    }

    /// Computes the ledger's digest; journal rows, which are most of the data, are hashed without being decoded.
    func digest() throws(DatabaseError) -> LedgerDigest {
        var digester = LedgerDigester(redactingRecipients: try rows.oldRows() != nil)
        try visit(&digester) { (digester, _, bytes) throws(DatabaseError) in
            digester.visit(encodedRow: bytes)
        }
        return digester.finalize()
    }

    private func visit<Visitor: LedgerVisitor>(
        _ visitor: inout Visitor,
        journalRow: (inout Visitor, UInt64, RawSpan) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        try visitItems(&visitor)
        try visitLocations(&visitor)
        try visitLevels(&visitor)
        try visitOffers(&visitor)
        try visitMade(by: [.reserve, .bookPaidOrder, .reopen], &visitor)
        try visitSales(&visitor)
        try visitMade(by: [.createTransfer], &visitor)
        try visitStoreRecords(&visitor)
        try visitJournal(&visitor, journalRow)
        visitor.visit(try DatabaseHeader.read(connection).ledger)
    }

    private func visitItems(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT \(ItemColumns.names), key FROM item ORDER BY key"
        )
        while try statement.step() {
            let key = statement.itemKey(6)
            visitor.visit(try rows.item(key, in: statement), key: key)
        }
    }

    private func visitLocations(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT \(LocationColumns.names), key FROM location ORDER BY key"
        )
        while try statement.step() {
            let key = statement.locationKey(7)
            visitor.visit(try LocationColumns.location(statement, rows.locationFields), key: key)
        }
    }

    private func visitLevels(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT \(LevelColumns.names), key FROM level ORDER BY key"
        )
        while try statement.step() {
            try checkCancelled()
            let key = LevelKey(rawValue: statement.unsigned(LevelColumns.count))
            visitor.visit(overlay.newest(key) ?? LevelColumns.level(statement), key: key)
        }
    }

    private func visitOffers(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try connection.prepare("SELECT key, body FROM offer ORDER BY key")
        while try statement.step() {
            try checkCancelled()
            let key = LevelKey(rawValue: statement.unsigned(0))
            visitor.visit(try RowReader.offer(statement, 1), key: key)
        }
    }

    /// Visits the sales that have had a return, which the `document` table lists.
    private func visitSales(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try connection.prepare("SELECT carrier FROM document ORDER BY key")
        while try statement.step() {
            try checkCancelled()
            guard let row = try rows.journalRow(statement.unsigned(0)) else {
                throw DatabaseError(.corrupt, "journal row \(statement.unsigned(0)) is missing")
            }
            if let sale = row.changedSale, row.logTime >= horizon { visitor.visit(sale) }
        }
    }

    /// Visits the current state of each reservation or transfer that a journal row of one of `kinds` created.
    private func visitMade(
        by kinds: [JournalRow.Kind],
        _ visitor: inout some LedgerVisitor
    ) throws(DatabaseError) {
        let numbers = kinds.map { "\($0.rawValue)" }.joined(separator: ", ")
        let statement = try connection.prepare(
            "SELECT sequence, body FROM journal WHERE kind IN (\(numbers)) ORDER BY sequence"
        )
        while try statement.step() {
            try checkCancelled()
            let sequence = statement.unsigned(0)
            let row = try statement.journalRow(sequence, in: 1)
            guard let now = try rows.newest(madeBy: row), !now.isRetired(by: horizon) else {
                continue
            }
            switch now.document {
            case .reservation(let reservation): visitor.visit(reservation)
            case .transfer(let transfer): visitor.visit(transfer)
            case .sale: break
            }
        }
    }

    private func visitStoreRecords(_ visitor: inout some LedgerVisitor) throws(DatabaseError) {
        let statement = try StoreRecordColumns.selectAll(connection)
        while try statement.step() {
            try checkCancelled()
            let key = try StoreRecordColumns.key(statement)
            visitor.visit(try StoreRecordColumns.record(statement, 4, key), key: key)
        }
    }

    private func visitJournal<Visitor: LedgerVisitor>(
        _ visitor: inout Visitor,
        _ show: (inout Visitor, UInt64, RawSpan) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT sequence, body FROM journal WHERE log_time >= ?1 ORDER BY sequence"
        )
        statement.bind(1, horizon.microseconds)
        while try statement.step() {
            try checkCancelled()
            let sequence = statement.unsigned(0)
            try statement.withBytes(1) { bytes throws(DatabaseError) in
                try show(&visitor, sequence, bytes.bytes)
            }
        }
    }

    private func checkCancelled() throws(DatabaseError) {
        guard !isCancelled() else {
            throw DatabaseError(.cancelled, "reading the ledger was cancelled")
        }
    }
}
