import Ledger

/// Sample requests for the routes that undo mistakes and record an order's money.
extension WriteSample {
    private static func euros(_ amount: Int64) -> Money { Money(amount: amount, currency: "EUR") }

    private static let totals = [LineTotal(sku: "tea", location: "s1", total: euros(1_000))]

    /// The members that give an order ``totals``, shipping of 4.90 and a discount of 0.90.
    static let amounts = """
        "lineTotals":[{"sku":"tea","location":"s1","total":{"amount":1000,"currency":"EUR"}}],\
        "shipping":{"amount":490,"currency":"EUR"},"discount":{"amount":90,"currency":"EUR"}
        """

    static func correctionsOfShops(_ reservation: Reservation) -> [WriteSample] {
        var order = reservation
        order.terms = OrderTerms(prices: order.lines.map { _ in euros(400) }, total: [euros(1_400)])
        order.terms?.shipping = euros(490)
        order.terms?.discount = euros(90)
        order.payments = [
            OrderPayment(reference: "pi_1", time: LogTime(microseconds: 1), amount: euros(500))
        ]
        order.adjustments = [OrderAdjustment(kind: .goodwill, amount: euros(-50), version: 2)]
        order.adjustments.append(OrderAdjustment(kind: .waived, amount: euros(-1), version: 3))
        order.takenBack = [
            TakenBackEntry(
                kind: .payment,
                reference: "pi_0",
                amounts: [euros(9)],
                originalVersion: 0,
                version: 4
            )
        ]
        let units = [StockLine(sku: "tea", location: "s1", quantity: 3)]
        order.booking = OrderBooking(revision: 2, lines: units, uncovered: units)
        let writes: [(path: String, body: String, command: Command)] = [
            (
                "/v1/reservations/r%2F1/confirm",
                """
                {"order":"A-1","recipient":{"name":"Ana","contact":"a@b.pt"},\
                "expectedPrices":[{"sku":"tea","location":"s1","price":null}],\(amounts)}
                """,
                Confirm(
                    reservation: "r/1",
                    order: "A-1",
                    recipient: Recipient(name: "Ana", contact: "a@b.pt"),
                    expectedPrices: [LinePrice(sku: "tea", location: "s1", price: nil)],
                    lineTotals: totals,
                    shipping: euros(490),
                    discount: euros(90)
                ).command
            ),
            (
                "/v1/orders",
                """
                {"source":"m","number":"1","payment":"p",\(amounts),\
                "lines":[{"sku":"tea","location":"s1","quantity":3,"price":{"amount":400,"currency":"EUR"}}]}
                """,
                BookPaidOrder(
                    source: "m",
                    number: "1",
                    lines: [OrderLine(sku: "tea", location: "s1", quantity: 3, price: euros(400))],
                    payment: "p",
                    lineTotals: totals,
                    shipping: euros(490),
                    discount: euros(90)
                ).command
            ),
            (
                "/v1/reservations/r%2F1/mark-paid",
                #"{"payment":"pi_1","amount":{"amount":500,"currency":"EUR"}}"#,
                MarkPaid(reservation: "r/1", payment: "pi_1", amount: euros(500)).command
            ),
            (
                "/v1/reservations/r%2F1/refund",
                #"{"refundId":"re_1","amount":{"amount":50,"currency":"EUR"},"reason":"late"}"#,
                RefundOrder(reservation: "r/1", refundID: "re_1", amount: euros(50), reason: "late")
                    .command
            ),
            (
                "/v1/reservations/r%2F1/waive", #"{"reason":"small"}"#,
                WaiveBalance(reservation: "r/1", reason: "small").command
            ),
            (
                "/v1/reservations/r%2F1/take-back", #"{"payment":"pi_0","reason":"typo"}"#,
                TakeBackPayment(reservation: "r/1", entry: .payment("pi_0"), reason: "typo").command
            ),
            (
                "/v1/reservations/r%2F1/take-back", #"{"refund":"re_1"}"#,
                TakeBackPayment(reservation: "r/1", entry: .refund("re_1")).command
            ),
            (
                "/v1/reservations/r%2F1/take-back", #"{"waiver":true}"#,
                TakeBackPayment(reservation: "r/1", entry: .waiver).command
            ),
            (
                "/v1/returns",
                #"{"location":"s1","reservation":"r/1","voids":true,"lines":[{"sku":"tea","quantity":1}]}"#,
                ReturnGoods(
                    origin: .reservation("r/1"),
                    lines: [ReturnLine(sku: "tea", soldAt: "s1", quantity: 1, location: "s1")],
                    voids: true
                ).command
            ),
        ]
        return reversals
            + writes.map {
                WriteSample(
                    path: $0.path,
                    body: $0.body,
                    command: $0.command,
                    outcome: .reservation(order)
                )
            }
    }

    private static let reversals = [
        WriteSample(
            path: "/v1/deliveries:reverse",
            body: #"{"order":"PO7","location":"s1"}"#,
            command: ReverseDelivery(order: PurchaseOrderID(number: 7), location: "s1").command,
            outcome: .levels([])
        ),
        WriteSample(
            path: "/v1/deliveries:reverse",
            body:
                #"{"entry":42,"location":"s1","lines":[{"sku":"tea","ok":2,"rejected":1}],"isReturn":true,"document":"d"}"#,
            command: ReverseDelivery(
                entry: 42,
                location: "s1",
                lines: [DeliveryLine(sku: "tea", ok: 2, rejected: 1)],
                isReturn: true,
                document: "d"
            ).command,
            outcome: .levels([])
        ),
    ]

    static let correctionsOfAdmins = [
        WriteSample(
            path: "/v1/orders",
            body: """
                {"source":"m","number":"1","payment":"p","revision":2,"cancelled":true,"paid":{"amount":500,"currency":"EUR"},\
                "refunds":[{"id":"re_1","amount":{"amount":50,"currency":"EUR"}}],\
                "lines":[{"sku":"tea","location":"s1","quantity":3,"price":{"amount":400,"currency":"EUR"}}]}
                """,
            command: BookPaidOrder(
                source: "m",
                number: "1",
                lines: [OrderLine(sku: "tea", location: "s1", quantity: 3, price: euros(400))],
                payment: "p",
                revision: 2,
                paid: euros(500),
                isCancelled: true,
                refunds: [ShopRefund(id: "re_1", amount: euros(50))]
            ).command,
            outcome: .done
        ),
        costCorrection(#""entry":42"#, order: nil, entry: 42),
        costCorrection(#""order":"PO7""#, order: PurchaseOrderID(number: 7), entry: 0),
        WriteSample(
            path: "/v1/invoices:take-back",
            body: #"{"key":"k"}"#,
            command: TakeBackInvoice(key: InvoiceKey(unchecked: "k")).command,
            outcome: .done
        ),
        WriteSample(
            path: "/v1/items:rename",
            body: #"{"sku":"tea","newSku":"green","expectedVersion":3}"#,
            command: RenameItem(sku: "tea", newSKU: "green", expectedVersion: 3).command,
            outcome: .version(4)
        ),
        WriteSample(
            path: "/v1/items:change-unit",
            body: #"{"sku":"tea","unit":"KG","expectedVersion":3}"#,
            command: ChangeUnit(
                sku: "tea",
                measure: Measure(unit: "kg", decimals: 3),
                expectedVersion: 3
            ).command,
            outcome: .version(4)
        ),
        WriteSample(
            path: "/v1/items:change-unit",
            body: #"{"sku":"tea","unit":"","decimals":0}"#,
            command: ChangeUnit(sku: "tea", measure: .piece).command,
            outcome: .version(4)
        ),
    ]

    private static func costCorrection(
        _ source: String,
        order: PurchaseOrderID?,
        entry: UInt64
    ) -> WriteSample {
        WriteSample(
            path: "/v1/deliveries:correct-cost",
            body:
                #"{\#(source),"location":"s1","currency":"EUR","lines":[{"sku":"tea","quantity":100,"cost":149}]}"#,
            command: CorrectCost(
                order: order,
                entry: entry,
                location: "s1",
                lines: [PurchaseLine(sku: "tea", quantity: 100, cost: 149)],
                currency: "EUR"
            ).command,
            outcome: .levels([])
        )
    }
}
