package import Ledger
package import SQLiteSupport

/// Commits write batches in one transaction together with the position that they reach.
///
/// It is the only writer of the file, and is confined to one thread. A failed transaction leaves nothing behind, so
/// the same batches may be written again.
package final class TransactionWriter {
    let connection: Connection
    private let rows: RowWriter
    private let itemEdits: ItemEdits
    private let identities: IdentityMerger
    private let indexedRequests: IndexedRequests
    private let orderNumbers: OrderNumbers
    private let journalIndex: JournalIndexWriter
    private let cutter: JournalCutter
    private let orders: OrderWriter
    private let oldRows: OldRowWriter
    private let file: DatabaseFile
    /// The number of events besides erasures that may have left recipients in the write-ahead log.
    private var otherErasures: Int
    private let setHeader: Statement
    private let cluster: String
    private let begin: Statement
    private let commit: Statement
    private let rollback: Statement
    package private(set) var header: DatabaseHeader

    /// Work between write batches that changes nothing that the ledger's rules can see.
    package enum MaintenanceTask: Sendable {
        /// Records a sealed volume in the database.
        case record(SealedVolume)
        /// Deletes some of the last volume's rows from the database.
        case cut
        /// Removes the recipients of orders whose rows were dropped.
        case dropRecipients([ReservationID])
        /// Lets the identity index drop the requests up to a row, because their volumes were dropped.
        case forgetRequests(through: UInt64)

        // The steps of the ``OldRowRedaction``.
        case redactOldRows
        case compact
        case finishOldVolume(Volume)
    }

    init(_ connection: Connection, to file: DatabaseFile) throws(DatabaseError) {
        let (reader, limits) = (try DatabaseReader(connection, to: file), file.limits)
        itemEdits = file.itemEdits
        cutter = JournalCutter(reader)
        orders = try OrderWriter(reader.rows)
        oldRows = try OldRowWriter(reader, orders)
        // The last process may have stopped between an erasure and the truncation of the write-ahead log.
        otherErasures = try reader.rows.oldRows() == nil ? 0 : 1
        self.file = file
        self.connection = connection
        rows = try RowWriter(connection)
        identities = try IdentityMerger(reader.rows, pageBytes: limits.pageBytes)
        indexedRequests = try IndexedRequests(connection)
        orderNumbers = try OrderNumbers(connection)
        journalIndex = try JournalIndexWriter(connection, limits)
        setHeader = try connection.prepare(DatabaseHeader.update)
        begin = try connection.prepare("BEGIN IMMEDIATE")
        commit = try connection.prepare("COMMIT")
        rollback = try connection.prepare("ROLLBACK")
        (header, cluster) = try DatabaseHeader.readWithOwner(connection)
        connection.countWalPages()
        // Keep the busy timeout short, because the caller retries and checks between attempts whether it must stop.
        let timeout = min(Int(limits.busyMilliseconds), limits.retryMilliseconds)
        connection.setBusyTimeout(milliseconds: Int32(timeout))
    }

    /// The number of pages in the write-ahead log after the last commit.
    package var walPages: Int { connection.walPages }

    /// A counter that increases whenever erased text may remain in the write-ahead log, which must then be truncated.
    var erasures: Int { orders.erasures + otherErasures }

    /// Commits write batches in one transaction, which becomes durable at the next checkpoint.
    ///
    /// A row or page that several batches changed is written only once.
    /// - Precondition: The batches are in the order in which they were sealed, and directly follow the last one
    ///   written.
    package func write(_ batches: [WriteBatch]) throws(DatabaseError) {
        guard let last = batches.last else { return }
        let rowCount = batches.reduce(0) { $0 + $1.journal.rows.count }
        precondition(
            last.header.ledger.position >= header.ledger.position
                && last.header.ledger.journalSequence
                    == header.ledger.journalSequence + UInt64(rowCount),
            "write batches must be written in order, without gaps"
        )
        let indexMark = journalIndex.mark
        try begin.run()
        do throws(DatabaseError) {
            try writeRows(batches)
            try write(last.header)
            try connection.bufferingFrames(commit.run)
        } catch {
            // After some errors SQLite has rolled back already.
            if connection.isInTransaction { try? rollback.run() }
            journalIndex.mark = indexMark
            throw error
        }
        header = last.header
    }

    /// Runs a maintenance task in its own transaction.
    package func perform(_ task: MaintenanceTask) throws(DatabaseError) {
        switch task {
        case .compact:
            otherErasures += 1
            try oldRows.compact(file)
        default: try connection.transaction { () throws(DatabaseError) in try write(task) }
        }
    }

    private func write(_ task: MaintenanceTask) throws(DatabaseError) {
        switch task {
        case .record(let sealed):
            try cutter.record(sealed)
            try oldRows.note(sealed)
        case .cut: try cutter.cut()
        case .dropRecipients(let dropped): try orders.drop(dropped)
        case .forgetRequests(let row):
            try indexedRequests.set(forgottenRows: row, at: header.ledger.position)
        case .redactOldRows: try oldRows.redactNextRows()
        case .finishOldVolume(let volume): try oldRows.finish(volume)
        case .compact: preconditionFailure("a database can't be compacted within a transaction")
        }
    }

    private func writeRows(_ batches: [WriteBatch]) throws(DatabaseError) {
        for batch in batches {
            try rows.write(batch.journal)
            try journalIndex.note(batch)
            try rows.write(batch.items)
            itemEdits.note(batch.items, at: batch.header.ledger.position)
            for row in batch.locations { try rows.write(row) }
            try oldRows.note(batch)
            for change in batch.orders { try orders.write(change) }
            for (number, entries) in batch.orderNumbers.sorted(by: { $0.key < $1.key }) {
                for entry in entries { try orderNumbers.add(entry, numbered: number) }
            }
        }
        try writeLevels(batches)
        for row in Self.newest(batches.map(\.reservations), by: \.key) {
            try rows.write(row)
        }
        for row in Self.newest(batches.map(\.documents), by: \.key) { try rows.write(row) }
        for row in Self.newest(batches.map(\.offers), by: \.key.rawValue) {
            try rows.write(row)
        }
        try rows.write(Self.newest(batches.map(\.storeRecords), by: \.key))
        for row in Self.newest(batches.map(\.holds), by: \.chunk) { try rows.write(row) }
        for batch in batches {
            if !batch.identities.isEmpty {
                try identities.note(batch.identities, row: batch.pendingRow)
            }
            if let slice = batch.merge {
                try identities.merge(slice, forgotten: try indexedRequests.forgottenRows())
            }
        }
        if let last = batches.last {
            try journalIndex.settle(through: last.header.ledger.journalSequence)
        }
    }

    /// Appends the level changes, then updates the `level` table, and then deletes the changes that it now includes.
    private func writeLevels(_ batches: [WriteBatch]) throws(DatabaseError) {
        var later = Set<LevelKey>()
        var retained: [(changes: [WriteBatch.LevelRow], from: UInt64)] = []
        for batch in batches.reversed() {
            let changes = batch.levels.filter { !later.contains($0.key) }
            // The remaining changes take the batch's highest numbers, so that none is deleted too early.
            let from = batch.firstLevelNumber + UInt64(batch.levels.count - changes.count)
            retained.append((changes, from))
            if retained.count < batches.count { later.formUnion(changes.lazy.map(\.key)) }
        }
        for (changes, from) in retained.reversed() { try rows.append(changes, from: from) }
        let own = batches.flatMap { [$0.newLevels, $0.settledLevels] }
        try rows.write(Self.newest(own, by: \.key.rawValue))
        if let last = batches.last { try rows.dropLevels(through: last.settledLevelNumber) }
    }

    /// Returns the newest row for each key, sorted by key so that each database page is visited once.
    private static func newest<Row, Key: Comparable>(
        _ parts: [[Row]],
        by key: (Row) -> Key
    ) -> [Row] {
        // Sort small references instead of the rows themselves, which are large.
        var order: [(key: Key, part: Int32, index: Int32)] = []
        order.reserveCapacity(parts.reduce(0) { $0 + $1.count })
        for (part, rows) in parts.enumerated() {
            for (index, row) in rows.enumerated() {
                order.append((key(row), Int32(part), Int32(index)))
            }
        }
        order.sort { ($0.key, $0.part) < ($1.key, $1.part) }
        var newest: [Row] = []
        newest.reserveCapacity(order.count)
        for (index, entry) in order.enumerated() {
            let isLast = index + 1 == order.count || order[index + 1].key != entry.key
            if isLast { newest.append(parts[Int(entry.part)][Int(entry.index)]) }
        }
        return newest
    }

    private func write(_ header: DatabaseHeader) throws(DatabaseError) {
        header.bind(to: setHeader, cluster: cluster)
        try setHeader.run()
        try indexedRequests.advance(from: self.header.ledger.position, to: header.ledger.position)
    }
}
