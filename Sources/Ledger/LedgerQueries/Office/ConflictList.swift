package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the open conflicts by location, and then by kind.
package struct ConflictList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var key: StoreRecordKey
        package var conflict: Conflict
        package var locationName: String
        /// The item's display name, or nil if the conflict has no item or names an unknown one.
        package var title: String?
        /// The item's current price at the location.
        package var price: Money?
        package var measure = Measure.piece
        /// The open orders among the conflict's promises, newest first.
        package var orders: [NamedOrder] = []
    }

    package struct NamedOrder: Equatable, Sendable {
        package var id: ReservationID
        package var number: Reference?
        package var isAtRisk: Bool
    }

    package init() {}

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let first = try context.cursor(count: 4).map { numbers in
            guard
                let kind = UInt8(exactly: numbers[0]).flatMap(StoreRecordKey.Kind.init(rawValue:)),
                let line = UInt16(exactly: numbers[3])
            else { throw PageToken.foreignToken }
            return StoreRecordKey(kind: kind, place: numbers[1], sequence: numbers[2], line: line)
        }
        var rows: [Row] = []
        for location in context.locations where location >= first?.location ?? location {
            let next = try StoreLister(context.reader).records(
                StoreRecordKey.Kind.conflicts,
                location,
                from: location == first?.location ? first : nil
            ) { (key, record) throws(DatabaseError) in
                guard !context.isFull(rows) else { return false }
                if case .conflict(let conflict) = record {
                    rows.append(try row(key, conflict, context))
                }
                return true
            }
            guard let next else { continue }
            return context.page(
                rows,
                next: [UInt64(next.kind.rawValue), next.place, next.sequence, UInt64(next.line)]
            )
        }
        return context.page(rows)
    }

    private func row(
        _ key: StoreRecordKey,
        _ conflict: Conflict,
        _ context: ListContext
    ) throws(DatabaseError) -> Row {
        var row = Row(
            key: key,
            conflict: conflict,
            locationName: try context.site(key.location).location.name
        )
        guard let sku = conflict.sku, let (itemKey, item) = try context.reader.item(sku) else {
            return row
        }
        for id in conflict.promises {
            context.decodesLeft -= 1
            guard let order = try context.reader.readableReservation(id) else { continue }
            let isHere = order.reservedUnits.contains {
                $0.sku == sku && $0.location == conflict.location
            }
            guard conflict.kind != .oversold || order.isPromised && isHere else { continue }
            let isAtRisk = try context.reader.isAtRisk(order)
            row.orders.append(NamedOrder(id: id, number: order.orderReference, isAtRisk: isAtRisk))
        }
        let offer = try context.reader.offer(LevelKey(location: key.location, item: itemKey))
        (row.title, row.measure) = (item.displayName, item.measure)
        row.price =
            offer?.price
            ?? (item.currency.isEmpty ? nil : Money(amount: item.price, currency: item.currency))
        return row
    }
}
