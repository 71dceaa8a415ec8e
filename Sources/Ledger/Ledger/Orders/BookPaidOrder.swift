/// Creates a confirmed and paid order for which a marketplace or another shop has already taken the money.
///
/// A lack of stock, an archived item or a closed location never refuses it. Missing units open a conflict.
public struct BookPaidOrder: Equatable, Sendable {
    /// The name of the system that took the order.
    public var source: Reference
    /// The order's number in that system.
    public var number: Reference
    public var lines: [OrderLine]
    /// The payment's identifier in the system that took the money.
    public var payment: Reference
    public var recipient: Recipient?
    /// The totals of the lines that don't cost their unit price times their quantity.
    public var lineTotals: [LineTotal] = []
    /// The charge for shipping.
    public var shipping: Money?
    /// The amount that is taken off the goods of the whole order.
    public var discount: Money?

    public init(
        source: Reference,
        number: Reference,
        lines: [OrderLine],
        payment: Reference,
        recipient: Recipient? = nil,
        lineTotals: [LineTotal] = [],
        shipping: Money? = nil,
        discount: Money? = nil
    ) {
        self.source = source
        self.number = number
        self.lines = lines
        self.payment = payment
        self.recipient = recipient
        self.lineTotals = lineTotals
        self.shipping = shipping
        self.discount = discount
    }

    /// The id of the order's reservation, `source:number`, which is why an order can't be booked twice.
    ///
    /// It is a valid identifier only if the command passes validation.
    public var reservation: ReservationID { ReservationID(unchecked: "\(source):\(number)") }

    var stockLines: [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.quantity) }
    }
}

/// A quantity of one item at one location, with the unit price that the customer paid.
public struct OrderLine: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    public var quantity: Quantity
    public var price: Money

    public init(sku: SKU, location: LocationID, quantity: Quantity, price: Money) {
        self.sku = sku
        self.location = location
        self.quantity = quantity
        self.price = price
    }
}

extension BookPaidOrder: LedgerCommand, PricingCommand {
    static var journalKind: JournalRow.Kind { .bookPaidOrder }
    static var scope: CommandScope { .alone }

    package var command: Command { .bookPaidOrder(self) }
    var reach: Set<CommandReach>? { stockLines.locations }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: number) }

    static func allows(_ move: Movement) -> Bool { Confirm.allows(move) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.lineTotals, default: []), .init(2, \.shipping), .init(3, \.discount),
    ]

    func validate(_ validation: inout Validation) {
        validation.check(amountsOf: self)
        validation.require(!source.text.contains(":"), "source", "must not contain a colon")
        validation.require(
            ReservationID(reservation.text) != nil,
            "number",
            "must have at most 63 bytes together with the source"
        )
        validation.check(some: stockLines)
        var prices: [LineName: Money] = [:]
        for (index, line) in lines.prefix(LedgerLimits.linesMax).enumerated() {
            validation.check(price: line.price, "lines[\(index)].price")
            let earlier = prices.updateValue(
                line.price,
                forKey: LineName(sku: line.sku, location: line.location)
            )
            validation.require(
                earlier ?? line.price == line.price,
                "lines[\(index)].price",
                "must equal the price of the earlier line with the same item and location"
            )
        }
        if let recipient { validation.check(recipient) }
    }
}
