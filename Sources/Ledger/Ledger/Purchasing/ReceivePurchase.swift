/// Records a delivery against a purchase order.
///
/// The effect is `on_hand += ok + rejected` and `unavailable += rejected`, and `incoming` falls by the units that were
/// open.
public struct ReceivePurchase: Equatable, Sendable {
    public var order: PurchaseOrderID
    /// The order's location, which decides who may send the command.
    public var location: LocationID
    /// One line for each item; an empty list means that everything open arrived undamaged.
    public var lines: [DeliveryLine]
    /// Whether this is the last delivery, so that the units that are still open afterwards are cancelled.
    public var closes: Bool

    public init(
        order: PurchaseOrderID,
        location: LocationID,
        lines: [DeliveryLine] = [],
        closes: Bool = false
    ) {
        self.order = order
        self.location = location
        self.lines = lines
        self.closes = closes
    }
}

/// The quantities of one item that a supplier delivered.
public struct DeliveryLine: Equatable, Sendable {
    public var sku: SKU
    /// The quantity that arrived in sellable condition.
    public var ok: Quantity
    /// The quantity that arrived damaged.
    public var rejected: Quantity

    public init(sku: SKU, ok: Quantity, rejected: Quantity = 0) {
        self.sku = sku
        self.ok = ok
        self.rejected = rejected
    }
}

extension ReceivePurchase: FactCommand {
    static var journalKind: JournalRow.Kind { .receivePurchase }
    static var scope: CommandScope { .batchable }
    package var command: Command { .receivePurchase(self) }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: order)) }
    var physicalLines: [PhysicalLine] {
        lines.map {
            PhysicalLine(
                sku: $0.sku,
                location: location,
                change: $0.ok + $0.rejected,
                damaged: $0.rejected
            )
        }
    }

    static func allows(_ move: Movement) -> Bool {
        move.promised == 0 && move.incoming <= 0 && move.unavailable >= 0
            && move.unavailable <= move.onHand
    }

    func validate(_ validation: inout Validation) {
        validation.check(delivery: lines)
    }
}
