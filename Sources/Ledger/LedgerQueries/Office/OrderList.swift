package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the orders that have a line or are collected at one of the list's locations, with their recipients.
///
/// Requests are orders, and carts are not.
package struct OrderList: ListQuery {
    package enum Selection: Sendable {
        /// The orders with units that are still to be handed over at the list's locations, oldest first.
        case open
        /// The orders that pass a filter, oldest first; only the filters about money include closed ones.
        case only(Filter)
        /// The orders that have ended and are not archived yet, newest first.
        case closed
        /// The order with this reservation id, or else the orders with this number in any spelling, in one page.
        case numbered(Reference)
    }

    package enum Filter: String, CaseIterable, Sendable {
        case atRisk = "at_risk"
        /// Requests, and orders whose move or cancellation waits for a store.
        case waiting
        /// Confirmed pick-ups with goods that must still be sent to the customer's store.
        case toSend = "to_send"
        /// Orders with money due for goods that have left.
        case due
        /// Orders whose customer is to get money back.
        case owed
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
        case .open: return try open(nil, context)
        case .only(.due): return try unsettled("is_due", context)
        case .only(.owed): return try unsettled("is_owed", context)
        case .only(let filter): return try open(filter, context)
        case .closed: return try closed(context)
        case .numbered(let number):
            let orders = try context.reader.orders(spelt: number)
                .sorted { $0.takenAt > $1.takenAt }.prefix(context.request.size)
            return context.page(
                try orders.compactMap {
                    try Row($0, try context.times(of: .reservation($0.id)), context)
                }
            )
        }
    }

    private func open(_ filter: Filter?, _ context: ListContext) throws -> ListPage<Row> {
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
                guard isOrder, let (order, times) = try order(createdBy: key, context),
                    order.isCollected(in: context)
                        || order.lines.contains(where: {
                            $0.outstanding > 0 && context.covers($0.location)
                        }),
                    try filter?.matches(order, context.reader) ?? true,
                    let row = try Row(order, times, context)
                else { continue }
                rows.append(row)
            }
        }
        return context.page(rows)
    }

    private func unsettled(_ column: String, _ context: ListContext) throws -> ListPage<Row> {
        let statement = try context.reader.prepare(
            "SELECT key FROM unsettled_order WHERE key >= ?1 AND \(column) ORDER BY key"
        )
        statement.bind(1, try context.cursor()?[0] ?? 0)
        var rows: [Row] = []
        while try statement.step() {
            let key = statement.unsigned(0)
            guard !context.isFull(rows) else { return context.page(rows, next: [key]) }
            context.scansLeft -= 1
            if let (order, times) = try order(createdBy: key, context),
                let row = try Row(order, times, context)
            {
                rows.append(row)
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
            if statement.integer(1) != 0, let (order, times) = try order(createdBy: key, context),
                let row = try Row(order, times, context)
            {
                rows.append(row)
            }
        }
        return context.page(rows)
    }

    private func order(
        createdBy key: UInt64,
        _ context: ListContext
    ) throws -> (Reservation, DocumentTimes)? {
        guard let (newest, times) = try context.document(createdBy: key),
            case .reservation(let order) = newest.document
        else { return nil }
        context.decodesLeft -= order.lines.count
        // A retired order that was reopened for a return is listed under the row that reopened it.
        guard order.isOrder,
            try !context.reader.rows.volumes.isReopened(order, after: newest.carrier ?? key)
        else { return nil }
        return (order, times)
    }
}

extension OrderList.Row {
    /// Creates an order's row, or returns nil if the order doesn't belong to the list's locations.
    init?(_ order: Reservation, _ times: DocumentTimes, _ context: ListContext) throws {
        let prices = order.terms?.prices ?? []
        var lines: [OrderList.Line] = []
        for (index, line) in order.lines.enumerated() where context.covers(line.location) {
            let price = index < prices.count ? prices[index] : nil
            lines.append(.init(units: line, item: try context.label(of: line.sku), price: price))
        }
        guard !lines.isEmpty || order.isCollected(in: context) else { return nil }
        self.init(order: try context.reader.forStaff(order), times: times, lines: lines)
    }
}

extension OrderList.Filter {
    fileprivate func matches(_ order: Reservation, _ reader: DatabaseReader) throws -> Bool {
        switch self {
        case .atRisk: return try reader.isAtRisk(order)
        case .waiting: return order.wait != nil
        case .due, .owed: preconditionFailure("these filters have a table of their own")
        case .toSend:
            guard order.state == .confirmed, let store = order.routing?.pickUp else { return false }
            return order.lines.contains { $0.open > 0 && $0.location != store }
        }
    }
}

extension Reservation {
    /// Whether the customer will come to one of the list's locations for goods that are still elsewhere.
    fileprivate func isCollected(in context: ListContext) -> Bool {
        routing?.pickUp.map(context.covers) ?? false
    }
}
