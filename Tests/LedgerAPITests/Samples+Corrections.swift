import Ledger

/// The commands and refusals of orders' money, corrections and renamed items.
extension Samples {
    private static let tenEuros = Money(amount: 1_000, currency: "EUR")

    static let correctionCommands: [Command] = [
        RefundOrder(
            reservation: reservation,
            refundID: Reference(unchecked: "re_1"),
            amount: tenEuros,
            reason: .cart
        ).command,
        WaiveBalance(reservation: reservation, reason: .cart).command,
        TakeBackPayment(reservation: reservation, entry: .payment(document), reason: .cart).command,
        TakeBackPayment(reservation: reservation, entry: .refund(document)).command,
        TakeBackPayment(reservation: reservation, entry: .waiver).command,
        ReverseDelivery(order: purchaseID, location: store).command,
        ReverseDelivery(
            entry: 7,
            location: store,
            lines: [DeliveryLine(sku: sku, ok: 2, rejected: 1)],
            isReturn: true,
            document: Reference(unchecked: "NF-1")
        ).command,
        CorrectCost(
            entry: 7,
            location: store,
            lines: [PurchaseLine(sku: sku, quantity: 3, cost: 0)],
            currency: "EUR"
        ).command,
        TakeBackInvoice(key: invoiceKey).command,
        UpdatePurchaseOrder(order: purchaseID, action: .reopen).command,
        MarkPaid(reservation: reservation, payment: Reference(unchecked: "pi_2"), amount: tenEuros)
            .command,
        Confirm(
            reservation: reservation,
            lineTotals: [LineTotal(sku: sku, location: store, total: tenEuros)],
            shipping: Money(amount: 490, currency: "EUR"),
            discount: Money(amount: 200, currency: "EUR")
        ).command,
    ]

    /// The commands that can only be sent as unary calls.
    static let itemCommands: [Command] = [
        RenameItem(sku: sku, newSKU: SKU(unchecked: "new"), expectedVersion: 0).command,
        ChangeUnit(sku: sku, measure: Measure(unit: "kg", decimals: 3), expectedVersion: 2).command,
    ]
}
