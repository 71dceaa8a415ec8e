package import Ledger
package import SQLiteSupport

/// Collects the changes of recipients and unpaid orders, which need no cache because the rules never read them.
extension SQLiteLedgerState {
    package mutating func adoptStoreLinks() {
        guard lastOldRow == nil else { return }
        lastOldRow = header.journalSequence
        open.lastOldRow = lastOldRow
    }

    package mutating func setRecipient(_ recipient: Recipient, of order: ReservationID) {
        change(order, .create(recipient))
    }

    package mutating func adoptRecipient(_ recipient: Recipient, of order: ReservationID) {
        change(order, .adopt(recipient))
    }

    package mutating func closeRecipient(of order: ReservationID, at time: LogTime?) {
        change(order, .close(time))
    }

    package mutating func eraseRecipient(of order: ReservationID) { change(order, .erase) }

    /// Records what follows from journal row `row`, which contains this state of an order.
    mutating func note(_ order: Reservation, in row: UInt64) {
        if order.recipient?.isRedacted == true {
            open.orders.append(OrderChange(kind: .use, order: order.id, row: row))
        }
        guard order.terms?.payBy != nil || order.routing != nil else { return }
        open.orders.append(
            OrderChange(kind: .due(at: order.dueTime), order: order.id, row: row)
        )
    }

    /// Lists an order that has money to settle under its key, or takes it off that list.
    mutating func noteUnsettled(_ order: Reservation, previous: Reservation?, key: UInt64) {
        guard order.isUnsettled || previous?.isUnsettled == true else { return }
        change(order.id, .unsettled(order.unsettled ?? [], key: key))
    }

    private mutating func change(_ order: ReservationID, _ kind: OrderChange.Kind) {
        open.orders.append(OrderChange(kind: kind, order: order, row: header.journalSequence + 1))
    }
}

/// Finds orders by their numbers, in the write batches that are not committed yet and in SQLite.
extension SQLiteLedgerState {
    package func orders(numbered number: Reference) throws(DatabaseError) -> [ReservationID] {
        var waiting = open.orderNumbers[number] ?? []
        for sealed in sealed { waiting += sealed.batch.orderNumbers[number] ?? [] }
        return try orderNumbers.orders(numbered: number) + waiting.map(\.order)
    }

    mutating func noteOrderNumber(in row: JournalRow) {
        guard let (number, id) = row.numberedOrder else { return }
        let entry = OrderNumbers.Entry(order: id, sequence: row.sequence)
        open.orderNumbers[number, default: []].append(entry)
    }
}
