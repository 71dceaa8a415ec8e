import Ledger
import SQLiteSupport

/// The names, contacts and addresses of the mirrored orders, stored so that erasing one leaves no copy in the file.
///
/// When SQLite rebalances a B-tree, it leaves copies of the moved rows in the pages' unused space, even with
/// `secure_delete`. So the rows of this table never move: they are only appended, and are erased by overwriting them
/// with zeros of the same length. Once most rows are zeros, the table is emptied, which zeroes its pages, and refilled.
final class RecipientTable {
    static let schema = """
        CREATE TABLE IF NOT EXISTS recipient (
            slot INTEGER PRIMARY KEY,
            reservation TEXT NOT NULL,
            text BLOB NOT NULL
        ) STRICT;
        CREATE INDEX IF NOT EXISTS recipient_reservation ON recipient (reservation);
        """
    private static let isLive = "text != zeroblob(length(text))"

    private let connection: Connection
    /// Whether the write-ahead log may still have erased text.
    private var needsCheckpoint = false
    /// The number of erased rows, which a failed commit may leave inexact.
    private var erasedRows = 0

    init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        try connection.execute("PRAGMA secure_delete = ON")
    }

    func recipient(of order: String) throws(DatabaseError) -> Recipient? {
        let statement = try connection.prepare(
            "SELECT text FROM recipient WHERE reservation = ? AND \(Self.isLive)"
        )
        statement.bind(1, order)
        guard try statement.step() else { return nil }
        let parts = statement.bytes(0).split(
            separator: Self.separator,
            omittingEmptySubsequences: false
        )
        .map { String(decoding: $0, as: UTF8.self) }
        guard parts.count == 3 else { throw DatabaseError(.corrupt, "an invalid recipient") }
        return Recipient(name: parts[0], contact: parts[1], address: parts[2])
    }

    /// A byte that UTF-8 never uses.
    private static let separator: UInt8 = 0xFF

    /// Stores an order's recipient, or erases it if `recipient` is nil or redacted.
    func set(_ recipient: Recipient?, of order: String) throws(DatabaseError) {
        let new = recipient?.isRedacted == false ? recipient : nil
        let old = try self.recipient(of: order)
        guard new != old else { return }
        if old != nil { try erase(where: "reservation = ?", order) }
        guard let new else { return }
        let parts = [new.name, new.contact, new.address].map { Array($0.utf8) }
        try append(Array(parts.joined(separator: [Self.separator])), of: order)
    }

    /// Erases the recipients whose orders are in no record of the given kinds, among all orders or only for one.
    func eraseUnused(byKinds kinds: [UInt8], only order: String?) throws(DatabaseError) {
        let list = kinds.map(String.init).joined(separator: ", ")
        try erase(
            where: """
                reservation \(order == nil ? "!=" : "=") ? AND NOT EXISTS
                (SELECT 1 FROM record WHERE kind IN (\(list)) AND name = reservation)
                """,
            order ?? ""
        )
    }

    private func erase(where condition: String, _ name: String) throws(DatabaseError) {
        let statement = try connection.prepare(
            "UPDATE recipient SET text = zeroblob(length(text)) WHERE \(condition) AND \(Self.isLive)"
        )
        statement.bind(1, name)
        try statement.run()
        let count = Int(try connection.integer("SELECT changes()"))
        guard count > 0 else { return }
        needsCheckpoint = true
        erasedRows += count
    }

    private func append(_ text: [UInt8], of order: String) throws(DatabaseError) {
        let statement = try connection.prepare(
            "INSERT INTO recipient (reservation, text) VALUES (?, ?)"
        )
        statement.bind(1, order)
        statement.bind(2, text)
        try statement.run()
    }

    /// Drops the erased rows if they are about half of the table, so that the cost for each erasure is constant.
    func compactIfWorthwhile() throws(DatabaseError) {
        guard erasedRows > 0,
            try connection.integer("SELECT max(slot) FROM recipient") <= 2 * erasedRows
        else { return }
        try rewrite()
    }

    /// Counts the erased rows that earlier runs left.
    func countErased() throws(DatabaseError) {
        erasedRows = Int(
            try connection.integer("SELECT count(*) FROM recipient WHERE NOT \(Self.isLive)")
        )
    }

    private func rewrite() throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT reservation, text FROM recipient WHERE \(Self.isLive) ORDER BY slot"
        )
        var rows: [(order: String, text: [UInt8])] = []
        while try statement.step() { rows.append((statement.text(0), statement.bytes(1))) }
        statement.reset()
        try connection.execute("DELETE FROM recipient")
        for row in rows { try append(row.text, of: row.order) }
        erasedRows = 0
    }

    /// Empties the write-ahead log after a commit that erased text; if that fails, the next commit tries again.
    func clearLog() {
        guard needsCheckpoint else { return }
        needsCheckpoint = (try? connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")) == nil
    }
}
