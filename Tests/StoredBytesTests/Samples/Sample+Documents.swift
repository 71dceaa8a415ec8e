@testable import Ledger

extension Sample {
    static let hold = Reservation(
        id: holdID,
        owner: owner,
        state: .held,
        lines: [
            with(ReservationLine(sku: tea, location: north, requested: 400)) {
                ($0.fulfilled, $0.released) = (41, 42)
            },
            ReservationLine(sku: ham, location: south, requested: 43),
        ],
        expireTime: time(60),
        maxExpireTime: time(600),
        orderReference: nil,
        version: 44
    )
    static let order = with(hold) { ($0.state, $0.orderReference) = (.confirmed, number) }
    static let pricedOrder = with(order) {
        $0.terms = OrderTerms(prices: [price, nil], total: [otherPrice], payBy: time(900))
    }
    static let fullOrder = with(pricedOrder) {
        $0.lines[0].returned = 7
        $0.recipient = recipient.redacted
        $0.terms?.decimals = [0, 3]
        $0.payment = OrderPayment(reference: paymentID, time: time(30))
        $0.tillPayments = [TillPayment(receipt: document, amount: price, listAmount: 45)]
        $0.refunds = refunds
        $0.details.costs = [lot, CostedUnits()]
    }
    static let routing = with(OrderRouting(lastStep: .waiting)) {
        ($0.pickUp, $0.promisedBy, $0.automaticMoves) = (north, time(46), 2)
        ($0.notFoundAt, $0.formerLocations) = ([south], [south, north])
        $0.wait = with(OrderWait(kind: .move, stores: [north], since: Position(47))) {
            ($0.decideBy, $0.lines, $0.destination, $0.backing) = (
                time(48), lines, south, [lines[1]]
            )
            ($0.bringsGoods, $0.reason, $0.ifOverdue, $0.unpaidMinutes) = (true, reason, true, 49)
        }
    }
    static let reservations: Named<Reservation> = [
        ("hold", hold),
        ("order", order),
        ("order with returns", with(order) { $0.lines[0].returned = 7 }),
        ("order with a recipient", with(order) { $0.recipient = recipient }),
        ("order with a redacted delivery", with(order) { $0.recipient = recipient.redacted }),
        (
            "order with a redacted pickup",
            with(order) {
                $0.recipient = Recipient(name: "Ana", contact: "1", address: "").redacted
            }
        ),
        ("order with prices", pricedOrder),
        (
            "order that expired",
            with(order) {
                $0.terms = OrderTerms(prices: [nil, price], total: [], payBy: nil, isExpired: true)
            }
        ),
        (
            "order paid without prices",
            with(order) { $0.payment = OrderPayment(reference: paymentID, time: time(30)) }
        ),
        ("order with decimals, payments, refunds and costs", fullOrder),
        ("order with amounts, payments and adjustments", settledOrder),
        ("order with a booking and an entry taken back", revisedOrder),
        ("hold with waiting units", with(hold) { $0.lines[1].waiting = 40 }),
        (
            "request",
            with(order) {
                ($0.state, $0.routing) = (.requested, OrderRouting(lastStep: .requested))
            }
        ),
        ("order with prices and routing", with(pricedOrder) { $0.routing = routing }),
    ]

    static let sale = Sale(
        id: saleID,
        lines: [SaleLine(sku: tea, location: north, sold: 52, returned: 51)],
        version: 53
    )
    static let paidSale = with(sale) { $0.receipt = SaleReceipt(prices: [price], payment: payment) }
    static let fullSale = with(paidSale) {
        $0.receipt?.totals = [54]
        ($0.refunds, $0.costs) = (refunds, [lot])
    }
    static let sales: Named<Sale> = [
        ("sale", sale),
        (
            "sale with prices",
            with(sale) { $0.receipt = SaleReceipt(prices: [price], payment: nil) }
        ),
        ("sale with a payment", paidSale),
        ("sale with refunds", with(sale) { $0.refunds = refunds }),
        ("sale with costs", with(sale) { $0.costs = [lot] }),
        ("sale with totals, refunds and costs", fullSale),
    ]

    static let transfer = Transfer(
        id: transferID,
        from: north,
        to: south,
        lines: [
            with(TransferLine(sku: tea, requested: 600)) {
                ($0.shipped, $0.received, $0.rejected, $0.lost) = (500, 61, 62, 63)
            }
        ],
        state: .inTransit,
        document: document,
        version: 64
    )
    static let transfers: Named<Transfer> = [
        ("transfer", transfer),
        ("transfer without a document", with(transfer) { $0.document = nil }),
    ]

    static let supplier = with(Supplier(id: supplierID, name: "Leaf & Co", currency: "EUR")) {
        ($0.taxID, $0.contact) = ("11222333000181", "orders@leaf.example")
        ($0.leadDays, $0.tolerance, $0.version) = (71, 72, 73)
    }
    static let draft = PurchaseOrder(
        id: purchaseID,
        supplier: supplierID,
        supplierName: "Leaf & Co",
        location: north,
        currency: "EUR",
        created: time(1)
    )
    static let purchaseOrder = with(draft) {
        ($0.state, $0.tolerance, $0.expected) = (.partlyReceived, 74, date(1))
        ($0.note, $0.invoices, $0.version) = ("back door", [invoiceKey], 75)
        $0.lines = [
            with(PurchaseOrderLine(sku: ham, ordered: 800, cost: 81)) {
                $0.measure = kilos
                ($0.surplus, $0.received, $0.rejected, $0.cancelled) = (82, 83, 84, 85)
                ($0.invoiced, $0.invoicedCost, $0.dueCost) = (86, 87, 88)
            },
            PurchaseOrderLine(sku: tea, ordered: 89),
        ]
    }
    static let invoice = Invoice(
        key: invoiceKey,
        supplier: supplierID,
        order: purchaseID,
        location: north,
        number: "1234",
        issued: date(2),
        total: otherPrice,
        booked: time(2)
    )
}
