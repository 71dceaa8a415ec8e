/// Books an order that a marketplace or another shop has taken, or brings it up to date with that shop.
///
/// A lack of stock, an archived item or a closed location never refuses it. Missing units open a conflict.
///
/// The command states the whole order as the shop has it now, so revisions may arrive in any order, or not at all.
public struct BookPaidOrder: Equatable, Sendable {
    /// The name of the system that took the order.
    public var source: Reference
    /// The order's number in that system.
    public var number: Reference
    public var lines: [OrderLine]
    /// The payment's identifier in the system that took the money, or nil if the order is unpaid.
    public var payment: Reference? {
        get { isUnpaid ? nil : storedPayment }
        set { (isUnpaid, storedPayment) = (newValue == nil, newValue ?? Self.noPayment) }
    }
    /// The recipient, which is recorded only if the order is open and has none yet.
    public var recipient: Recipient?
    /// The totals of the lines that don't cost their unit price times their quantity.
    public var lineTotals: [LineTotal] = []
    /// The charge for shipping.
    public var shipping: Money?
    /// The amount that is taken off the goods of the whole order.
    public var discount: Money?
    /// A number that rises with each change of the order in its shop, or nil if the order must not exist yet.
    public var revision: UInt64?
    /// All that the shop has received for the order, or nil if that is the order's total.
    public var paid: Money?
    /// Whether the shop has cancelled the order; `lines` may then be empty if the order is booked already.
    public var isCancelled = false
    /// All refunds that the shop has made for the order.
    public var refunds: [ShopRefund] = []

    /// The frozen layout always has a payment, so an unpaid order stores a placeholder and a flag.
    var storedPayment = Self.noPayment
    private var isUnpaid = false
    private static let noPayment = Reference(unchecked: "-")

    public init(
        source: Reference,
        number: Reference,
        lines: [OrderLine],
        payment: Reference?,
        recipient: Recipient? = nil,
        lineTotals: [LineTotal] = [],
        shipping: Money? = nil,
        discount: Money? = nil,
        revision: UInt64? = nil,
        paid: Money? = nil,
        isCancelled: Bool = false,
        refunds: [ShopRefund] = []
    ) {
        self.source = source
        self.number = number
        self.lines = lines
        self.payment = payment
        self.recipient = recipient
        self.lineTotals = lineTotals
        self.shipping = shipping
        self.discount = discount
        self.revision = revision
        self.paid = paid
        self.isCancelled = isCancelled
        self.refunds = refunds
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
    var reach: Set<CommandReach>? {
        // A revision may cancel units at locations that it doesn't name.
        revision == nil ? stockLines.locations : nil
    }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: number) }

    static func allows(_ move: Movement) -> Bool { Confirm.allows(move) }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.lineTotals, default: []), .init(2, \.shipping), .init(3, \.discount),
        .init(4, flag: \.isUnpaid), .init(5, \.revision), .init(6, \.paid),
        .init(7, flag: \.isCancelled), .init(8, \.refunds, default: []),
    ]

    func validate(_ validation: inout Validation) {
        validation.check(amountsOf: self)
        validation.require(!source.text.contains(":"), "source", "must not contain a colon")
        validation.require(
            ReservationID(reservation.text) != nil,
            "number",
            "must have at most 63 bytes together with the source"
        )
        if !isCancelled || !lines.isEmpty || hasAmounts { validation.check(some: stockLines) }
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
        validation.require(revision != 0, "revision", "must be 1 or more")
        validation.require(
            !isCancelled || revision != nil,
            "revision",
            "is required to cancel an order"
        )
        validation.require(paid == nil || payment != nil, "payment", "is required with paid")
        if let paid { validation.check(price: paid, "paid") }
        guard validation.fits(refunds, "refunds") else { return }
        for (index, refund) in refunds.enumerated() {
            validation.check(price: refund.amount, "refunds[\(index)].amount")
        }
        validation.require(
            Set(refunds.map(\.id)).count == refunds.count,
            "refunds",
            "must not have the same id twice"
        )
    }
}
