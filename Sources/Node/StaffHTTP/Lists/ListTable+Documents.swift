import Ledger
import LedgerAPI
import LedgerQueries

extension ListTable<OrderList.Row> {
    static let orders = Self(
        "orders",
        of: "ListedOrder",
        columns,
        lines: { $0.lines },
        lineColumns + measureColumns { $0.item.measure }
    )

    private static let states: [Reservation.State] = [.confirmed, .fulfilled, .released, .expired]

    private static let columns: [ListColumn<Row>] = [
        ListColumn("reservation", .text) { $0.order.id.text },
        ListColumn("order", .optional(.text)) { $0.order.orderReference?.text },
        ListColumn("state", .word(states.map(\.word))) {
            $0.order.terms?.isExpired == true ? Reservation.State.expired.word : $0.order.state.word
        },
        ListColumn("createdAt", .optional(.time)) { $0.times.created },
        ListColumn("changedAt", .optional(.time)) { $0.times.changed },
        ListColumn("handover", .optional(.word(["PICKUP", "DELIVERY"]))) {
            $0.order.recipient.map { $0.isDelivery ? "DELIVERY" : "PICKUP" }
        },
        recipient("recipientName") { $0.name },
        recipient("recipientContact") { $0.contact },
        recipient("recipientAddress") { $0.address },
        ListColumn("paid", .flag) { $0.order.isPaid },
        ListColumn("payBy", .optional(.time)) { $0.order.terms?.payBy },
        ListColumn("total", .total) { $0.order.currentTotal },
        ListColumn("amountDue", .total) { $0.order.amountDue },
        ListColumn("refunded", .total) { row in
            let amounts = row.order.refunds.compactMap(\.amount)
            return Dictionary(grouping: amounts, by: \.currency).sorted { $0.key < $1.key }.map {
                currency,
                amounts in
                Money(
                    amount: Int64(clamping: amounts.reduce(0) { $0 + Int128($1.amount) }),
                    currency: currency
                )
            }
        },
        ListColumn(
            "otherLines",
            .integer,
            "The number of lines that are left out because they are at other locations."
        ) {
            Int64($0.order.lines.count - $0.lines.count)
        },
        ListColumn("version", .integer) { Int64(clamping: $0.order.version) },
    ]

    private static let lineColumns: [ListColumn<OrderList.Line>] = [
        ListColumn("sku", .text) { $0.units.sku.text },
        ListColumn("title", .text) { $0.item.title },
        ListColumn("location", .text) { $0.units.location.text },
        ListColumn("requested", .steps) { ($0.units.requested, $0.item.measure) },
        ListColumn("fulfilled", .steps) { ($0.units.fulfilled, $0.item.measure) },
        ListColumn("released", .steps) { ($0.units.released, $0.item.measure) },
        ListColumn("returned", .steps) { ($0.units.returned, $0.item.measure) },
        ListColumn("open", .steps) { ($0.units.open, $0.item.measure) },
        ListColumn("price", .price) { $0.price },
        ListColumn("tolerance", .integer) { $0.item.tolerance },
    ]

    /// Returns a column of personal data, which a caller may see because a listed order has a line in its scope.
    private static func recipient(
        _ name: String,
        _ text: @escaping @Sendable (Recipient) -> String
    ) -> ListColumn<Row> {
        ListColumn(name, .optional(.text)) { row in
            row.order.recipient.flatMap { $0.isRedacted || text($0).isEmpty ? nil : text($0) }
        }
    }
}

extension ListTable<TransferList.Row> {
    static let transfers = Self(
        "transfers",
        of: "ListedTransfer",
        columns,
        lines: { zip($0.transfer.lines, $0.items).map { (units: $0, item: $1) } },
        lineColumns + measureColumns { $0.item.measure }
    )

    private static let states: [Transfer.State] = [.draft, .inTransit, .closed, .cancelled]

    private static let columns: [ListColumn<Row>] = [
        ListColumn("transfer", .text) { $0.transfer.id.text },
        ListColumn("from", .text) { $0.transfer.from.text },
        ListColumn("to", .text) { $0.transfer.to.text },
        ListColumn("state", .word(states.map(\.word))) { $0.transfer.state.word },
        ListColumn("document", .optional(.text)) { $0.transfer.document?.text },
        ListColumn("createdAt", .optional(.time)) { $0.times.created },
        ListColumn("changedAt", .optional(.time)) { $0.times.changed },
        ListColumn("overdue", .flag) { $0.isOverdue },
        ListColumn("version", .integer) { Int64(clamping: $0.transfer.version) },
    ]

    private static let lineColumns: [ListColumn<(units: TransferLine, item: ItemLabel)>] = [
        ListColumn("sku", .text) { $0.units.sku.text },
        ListColumn("title", .text) { $0.item.title },
        ListColumn("requested", .steps) { ($0.units.requested, $0.item.measure) },
        ListColumn("shipped", .steps) { ($0.units.shipped, $0.item.measure) },
        ListColumn("received", .steps) { ($0.units.received, $0.item.measure) },
        ListColumn("rejected", .steps) { ($0.units.rejected, $0.item.measure) },
        ListColumn("lost", .steps) { ($0.units.lost, $0.item.measure) },
        ListColumn("inTransit", .steps) { ($0.units.inTransit, $0.item.measure) },
    ]
}
