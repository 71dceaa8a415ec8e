package import Ledger
package import LedgerDatabase
package import SQLiteSupport

/// Lists the transfers from or to the list's locations that are not archived yet, newest first.
///
/// The database has no index of open transfers. Each reader remembers the closed ones instead, so that it decodes a
/// closed transfer only once while it looks for open ones.
package struct TransferList: ListQuery {
    package enum State: String, CaseIterable, Sendable {
        case open
        /// Open, and unchanged for ``TransferList/overdueAfter``.
        case overdue
        /// With units that one of the list's locations has yet to ship, and not overdue.
        case toShip = "to_ship"
        case closed
        case all
    }

    package struct Row: Equatable, Sendable {
        package var transfer: Transfer
        package var times: DocumentTimes
        package var isOverdue: Bool
        /// The item of each line.
        package var items: [ItemLabel]
    }

    package static let overdueAfter = Milliseconds(3 * 86_400_000)
    /// The maximum number of closed transfers that a reader remembers.
    fileprivate static let rememberedMax = 1 << 20

    package var state: State
    /// The only transfer to list, whatever its state.
    package var id: TransferID?

    package init(_ state: State, id: TransferID? = nil) {
        self.state = state
        self.id = id
    }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let reader = context.reader
        if let id {
            guard case .transfer(let transfer)? = try reader.newestDocument(.transfer(id)),
                context.covers(transfer.from) || context.covers(transfer.to)
            else { return context.page([]) }
            return context.page([try row(transfer, try context.times(of: .transfer(id)), context)])
        }
        // The kind is inlined into the SQL, because SQLite doesn't use the partial index for a bound parameter.
        let statement = try reader.prepare(
            """
            SELECT sequence FROM journal INDEXED BY journal_transfer
            WHERE kind = \(Schema.transferKind) AND sequence <= ?1 ORDER BY sequence DESC
            """
        )
        statement.bind(1, try context.cursor()?[0] ?? context.header.journalSequence)
        if reader.closedTransfers.count >= Self.rememberedMax { reader.closedTransfers = [] }
        var rows: [Row] = []
        while try statement.step() {
            let key = statement.unsigned(0)
            guard !context.isFull(rows) else { return context.page(rows, next: [key]) }
            context.scansLeft -= 1
            if state != .closed, state != .all, reader.closedTransfers.contains(key) { continue }
            guard let (newest, times) = try context.document(createdBy: key),
                case .transfer(let transfer) = newest.document
            else { continue }
            context.decodesLeft -= transfer.lines.count
            if !transfer.isOpen { reader.closedTransfers.insert(key) }
            guard context.covers(transfer.from) || context.covers(transfer.to),
                selects(transfer, times, context)
            else { continue }
            rows.append(try row(transfer, times, context))
        }
        return context.page(rows)
    }

    private func selects(
        _ transfer: Transfer,
        _ times: DocumentTimes,
        _ context: ListContext
    ) -> Bool {
        switch state {
        case .open: transfer.isOpen
        case .overdue: Self.isOverdue(transfer, times, at: context.now)
        case .toShip:
            transfer.isOpen && context.covers(transfer.from)
                && transfer.lines.contains { $0.unshipped > 0 }
                && !Self.isOverdue(transfer, times, at: context.now)
        case .closed: !transfer.isOpen
        case .all: true
        }
    }

    private static func isOverdue(
        _ transfer: Transfer,
        _ times: DocumentTimes,
        at now: LogTime
    ) -> Bool {
        transfer.isOpen && times.changed.map { $0 < now.earlier(by: overdueAfter) } ?? true
    }

    private func row(
        _ transfer: Transfer,
        _ times: DocumentTimes,
        _ context: ListContext
    ) throws -> Row {
        Row(
            transfer: transfer,
            times: times,
            isOverdue: Self.isOverdue(transfer, times, at: context.now),
            items: try transfer.lines.map { try context.label(of: $0.sku) }
        )
    }
}

extension DatabaseReader {
    /// Calls `body` with each transfer that ``TransferList`` lists as open.
    /// - Precondition: A read transaction is open.
    package func forEachOpenTransfer(_ body: (Transfer) -> Void) throws(DatabaseError) {
        let statement = try prepare(
            "SELECT sequence FROM journal INDEXED BY journal_transfer WHERE kind = \(Schema.transferKind)"
        )
        if closedTransfers.count >= TransferList.rememberedMax { closedTransfers = [] }
        for key in try statement.keys() where !closedTransfers.contains(key) {
            guard let created = try journalRow(key),
                case .transfer(let transfer)? = try rows.newest(madeBy: created)?.document
            else { continue }
            if transfer.isOpen { body(transfer) } else { closedTransfers.insert(key) }
        }
    }
}
