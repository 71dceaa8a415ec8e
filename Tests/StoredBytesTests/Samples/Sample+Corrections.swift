@testable import Ledger

/// The samples of orders' money, corrections and renamed items.
extension Sample {
    private static let lineTotals = [LineTotal(sku: tea, location: north, total: price)]
    private static let discount = Money(amount: 401, currency: "EUR")
    private static let taughtItem = with(
        SupplierItem(sku: tea, code: "T", packSize: 402, packCost: 403)
    ) {
        ($0.packCostFraction, $0.fingerprint) = (-404, "print")
    }

    static var correctionCommands: Named<Command> {
        var all = forms(
            RefundOrder(reservation: holdID, refundID: returnID),
            ["an amount and a reason": { ($0.amount, $0.reason) = (price, reason) }]
        )
        all += forms(WaiveBalance(reservation: holdID), ["a reason": { $0.reason = reason }])
        let delivered = [DeliveryLine(sku: tea, ok: 405, rejected: 406)]
        all += forms(
            ReverseDelivery(order: purchaseID, location: north),
            [
                "an entry": {
                    $0 = ReverseDelivery(
                        entry: 407,
                        location: north,
                        lines: delivered,
                        isReturn: true,
                        document: document
                    )
                }
            ]
        )
        let costs = [PurchaseLine(sku: tea, quantity: 408, cost: 409)]
        all += forms(
            CorrectCost(order: purchaseID, location: north, lines: costs, currency: "EUR"),
            ["an entry": { ($0.order, $0.entry) = (nil, 410) }]
        )
        all += forms(TakeBackInvoice(key: invoiceKey))
        all += forms(RenameItem(sku: tea, newSKU: ham), ["a version": { $0.expectedVersion = 411 }])
        all += forms(
            ChangeUnit(sku: tea, measure: kilos),
            ["a version": { $0.expectedVersion = 412 }]
        )
        return all + commandsWithLaterFields + revisionCommands
    }

    private static var commandsWithLaterFields: Named<Command> {
        let line = with(InvoiceLine(sku: tea, quantity: 413, cost: 414)) {
            $0.fingerprint = "print"
        }
        let invoice = BookInvoice(
            key: invoiceKey,
            supplier: supplierID,
            location: north,
            currency: "EUR",
            lines: [line]
        )
        let edit = with(SupplierItemEdit(sku: tea, packCost: 415)) { $0.packCostFraction = 416 }
        let booked = BookPaidOrder(
            source: instance,
            number: number,
            lines: [OrderLine(sku: tea, location: north, quantity: 417, price: price)],
            payment: paymentID,
            lineTotals: lineTotals,
            shipping: otherPrice,
            discount: discount
        )
        let confirm = Confirm(
            reservation: holdID,
            lineTotals: lineTotals,
            shipping: otherPrice,
            discount: discount
        )
        return [
            ("confirm with amounts", confirm.command),
            ("bookPaidOrder with amounts", booked.command),
            (
                "markPaid with an amount",
                MarkPaid(reservation: holdID, payment: paymentID, amount: price).command
            ),
            (
                "bookInvoice with fingerprints and entries",
                with(invoice) { $0.entries = [418] }.command
            ),
            (
                "setSupplier with an exact cost",
                SetSupplier(supplier: supplierID, items: [taughtItem]).command
            ),
            (
                "setSupplier with an exact edit",
                SetSupplier(supplier: supplierID, edits: [edit]).command
            ),
        ]
    }

    static var correctionRecords: Named<StoreRecord> {
        let item = ItemKey(421)
        let effect = InvoiceEffect(
            number: 422,
            lines: [
                InvoiceEffect.Line(
                    item: item,
                    quantity: 423,
                    cost: 424,
                    surplus: 425,
                    cancelled: -426
                )
            ],
            lessons: [
                SupplierLesson(
                    item: item,
                    before: supplierItems,
                    after: [taughtItem],
                    sharedCodes: ["S"],
                    sequence: 427
                )
            ],
            madeOrder: true,
            placedDraft: true
        )
        let costs = OrderCosts(
            invoices: [effect],
            assumptions: [OrderCosts.Assumption(item: item, rate: lot)],
            awaitsInvoice: true,
            isUnordered: true
        )
        let sources = CostSources(
            parts: [
                CostSources.Part(
                    origin: CostOrigin(source: .order(purchaseID), location: LocationKey(3)),
                    share: 0.1,
                    units: 428,
                    lost: 4.5
                )
            ],
            transits: [
                CostSources.Transit(
                    transfer: 429,
                    parts: [
                        CostSources.Part(
                            origin: CostOrigin(source: .entry(430), location: LocationKey(2)),
                            share: 1
                        )
                    ]
                )
            ],
            formerAverage: lot,
            revisions: [CostRevision(average: 27.5, cost: 50, share: 0.5, change: -45)]
        )
        let returned = with(purchaseOrder) { $0.lines[0].returned = 1 }
        let partial = OrderCosts.Assumption(item: item, rate: lot, uncosted: 434)
        let exact = with(purchaseOrder) {
            $0.lines[0].cost = 435
            $0.lines[0].costFraction = -436
        }
        let takenBack = with(invoice) { ($0.takenBack, $0.entries) = (time(41), [431]) }
        return [
            ("costs of an order", .purchasing(.orderCosts(costs))),
            ("purchase order with returned units", .purchasing(.order(returned))),
            ("invoice that was taken back", .purchasing(.invoice(takenBack))),
            ("supplier's item with an exact cost", .purchasing(.supplierItems([taughtItem]))),
            ("sources of a level's cost", .cost(.sources(sources))),
            (
                "delivered units",
                .cost(.delivered(with(DeliveredUnits()) { ($0.units, $0.cost) = (432, lot) }))
            ),
            ("location of the last cost", .cost(.lastCosted(LocationKey(433)))),
            (
                "units that were sold without a cost",
                .cost(.sources(CostSources(soldUncosted: lot)))
            ),
            ("adopted units", .cost(.delivered(DeliveredUnits(order: purchaseID)))),
            ("level with a waiting hold", .levelOrders(LevelOrders(wasAwaited: true))),
            (
                "order with uncosted units",
                .purchasing(.orderCosts(OrderCosts(assumptions: [partial])))
            ),
            ("purchase order with an exact cost", .purchasing(.order(exact))),
        ]
    }

    static let settledOrder = with(pricedOrder) {
        let payment = OrderPayment(reference: paymentID, time: time(42), amount: price)
        $0.terms?.lineTotals = [441, nil]
        $0.terms?.lineQuantities = [442, 0]
        $0.terms?.shipping = otherPrice
        $0.terms?.discount = discount
        ($0.payment, $0.payments) = (payment, [payment])
        $0.adjustments = [
            OrderAdjustment(
                kind: .goodwill,
                amount: Money(amount: -443, currency: "EUR"),
                version: 444
            )
        ]
        $0.unsettled = [Money(amount: -445, currency: "EUR")]
    }

    static let renamedItem = with(item) {
        ($0.aliases, $0.originalSKU) = ([ham], ham)
        $0.unitChanges = [UnitChange(sequence: 451, formerDecimals: 2)]
    }
}
