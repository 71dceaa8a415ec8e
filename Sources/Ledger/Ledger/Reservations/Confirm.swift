/// Turns a hold into a confirmed reservation, at the current prices.
public struct Confirm: Equatable, Sendable {
    public var reservation: ReservationID
    /// The reference of the order that the stock is reserved for.
    public var order: Reference?
    /// The order's recipient; if this is set and `order` is nil, the ledger generates an order number.
    public var recipient: Recipient?
    /// The prices that the customer saw; if one differs from the current price, the hold is not confirmed.
    public var expectedPrices: [LinePrice]
    /// The totals of the lines that don't cost their unit price times their quantity.
    public var lineTotals: [LineTotal] = []
    /// The charge for shipping.
    public var shipping: Money?
    /// The amount that is taken off the goods of the whole order.
    public var discount: Money?

    public init(
        reservation: ReservationID,
        order: Reference? = nil,
        recipient: Recipient? = nil,
        expectedPrices: [LinePrice] = [],
        lineTotals: [LineTotal] = [],
        shipping: Money? = nil,
        discount: Money? = nil
    ) {
        self.reservation = reservation
        self.order = order
        self.recipient = recipient
        self.expectedPrices = expectedPrices
        self.lineTotals = lineTotals
        self.shipping = shipping
        self.discount = discount
    }
}

/// The unit price of one item at one location.
public struct LinePrice: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The price, or nil if the item has none.
    public var price: Money?

    public init(sku: SKU, location: LocationID, price: Money?) {
        self.sku = sku
        self.location = location
        self.price = price
    }
}

extension Confirm: LedgerCommand, PricingCommand {
    static var journalKind: JournalRow.Kind { .confirm }
    static var scope: CommandScope { .batchable }
    package var command: Command { .confirm(self) }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(document: order) }

    static func allows(_ move: Movement) -> Bool {
        move.isOfPromises && move.onHand == 0 && move.promised > 0
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.lineTotals, default: []), .init(2, \.shipping), .init(3, \.discount),
    ]

    func validate(_ validation: inout Validation) {
        validation.check(amountsOf: self)
        if let recipient { validation.check(recipient) }
        guard validation.fits(expectedPrices, "expected_prices") else { return }
        for (index, line) in expectedPrices.enumerated() {
            if let price = line.price {
                validation.check(price: price, "expected_prices[\(index)].price")
            }
        }
    }
}
