import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the orders of ``OrderList`` that have a number in any spelling, or a recipient's name or contact.
///
/// Orders with that number come first, then open orders, and then closed ones, each by their latest change. Every page
/// reads all recipients, because an index would be one more copy of personal data to erase.
package struct OrderSearch: ListQuery, CustomStringConvertible {
    /// The place of an order in the list, where a greater one comes first.
    private typealias Rank = (isOpen: UInt64, lastRow: UInt64)

    private let text: String

    /// Leaves out the text, so that no page token, which ends up in URLs and logs, contains its hash.
    package var description: String { "OrderSearch" }

    package init(_ text: String) { self.text = text }

    package func page(in context: ListContext) throws -> ListPage<OrderList.Row> {
        guard !text.allSatisfy(\.isWhitespace), text.utf8.count <= LedgerLimits.titleBytesMax else {
            throw LedgerQueryError.malformed(
                field: "text",
                reason:
                    "must be an order's number, a name or a contact of at most \(LedgerLimits.titleBytesMax) bytes"
            )
        }
        let reader = context.reader
        let matching = try reader.orders(whoseRecipient: RecipientPattern(text).matches)
        let numbered = try numbered(reader, needsAllVolumes: matching.isEmpty)
        var rows: [OrderList.Row] = []
        func add(_ order: Reservation) throws {
            context.decodesLeft -= 1 + order.lines.count
            let times = try context.times(of: .reservation(order.id))
            if let row = try OrderList.Row(order, times, context) { rows.append(row) }
        }
        let cursor = try context.cursor(count: 2)
        if cursor == nil { try numbered.prefix(context.request.size).forEach(add) }
        let first: Rank = cursor.map { ($0[0], $0[1]) } ?? (.max, .max)
        var previous: UInt64?
        for (id, rank) in try ranked(matching, reader)
        where rank <= first && !numbered.contains(where: { $0.id == id }) {
            // A cursor can't point between the orders of one journal row.
            if context.isFull(rows), rank.lastRow != previous {
                return context.page(rows, next: [rank.isOpen, rank.lastRow])
            }
            previous = rank.lastRow
            if let order = try reader.readableReservation(id) { try add(order) }
        }
        return context.page(rows)
    }

    /// Returns the orders with the text as their number.
    private func numbered(_ reader: DatabaseReader, needsAllVolumes: Bool) throws -> [Reservation] {
        guard let number = Reference(OrderNumber.trimmed(text)) else { return [] }
        do {
            return try reader.orders(spelt: number).sorted { $0.takenAt > $1.takenAt }
        } catch let error as DatabaseError where error.code == .volumeMissing && !needsAllVolumes {
            return []
        }
    }

    private func ranked(
        _ ids: [ReservationID],
        _ reader: DatabaseReader
    ) throws -> [(id: ReservationID, rank: Rank)] {
        let statement = try reader.prepare(
            "SELECT closed_at IS NULL, last_row FROM recipient WHERE reservation = ?1"
        )
        var ranked: [(id: ReservationID, rank: Rank)] = []
        for id in ids {
            defer { statement.reset() }
            guard try statement.bind(values: id.text).step() else { continue }
            ranked.append((id, (statement.unsigned(0), statement.unsigned(1))))
        }
        return ranked.sorted { $0.rank > $1.rank }
    }
}
