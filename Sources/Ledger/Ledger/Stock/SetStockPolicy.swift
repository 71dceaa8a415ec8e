/// Sets a level's safety stock and backorder limit, which control how many units may be promised.
public struct SetStockPolicy: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// The number of units withheld from the digital channel, or nil to leave it unchanged.
    public var safetyStock: Quantity?
    /// The number of units that may be promised beyond the available stock, or nil to leave it unchanged.
    public var backorderLimit: Quantity?
    /// The version that the level must have, or nil to skip the check.
    public var expectedVersion: UInt64?
    public init(
        sku: SKU,
        location: LocationID,
        safetyStock: Quantity? = nil,
        backorderLimit: Quantity? = nil,
        expectedVersion: UInt64? = nil
    ) {
        self.sku = sku
        self.location = location
        self.safetyStock = safetyStock
        self.backorderLimit = backorderLimit
        self.expectedVersion = expectedVersion
    }
}

extension SetStockPolicy: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setStockPolicy }
    static var scope: CommandScope { .batchable }
    package var command: Command { .setStockPolicy(self) }
    var reach: Set<CommandReach>? { [.location(location)] }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    static func allows(_ move: Movement) -> Bool {
        move.isOfGoods && move.onHand == 0 && move.unavailable == 0
    }

    func validate(_ validation: inout Validation) {
        validation.require(
            safetyStock != nil || backorderLimit != nil,
            "safety_stock",
            "must be given, or backorder_limit"
        )
        validation.check(count: safetyStock ?? 0, "safety_stock")
        validation.check(count: backorderLimit ?? 0, "backorder_limit")
    }
}
