import Ledger
import SQLiteSupport

/// The table `order_number`, which lists the orders in the database by the number that they were confirmed with.
///
/// The journal index finds them too, but it needs a read for each of its segments, which is too slow for the rules.
final class OrderNumbers {
    /// One order with its number, and the journal row that confirmed or reopened it.
    struct Entry: Sendable {
        var order: ReservationID
        var sequence: UInt64
    }

    static let schema = """
        CREATE TABLE IF NOT EXISTS order_number (
            number TEXT NOT NULL,
            reservation TEXT NOT NULL,
            sequence INTEGER NOT NULL,
            PRIMARY KEY (number, reservation)
        ) STRICT, WITHOUT ROWID;
        """

    private let select: Statement
    private let insert: Statement
    private let delete: Statement

    init(_ connection: Connection) throws(DatabaseError) {
        select = try connection.prepare("SELECT reservation FROM order_number WHERE number = ?1")
        insert = try connection.prepare(
            """
            INSERT INTO order_number VALUES (?1, ?2, ?3)
            ON CONFLICT DO UPDATE SET sequence = max(sequence, ?3)
            """
        )
        delete = try connection.prepare(
            "DELETE FROM order_number WHERE number = ?1 AND reservation = ?2 AND sequence <= ?3"
        )
    }

    func orders(numbered number: Reference) throws(DatabaseError) -> [ReservationID] {
        try select.bind(values: number.text).all { ReservationID(unchecked: $0.text(0)) }
    }

    func add(_ entry: Entry, numbered number: Reference) throws(DatabaseError) {
        try insert.bind(values: number.text, entry.order.text, entry.sequence).run()
    }

    func add(_ row: JournalRow) throws(DatabaseError) {
        guard let (number, id) = row.numberedOrder else { return }
        try add(Entry(order: id, sequence: row.sequence), numbered: number)
    }

    /// Removes an order whose last row leaves the database, unless a later row has reopened it.
    func remove(_ order: Reservation, lastRow: UInt64) throws(DatabaseError) {
        guard let number = order.orderReference else { return }
        try delete.bind(values: number.text, order.id.text, lastRow).run()
    }
}
