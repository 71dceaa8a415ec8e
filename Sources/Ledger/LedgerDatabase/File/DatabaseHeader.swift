package import Ledger
import SQLiteSupport

/// The log position that the database's rows reflect, with the ledger's counters and the membership at that position.
///
/// The header is written in the same transaction as the rows, and a starting node replays the log after
/// `ledger.position` (rule 20). The row has a checksum of its own, because a flipped bit in the position must be
/// detected even in a file without page checksums.
package struct DatabaseHeader: Equatable, Sendable {
    /// The ledger's position, time and counters.
    package var ledger: LedgerHeader
    /// The Raft term of the log entry at `ledger.position`.
    package var term: UInt64
    /// The encoded cluster membership at `ledger.position`, which is opaque to the database.
    package var membership: [UInt8]

    package init(
        ledger: LedgerHeader = LedgerHeader(),
        term: UInt64 = 0,
        membership: [UInt8] = []
    ) {
        self.ledger = ledger
        self.term = term
        self.membership = membership
    }
}

extension DatabaseHeader {
    static let insertion = "INSERT INTO meta VALUES (1, ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)"
    static let update = """
        UPDATE meta SET cluster = ?1, position = ?2, term = ?3, log_time = ?4,
            journal_sequence = ?5, last_item = ?6, last_location = ?7, membership = ?8,
            checksum = ?9
        """
    private static let selection = """
        SELECT cluster, position, term, log_time, journal_sequence, last_item, last_location,
            membership, checksum FROM meta WHERE id = 1
        """

    /// Reads the header and the cluster's name within the connection's current transaction.
    static func readWithOwner(
        _ connection: Connection
    ) throws(DatabaseError) -> (header: DatabaseHeader, cluster: String) {
        let row = try connection.prepare(selection)
        guard try row.step() else { throw DatabaseError(.corrupt, "the database has no header") }
        var ledger = LedgerHeader()
        ledger.position = Position(row.unsigned(1))
        ledger.logTime = LogTime(microseconds: row.unsigned(3))
        ledger.journalSequence = row.unsigned(4)
        ledger.lastItemKey = UInt32(truncatingIfNeeded: row.integer(5))
        ledger.lastLocationKey = UInt32(truncatingIfNeeded: row.integer(6))
        let header = DatabaseHeader(ledger: ledger, term: row.unsigned(2), membership: row.bytes(7))
        let cluster = row.text(0)
        guard row.integer(8) == Int64(header.checksum(cluster)) else {
            throw DatabaseError(.corrupt, "the database's header fails its checksum")
        }
        return (header, cluster)
    }

    /// Reads the header within the connection's current transaction.
    static func read(_ connection: Connection) throws(DatabaseError) -> DatabaseHeader {
        try readWithOwner(connection).header
    }

    /// Binds the header's fields to the parameters of ``insertion`` or ``update``.
    func bind(to statement: Statement, cluster: String) {
        statement.bind(1, cluster)
        statement.bind(2, ledger.position.rawValue)
        statement.bind(3, term)
        statement.bind(4, ledger.logTime.microseconds)
        statement.bind(5, ledger.journalSequence)
        statement.bind(6, ledger.lastItemKey)
        statement.bind(7, ledger.lastLocationKey)
        statement.bind(8, membership)
        statement.bind(9, checksum(cluster))
    }

    /// Computes the CRC-32C of the header's fields, with numbers in little-endian order.
    private func checksum(_ cluster: String) -> UInt32 {
        var bytes: [UInt8] = []
        let numbers = [
            ledger.position.rawValue, term, ledger.logTime.microseconds, ledger.journalSequence,
            UInt64(ledger.lastItemKey), UInt64(ledger.lastLocationKey),
            UInt64(cluster.utf8.count), UInt64(membership.count),
        ]
        for number in numbers { bytes.append(littleEndian: number) }
        return CRC.of(bytes + cluster.utf8 + membership)
    }
}
