import Ledger
package import SQLiteSupport

/// The row of `indexed_requests`, which says for which journal rows the identity index has the request.
///
/// Every transaction copies the header's position into the row. Releases up to 0.3.0 don't, and they drop a request's
/// entry after a day. So a different position shows that the index must be completed; see ``Migration``.
package final class IndexedRequests {
    static let schema = """
        CREATE TABLE IF NOT EXISTS indexed_requests (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            position INTEGER NOT NULL,
            forgotten INTEGER NOT NULL
        ) STRICT;
        """

    private let connection: Connection
    private let read: Statement
    private let move: Statement

    package init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        read = try connection.prepare("SELECT position, forgotten FROM indexed_requests")
        move = try connection.prepare(
            "UPDATE indexed_requests SET position = ?2 WHERE position = ?1"
        )
    }

    /// Whether this release wrote the file last, given the position in the file's header.
    func isCurrent(at position: Position) throws(DatabaseError) -> Bool {
        try row()?.position == position
    }

    /// Returns the last journal row whose request the index may lack, because its volume is dropped or missing.
    package func forgottenRows() throws(DatabaseError) -> UInt64 { try row()?.forgotten ?? 0 }

    func advance(from previous: Position, to position: Position) throws(DatabaseError) {
        try move.bind(values: previous.rawValue, position.rawValue).run()
    }

    func set(forgottenRows: UInt64, at position: Position) throws(DatabaseError) {
        let replace = try connection.prepare(
            "INSERT OR REPLACE INTO indexed_requests VALUES (1, ?1, ?2)"
        )
        try replace.bind(values: position.rawValue, forgottenRows).run()
    }

    private func row() throws(DatabaseError) -> (position: Position, forgotten: UInt64)? {
        try read.first { (Position($0.unsigned(0)), $0.unsigned(1)) }
    }
}
