/// Creates a purchase order with the next number, as a draft or already placed.
public struct CreatePurchaseOrder: Equatable, Sendable {
    public var supplier: SupplierID
    /// The location to which the goods are delivered.
    public var location: LocationID
    /// One line for each item.
    public var lines: [PurchaseLine]
    /// The day on which the goods should arrive; nil lets the supplier's lead time decide when the order is placed.
    public var expected: CalendarDate?
    public var note: String
    /// Whether the order is placed at once, so that its units count as incoming.
    public var isPlaced: Bool
    /// The seconds by which the order's location is ahead of UTC, which the receiving node sets.
    package var utcOffset: Int32 = 0

    public init(
        supplier: SupplierID,
        location: LocationID,
        lines: [PurchaseLine],
        expected: CalendarDate? = nil,
        note: String = "",
        isPlaced: Bool = false
    ) {
        self.supplier = supplier
        self.location = location
        self.lines = lines
        self.expected = expected
        self.note = note
        self.isPlaced = isPlaced
    }
}

/// A quantity of one item to be ordered.
public struct PurchaseLine: Equatable, Sendable {
    public var sku: SKU
    public var quantity: Quantity
    /// The total cost in minor units, or nil to take it from the supplier's item.
    public var cost: Int64?

    public init(sku: SKU, quantity: Quantity, cost: Int64? = nil) {
        self.sku = sku
        self.quantity = quantity
        self.cost = cost
    }
}

extension CreatePurchaseOrder: LedgerCommand, PlacesOrder {
    static var journalKind: JournalRow.Kind { .createPurchaseOrder }
    static var scope: CommandScope { .batchable }
    package var command: Command { .createPurchaseOrder(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    static func allows(_ move: Movement) -> Bool { move.isOfIncoming && move.incoming > 0 }

    func validate(_ validation: inout Validation) {
        validation.check(purchases: lines)
        validation.check(name: note, "note")
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.utcOffset, default: 0)]
}

extension Movement {
    /// Whether the movement changes no bucket other than `incoming`.
    var isOfIncoming: Bool { onHand | reserved | allotted | unavailable == 0 }
}
