package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the orders that have a line at one of the list's locations, with their recipients; carts are not orders.
package struct OrderList: ListQuery {
    package enum Selection: Sendable {
        /// The orders with units that are still to be handed over at the list's locations, oldest first.
        case open
        /// The orders that have ended and are not archived yet, newest first.
        case closed
        /// The order with this reservation id, or else the orders with this number, in one page.
        case numbered(Reference)
    }

    package struct Row: Equatable, Sendable {
        /// The whole order, whose own `lines` may include other locations.
        package var order: Reservation
        package var times: DocumentTimes
        /// The order's lines at the list's locations.
        package var lines: [Line]
    }

    package struct Line: Equatable, Sendable {
        package var units: ReservationLine
        package var item: ItemLabel
        /// The agreed unit price.
        package var price: Money?
    }

    package var selection: Selection

    package init(_ selection: Selection) { self.selection = selection }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        switch selection {
        case .open: return try open(context)
        case .closed: return try closed(context)
        case .numbered(let number):
            let orders = try context.reader.orders(named: number)
                .sorted { $0.takenAt > $1.takenAt }.prefix(context.request.size)
            return context.page(
                try orders.compactMap {
                    try row($0, try context.times(of: .reservation($0.id)), context)
                }
            )
        }
    }

    private func open(_ context: ListContext) throws -> ListPage<Row> {
        let first = try context.cursor()?[0] ?? 0
        let statement = try context.reader.prepare(
            "SELECT chunk, entries FROM hold WHERE chunk >= ?1 ORDER BY chunk"
        )
        statement.bind(1, HoldChunk.chunk(of: first))
        var rows: [Row] = []
        while try statement.step() {
            for hold in try HoldChunk.unpack(chunk: statement.unsigned(0), statement.bytes(1)) {
                let key = hold.key
                guard key >= first else { continue }
                // Only a cart's hold expires.
                let isOrder = hold.expireTime == HoldChunk.never
                if isOrder ? context.isFull(rows) : context.scansLeft <= 0 {
                    return context.page(rows, next: [key])
                }
                context.scansLeft -= 1
                guard isOrder, let row = try row(createdBy: key, context) else { continue }
                if row.lines.contains(where: { $0.units.outstanding > 0 }) { rows.append(row) }
            }
        }
        return context.page(rows)
    }

    private func closed(_ context: ListContext) throws -> ListPage<Row> {
        // A reservation has a row here once it has changed. A hold that another hold replaced has no carrier.
        let statement = try context.reader.prepare(
            """
            SELECT key, carrier IS NOT NULL
                AND state IN (\(Reservation.State.fulfilled.rawValue), \(Reservation.State.released.rawValue))
            FROM reservation WHERE key <= ?1 ORDER BY key DESC
            """
        )
        statement.bind(1, try context.cursor()?[0] ?? context.header.journalSequence)
        var rows: [Row] = []
        while try statement.step() {
            let key = statement.unsigned(0)
            guard !context.isFull(rows) else { return context.page(rows, next: [key]) }
            context.scansLeft -= 1
            if statement.integer(1) != 0, let row = try row(createdBy: key, context) {
                rows.append(row)
            }
        }
        return context.page(rows)
    }

    private func row(createdBy key: UInt64, _ context: ListContext) throws -> Row? {
        guard let (newest, times) = try context.document(createdBy: key),
            case .reservation(let order) = newest.document
        else { return nil }
        context.decodesLeft -= order.lines.count
        // A retired order that was reopened for a return is listed under the row that reopened it.
        guard order.isOrder,
            try !context.reader.rows.volumes.isReopened(order, after: newest.carrier ?? key)
        else { return nil }
        return try row(order, times, context)
    }

    private func row(
        _ order: Reservation,
        _ times: DocumentTimes,
        _ context: ListContext
    ) throws -> Row? {
        let prices = order.terms?.prices ?? []
        var lines: [Line] = []
        for (index, line) in order.lines.enumerated() where context.covers(line.location) {
            let price = index < prices.count ? prices[index] : nil
            lines.append(Line(units: line, item: try context.label(of: line.sku), price: price))
        }
        guard !lines.isEmpty else { return nil }
        return Row(order: try context.reader.withRecipient(order), times: times, lines: lines)
    }
}
