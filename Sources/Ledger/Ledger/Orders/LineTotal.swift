import Bytes

/// The amount that all units of one line of an order cost together, as in "3 for 10.00".
public struct LineTotal: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    public var total: Money

    public init(sku: SKU, location: LocationID, total: Money) {
        self.sku = sku
        self.location = location
        self.total = total
    }
}

extension LineTotal: FieldValue {
    func write(field bytes: inout [UInt8]) {
        sku.write(field: &bytes)
        location.write(field: &bytes)
        total.write(field: &bytes)
    }

    init(field cursor: inout ByteCursor, _ bytes: RawSpan) throws(LedgerCodecError) {
        self.init(
            sku: try cursor.identifier(bytes),
            location: try cursor.identifier(bytes),
            total: try cursor.money(bytes)
        )
    }
}

/// A command that makes an order, and may give amounts that don't follow from its unit prices.
protocol PricingCommand {
    var lineTotals: [LineTotal] { get }
    var shipping: Money? { get }
    var discount: Money? { get }
}

extension PricingCommand {
    var hasAmounts: Bool { !lineTotals.isEmpty || shipping != nil || discount != nil }
}

extension Validation {
    mutating func check(amountsOf command: some PricingCommand) {
        if let shipping = command.shipping { check(price: shipping, "shipping") }
        if let discount = command.discount { check(price: discount, "discount") }
        guard !command.lineTotals.isEmpty, fits(command.lineTotals, "line_totals") else { return }
        var named: Set<LineName> = []
        for (index, line) in command.lineTotals.enumerated() {
            check(price: line.total, "line_totals[\(index)].total")
            require(
                named.insert(LineName(sku: line.sku, location: line.location)).inserted,
                "line_totals[\(index)]",
                "must not repeat the item and location of an earlier total"
            )
        }
    }

    /// Validates an amount that changes hands.
    mutating func check(paid amount: Money, _ field: String) {
        check(price: amount, field)
        require(amount.amount != 0, "\(field).amount", "must be more than 0")
    }
}
