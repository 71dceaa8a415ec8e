import Ledger
import LedgerDatabase
import SQLiteSupport

/// Finds out which orders may not be filled; call these functions within a read transaction.
extension DatabaseReader {
    /// Returns the order as staff see it: with its recipient's text, and with ``Reservation/isAtRisk`` set.
    func forStaff(_ order: Reservation) throws(DatabaseError) -> Reservation {
        var order = try withRecipient(order)
        order.isAtRisk = try isAtRisk(order)
        return order
    }

    func isAtRisk(_ order: Reservation) throws(DatabaseError) -> Bool {
        var reader = self
        return try order.isAtRisk(&reader) { reader, line throws(DatabaseError) in
            try reader.shortage(of: line)
        } reservation: { reader, id throws(DatabaseError) in
            try reader.readableReservation(id)
        }
    }

    /// Returns the promises that a level's oversold conflict names, and the units that its agent can't give back.
    private func shortage(
        of line: StockLine
    ) throws(DatabaseError) -> ([ReservationID], Quantity)? {
        guard let item = try itemKey(line.sku), let location = try locationKey(line.location)
        else { return nil }
        let key = LevelKey(location: location, item: item)
        guard case .conflict(let conflict)? = try rows.storeRecord(.oversold(key)) else {
            return nil
        }
        var unused: Quantity = 0
        if case .agent(let agent)? = try rows.storeRecord(.agent(location)),
            case .allotment(let allotment)? = try rows.storeRecord(.allotment(key)),
            allotment.epoch == agent.epoch
        {
            unused = allotment.open
        }
        return (conflict.promises, conflict.quantity - unused)
    }
}
