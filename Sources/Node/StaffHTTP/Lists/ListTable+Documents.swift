import Ledger
import LedgerAPI
import LedgerQueries
import Shapes

extension ListTable<OrderList.Row> {
    static let orders = Self("orders", of: "ListedOrder", shape, lines: lines(of:), line)

    private typealias Line = (listed: OrderList.Line, total: Money?)

    @Sendable private static func lines(of row: Row) -> [Line] {
        // A row has those of the order's lines that are at the list's locations, in the same order.
        var indices = row.order.lines.indices.makeIterator()
        return row.lines.map { listed in
            while let index = indices.next() {
                if row.order.lines[index] == listed.units {
                    return (listed, row.order.lineTotal(index))
                }
            }
            return (listed, nil)
        }
    }

    private static let states: [Reservation.State] = [
        .requested, .confirmed, .fulfilled, .released, .expired,
    ]

    private static let shape = Shape<Row> {
        Property("reservation", .identifier) { $0.order.id }
        Property("order", .optional(.text)) { $0.order.orderReference?.text }
        Property("state", .word(states.map(\.word))) {
            $0.order.terms?.isExpired == true ? Reservation.State.expired.word : $0.order.state.word
        }
        Property("createdAt", .optional(.time)) { $0.times.created }
        Property("changedAt", .optional(.time)) { $0.times.changed }
        Property("handover", .optional(.word(["PICKUP", "DELIVERY"]))) {
            $0.order.recipient.map { $0.isDelivery ? "DELIVERY" : "PICKUP" }
        }
        recipient("recipientName") { $0.name }
        recipient("recipientContact") { $0.contact }
        recipient("recipientAddress") { $0.address }
        Property("paid", .flag) { $0.order.isPaid }
        Property("payBy", .optional(.time)) { $0.order.terms?.payBy }
        Property("total", .total) { $0.order.currentTotal }
        Property("amountDue", .total) { $0.order.amountDue }
        Property("refunded", .total) { row in
            let amounts = row.order.refunds.compactMap(\.amount)
            return Dictionary(grouping: amounts, by: \.currency).sorted { $0.key < $1.key }.map {
                currency,
                amounts in
                Money(
                    amount: Int64(clamping: amounts.reduce(0) { $0 + Int128($1.amount) }),
                    currency: currency
                )
            }
        }
        Property("amountOwed", .total) { row in
            row.order.balance.filter { $0.owed > 0 }.map {
                Money(amount: $0.owed, currency: $0.currency)
            }
        }
        Reservation.moneyShape.only(["shipping", "discount"]).of { $0.order }
        Reservation.moneyShape.only(["balance"]).of { (row: Row) in row.order }.map(\.onlyInJSON)
        Property("otherLines", .integer) { $0.order.lines.count - $0.lines.count }
            .about("The number of lines that are left out because they are at other locations.")
        Property("version", .integer) { $0.order.version }
        Property("atRisk", .ifAny(.flag)) { $0.order.isAtRisk ? true : Bool?.none }
            .about("Whether the order may not be filled.").onlyInJSON
        Property("routing", .ifAny(.object(OrderRouting.shape, named: "OrderRouting"))) {
            $0.order.routing
        }.onlyInJSON
    }

    private static let line = Shape<Line>(measure: \.listed.item.measure) {
        listedLine.of { $0.listed }
        Property("lineTotal", .price) { $0.total }
    }

    private static let listedLine = Shape<OrderList.Line> {
        Property("sku", .identifier) { $0.units.sku }
        Property("title", .text) { $0.item.title }
        Property("location", .identifier) { $0.units.location }
        Property("requested", .quantity) { $0.units.requested }
        Property("fulfilled", .quantity) { $0.units.fulfilled }
        Property("released", .quantity) { $0.units.released }
        Property("returned", .quantity) { $0.units.returned }
        Property("open", .quantity) { $0.units.open }
        Property("price", .price) { $0.price }
        Property("tolerance", .integer) { $0.item.tolerance }
        Property.measureColumns
        Property("waiting", .ifAny(.quantity)) {
            $0.units.waiting > 0 ? $0.units.waiting : Quantity?.none
        }.about("The units that a store has yet to promise, or that were not found.")
    }

    /// Returns a column of personal data, which a caller may see because a listed order is in its scope.
    private static func recipient(
        _ name: String,
        _ text: @escaping @Sendable (Recipient) -> String
    ) -> Property<Row> {
        Property(name, .optional(.text)) { row in
            row.order.recipient.flatMap { $0.isRedacted || text($0).isEmpty ? nil : text($0) }
        }
    }
}

extension ListTable<TransferList.Row> {
    static let transfers = Self(
        "transfers",
        of: "ListedTransfer",
        shape,
        lines: { zip($0.transfer.lines, $0.items).map { (units: $0, item: $1) } },
        line
    )

    private static let shape = Shape<Row> {
        Transfer.shape.without(["lines", "version"]).of { $0.transfer }
        Property("createdAt", .optional(.time)) { $0.times.created }
        Property("changedAt", .optional(.time)) { $0.times.changed }
        Property("overdue", .flag) { $0.isOverdue }
        Property("version", .integer) { $0.transfer.version }
    }

    private static let line = Shape<(units: TransferLine, item: ItemLabel)>(measure: \.item.measure)
    {
        Property("sku", .identifier) { $0.units.sku }
        Property("title", .text) { $0.item.title }
        TransferLine.shape.without(["sku", "unit", "decimals"]).of { $0.units }
        Property.measureColumns
    }
}
