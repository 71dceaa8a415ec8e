import Ledger
import SQLiteSupport

/// A change of the tables about orders, which the rules never read.
struct OrderChange: Sendable {
    enum Kind: Sendable {
        /// A new order has this recipient, which replaces any text or tombstone under a reused id.
        case create(Recipient)
        /// A row of an older release has this recipient, which never replaces a tombstone.
        case adopt(Recipient)
        /// The journal row contains the order, so the recipient is needed until that row is dropped.
        case use
        /// The order closed at this time, or has opened again.
        case close(LogTime?)
        case erase
        /// The order has this ``Reservation/dueTime``.
        case due(at: LogTime?)
        /// The order, which journal row `key` created, has these ``Reservation/unsettled`` amounts.
        case unsettled([Money], key: UInt64)
    }

    var kind: Kind
    var order: ReservationID
    /// The journal row that records the change.
    var row: UInt64
}

/// Writes the ``RecipientTables`` and the tables of unpaid and unsettled orders, within a transaction of the writer.
final class OrderWriter {
    static let schema = """
        \(RecipientTables.schema)
        CREATE TABLE IF NOT EXISTS unpaid_order (
            reservation TEXT PRIMARY KEY,
            pay_by INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS unpaid_order_pay_by ON unpaid_order (pay_by);
        CREATE TABLE IF NOT EXISTS unsettled_order (
            key INTEGER PRIMARY KEY,
            is_due INTEGER NOT NULL,
            is_owed INTEGER NOT NULL
        ) STRICT;
        """

    /// The number of slots that were overwritten with zeros, whose text may remain in the write-ahead log.
    private(set) var erasures = 0

    private let connection: Connection
    private let tables: RecipientTables
    private let entryReplace: Statement
    private let slotAppend: Statement
    private let freeInsert: Statement
    private let freeTake: Statement
    private let unpaidReplace: Statement
    private let unpaidDelete: Statement
    private let unsettledReplace: Statement
    private let unsettledDelete: Statement

    init(_ rows: RowReader) throws(DatabaseError) {
        tables = rows.recipients
        connection = rows.connection
        entryReplace = try connection.prepare("REPLACE INTO recipient VALUES (?1, ?2, ?3, ?4, ?5)")
        slotAppend = try connection.prepare(
            "INSERT INTO recipient_text (body) VALUES (?1) RETURNING slot"
        )
        freeInsert = try connection.prepare("INSERT INTO recipient_free VALUES (?1, ?2)")
        freeTake = try connection.prepare(
            """
            DELETE FROM recipient_free
            WHERE bytes = ?1 AND slot = (SELECT min(slot) FROM recipient_free WHERE bytes = ?1)
            RETURNING slot
            """
        )
        unpaidReplace = try connection.prepare("REPLACE INTO unpaid_order VALUES (?1, ?2)")
        unpaidDelete = try connection.prepare("DELETE FROM unpaid_order WHERE reservation = ?1")
        unsettledReplace = try connection.prepare(
            "REPLACE INTO unsettled_order VALUES (?1, ?2, ?3)"
        )
        unsettledDelete = try connection.prepare("DELETE FROM unsettled_order WHERE key = ?1")
    }

    func write(_ change: OrderChange) throws(DatabaseError) {
        var entry = try tables.entry(of: change.order) ?? RecipientTables.Entry()
        switch change.kind {
        case .create(let recipient): try replace(&entry, with: recipient)
        case .adopt(let recipient):
            guard try adopt(recipient, from: change.row, into: &entry) else { return }
        case .use: break
        case .close(let time): entry.closedAt = time.map { min(entry.closedAt ?? $0, $0) }
        case .erase:
            try clear(entry.slot.take())
            entry.isErased = true
            return try save(entry, of: change.order)
        case .due(let time): return try setDueTime(of: change.order, to: time)
        case .unsettled(let amounts, let key): return try setUnsettled(amounts, key: key)
        }
        entry.lastRow = max(entry.lastRow, change.row)
        try save(entry, of: change.order)
    }

    /// Takes over the recipients in a row of an older release, with the times at which their orders closed.
    func adopt(_ row: JournalRow) throws(DatabaseError) {
        for order in row.ordersWithRecipient {
            var entry = try tables.entry(of: order.id) ?? RecipientTables.Entry()
            if let recipient = order.recipient, !recipient.isRedacted {
                guard try adopt(recipient, from: row.sequence, into: &entry) else { continue }
            }
            if !order.isOpen { entry.closedAt = min(entry.closedAt ?? row.logTime, row.logTime) }
            entry.lastRow = max(entry.lastRow, row.sequence)
            try save(entry, of: order.id)
        }
    }

    /// Removes the recipients and tombstones of orders whose rows the node has dropped.
    func drop(_ orders: [ReservationID]) throws(DatabaseError) {
        let delete = try connection.prepare("DELETE FROM recipient WHERE reservation = ?1")
        for order in orders {
            try clear(try tables.entry(of: order)?.slot)
            try delete.bind(values: order.text).run()
        }
    }

    /// Stores a recipient unless it was erased, and returns false if a newer order has reused the id.
    private func adopt(
        _ recipient: Recipient,
        from row: UInt64,
        into entry: inout RecipientTables.Entry
    ) throws(DatabaseError) -> Bool {
        guard !entry.isErased else { return true }
        guard let slot = entry.slot else {
            entry.slot = try store(recipient)
            return true
        }
        if try tables.bytes(in: slot) == recipient.slot { return true }
        guard row > entry.lastRow else { return false }
        try replace(&entry, with: recipient)
        return true
    }

    private func replace(
        _ entry: inout RecipientTables.Entry,
        with recipient: Recipient
    ) throws(DatabaseError) {
        try clear(entry.slot)
        entry = RecipientTables.Entry(slot: try store(recipient))
    }

    private func store(_ recipient: Recipient) throws(DatabaseError) -> Int64 {
        let bytes = recipient.slot
        if let slot = try freeTake.bind(values: bytes.count).all({ $0.integer(0) }).last {
            try connection.overwrite("body", of: "recipient_text", row: slot, with: bytes)
            return slot
        }
        guard let slot = try slotAppend.bind(values: bytes).all({ $0.integer(0) }).last else {
            preconditionFailure("an insertion returns its row")
        }
        return slot
    }

    private func clear(_ slot: Int64?) throws(DatabaseError) {
        guard let slot else { return }
        let zeros = [UInt8](repeating: 0, count: try tables.bytes(in: slot).count)
        try connection.overwrite("body", of: "recipient_text", row: slot, with: zeros)
        try freeInsert.bind(values: zeros.count, slot).run()
        erasures += 1
    }

    private func save(_ entry: RecipientTables.Entry, of order: ReservationID) throws(DatabaseError)
    {
        let (isErased, closedAt) = (entry.isErased ? 1 : 0, entry.closedAt?.microseconds)
        try entryReplace.bind(values: order.text, entry.slot, isErased, closedAt, entry.lastRow)
            .run()
    }

    private func setUnsettled(_ amounts: [Money], key: UInt64) throws(DatabaseError) {
        guard !amounts.isEmpty else { return try unsettledDelete.bind(values: key).run() }
        let isDue = amounts.contains { $0.amount > 0 } ? 1 : 0
        let isOwed = amounts.contains { $0.amount < 0 } ? 1 : 0
        try unsettledReplace.bind(values: key, isDue, isOwed).run()
    }

    private func setDueTime(of order: ReservationID, to time: LogTime?) throws(DatabaseError) {
        guard let time else { return try unpaidDelete.bind(values: order.text).run() }
        try unpaidReplace.bind(values: order.text, time.microseconds).run()
    }
}
