/// Records a customer's return: `on_hand += q`, and also `unavailable += q` if the goods are damaged.
///
/// Each line is matched against the original sale or reservation, so that no unit is restocked twice.
public struct ReturnGoods: Equatable, Sendable {
    /// The sale or reservation through which the returned goods were sold.
    public enum Origin: Equatable, Sendable {
        case sale(SaleID)
        case reservation(ReservationID)
    }

    /// The condition of returned goods.
    public enum Disposition: UInt8, Sendable {
        /// The goods can be sold again.
        case restock = 1
        case damaged = 2
    }

    public var origin: Origin
    public var lines: [ReturnLine]
    public var disposition: Disposition
    /// The reason code for the journal.
    public var reason: Reference?
    /// A reference to a related document in another system.
    public var document: Reference?
    /// The id that the till gave the return, so that it is booked once even if it arrives as a command and as a fact.
    public var returnID: Reference?
    /// The money that is paid back, which may not exceed what remains of the payment; a fact has its own payment.
    public var refund: Payment?
    /// Whether the hand-over itself was a mistake, so that the order's units are reserved again instead of returned.
    public var voids = false
    public init(
        origin: Origin,
        lines: [ReturnLine],
        disposition: Disposition = .restock,
        reason: Reference? = nil,
        document: Reference? = nil,
        returnID: Reference? = nil,
        refund: Payment? = nil,
        voids: Bool = false
    ) {
        self.origin = origin
        self.lines = lines
        self.disposition = disposition
        self.reason = reason
        self.document = document
        self.returnID = returnID
        self.refund = refund
        self.voids = voids
    }
}

/// The returned units of one item.
public struct ReturnLine: Equatable, Sendable {
    public var sku: SKU
    /// The location that sold the units.
    public var soldAt: LocationID
    public var quantity: Quantity
    /// The location that took the units back, or nil if it is `soldAt`.
    public var location: LocationID?
    public init(sku: SKU, soldAt: LocationID, quantity: Quantity, location: LocationID? = nil) {
        self.sku = sku
        self.soldAt = soldAt
        self.quantity = quantity
        self.location = location
    }

    /// The units as the line of the sale that they belong to.
    var asSold: StockLine { StockLine(sku: sku, location: soldAt, quantity: quantity) }
}

extension ReturnGoods: FactCommand {
    static var journalKind: JournalRow.Kind { .returnGoods }
    static var scope: CommandScope { .batchable }
    package var command: Command { .returnGoods(self) }
    var reach: Set<CommandReach>? {
        // Goods may come back to another store than the one that sold them.
        Set(lines.map { .location($0.location ?? $0.soldAt) })
    }
    var namedDocuments: [Document.Name] {
        switch origin {
        case .sale(let id): [.sale(id)]
        case .reservation(let id): [.reservation(id)]
        }
    }
    var journalNote: JournalNote { JournalNote(reason: reason, document: document) }
    var physicalLines: [PhysicalLine] {
        lines.map {
            PhysicalLine(
                sku: $0.sku,
                location: $0.location ?? $0.soldAt,
                change: $0.quantity,
                damaged: disposition == .damaged ? $0.quantity : 0
            )
        }
    }

    static func allows(_ move: Movement) -> Bool {
        let isVoid = move.isOfPromises && move.promised == move.onHand
        return move.onHand > 0
            && (isVoid || move.isOfGoods && [0, move.onHand].contains(move.unavailable))
    }

    static let numbered: [NumberedField<Self>] = [.init(1, flag: \.voids)]

    func validate(_ validation: inout Validation) {
        if let refund { validation.check(refund, "refund") }
        if voids {
            if case .sale = origin { validation.require(false, "voids", "is only for an order") }
            validation.require(
                refund == nil && disposition == .restock
                    && lines.allSatisfy { $0.location ?? $0.soldAt == $0.soldAt },
                "voids",
                "must not be set with a refund, damaged goods or another location"
            )
        }
        validation.require(!lines.isEmpty, "lines", "must not be empty")
        guard validation.fits(lines) else { return }
        for (index, line) in lines.enumerated() {
            validation.check(quantity: line.quantity, "lines", index)
        }
    }
}
