import Bytes

/// Changes how much of a level may be promised.
public struct SetStockPolicy: Equatable, Sendable {
    public var sku: SKU
    public var location: LocationID
    /// Kept back from the digital channel; nil: as it is.
    public var safetyStock: Quantity?
    /// How far below zero promises may take what is available; nil: as it is.
    public var backorderLimit: Quantity?
    /// The version of the level that this was decided on; nil: whatever is there.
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
    var featureVersion: FeatureVersion { sku.featureVersion }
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

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: location)
        bytes.append(signedIfAny: safetyStock)
        bytes.append(signedIfAny: backorderLimit)
        bytes.append(versionIfAny: expectedVersion)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        sku = try cursor.identifier(bytes)
        location = try cursor.identifier(bytes)
        safetyStock = try cursor.signedIfAny(bytes)
        backorderLimit = try cursor.signedIfAny(bytes)
        expectedVersion = try cursor.versionIfAny(bytes)
    }
}
