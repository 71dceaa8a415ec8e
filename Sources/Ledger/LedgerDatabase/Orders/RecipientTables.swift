import Bytes
package import Ledger
import SQLiteSupport

/// What the database knows about the recipient of an order.
package enum RecipientStatus: Equatable, Sendable {
    /// The order has no recipient, or its rows were dropped.
    case unknown
    case erased
    case stored(Recipient)
}

/// The tables that hold the text of recipients, which is outside the journal and the digest so that it can be erased.
///
/// ```
/// recipient        for each order, the slot with its text, or a tombstone
/// recipient_text   the slots; an erasure overwrites one with zeros
/// recipient_free   the slots that hold only zeros, by size
/// ```
/// When SQLite moves a row to another page, it may leave a copy in the unused part of the old page, even with
/// `secure_delete`. It moves rows only to make room or to merge pages. So a slot is appended once, and is never
/// deleted or resized: it is only overwritten in place, and reused.
final class RecipientTables {
    static let schema = """
        CREATE TABLE IF NOT EXISTS recipient (
            reservation TEXT PRIMARY KEY,
            slot INTEGER,
            is_erased INTEGER NOT NULL,
            closed_at INTEGER,
            last_row INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS recipient_closed ON recipient (closed_at)
            WHERE closed_at IS NOT NULL AND slot IS NOT NULL;
        CREATE INDEX IF NOT EXISTS recipient_last_row ON recipient (last_row)
            WHERE closed_at IS NOT NULL;
        CREATE TABLE IF NOT EXISTS recipient_text (
            slot INTEGER PRIMARY KEY,
            body BLOB NOT NULL
        ) STRICT;
        CREATE TABLE IF NOT EXISTS recipient_free (
            bytes INTEGER NOT NULL,
            slot INTEGER NOT NULL,
            PRIMARY KEY (bytes, slot)
        ) STRICT, WITHOUT ROWID;
        """

    /// A row of the `recipient` table.
    struct Entry {
        var slot: Int64?
        var isErased = false
        /// The time at which the order was fulfilled or cancelled.
        var closedAt: LogTime?
        /// The newest journal row that is known to contain the order.
        var lastRow: UInt64 = 0
    }

    private let connection: Connection
    private let entryByOrder: Statement
    private let textBySlot: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        entryByOrder = try connection.prepare(
            "SELECT slot, is_erased, closed_at, last_row FROM recipient WHERE reservation = ?1"
        )
        textBySlot = try connection.prepare("SELECT body FROM recipient_text WHERE slot = ?1")
    }

    func entry(of order: ReservationID) throws(DatabaseError) -> Entry? {
        try entryByOrder.bind(values: order.text).first { row in
            Entry(
                slot: row.isNull(0) ? nil : row.integer(0),
                isErased: row.integer(1) != 0,
                closedAt: row.isNull(2) ? nil : LogTime(microseconds: row.unsigned(2)),
                lastRow: row.unsigned(3)
            )
        }
    }

    func bytes(in slot: Int64) throws(DatabaseError) -> [UInt8] {
        guard let bytes = try textBySlot.bind(values: slot).first({ $0.bytes(0) }) else {
            throw DatabaseError(.corrupt, "slot \(slot) of the recipients is missing")
        }
        return bytes
    }

    func status(of order: ReservationID) throws(DatabaseError) -> RecipientStatus {
        // Between two transactions, the slot could be erased and given to another order.
        try connection.snapshot { () throws(DatabaseError) in
            guard let entry = try entry(of: order) else { return .unknown }
            guard let slot = entry.slot else { return entry.isErased ? .erased : .unknown }
            return .stored(try Recipient(slot: try bytes(in: slot)))
        }
    }

    /// Calls `body` with every recipient that is not erased.
    func visitAll(_ body: (ReservationID, Recipient) -> Void) throws(DatabaseError) {
        let rows = try connection.prepare(
            "SELECT reservation, body FROM recipient JOIN recipient_text USING (slot)"
        )
        while try rows.step() {
            body(ReservationID(unchecked: rows.text(0)), try Recipient(slot: rows.bytes(1)))
        }
    }
}

extension Recipient {
    /// The unit of a slot's size; rounding lets recipients reuse each other's slots, and hides a name's length.
    private static let slotUnitBytes = 64

    /// The contents of the recipient's slot: three texts with 4-byte length prefixes, padded with zeros.
    var slot: [UInt8] {
        var bytes: [UInt8] = []
        for text in [name, contact, address] { bytes.append(record: Array(text.utf8)) }
        let units = (bytes.count + Self.slotUnitBytes - 1) / Self.slotUnitBytes
        return bytes + repeatElement(0, count: units * Self.slotUnitBytes - bytes.count)
    }

    convenience init(slot: [UInt8]) throws(DatabaseError) {
        var reader = ByteReader(slot)
        func text() throws(DatabaseError) -> String {
            guard let count: UInt32 = reader.integer(), let bytes = reader.take(Int(count)) else {
                throw DatabaseError(.corrupt, "a recipient of \(slot.count) bytes is damaged")
            }
            return String(decoding: bytes, as: UTF8.self)
        }
        self.init(name: try text(), contact: try text(), address: try text())
    }
}
