import Bytes

/// Changes the unit of an item that has only opening stock, so that 12 pieces become 12 kg.
///
/// Every quantity keeps its number of whole units, and every price and cost stays that of one whole unit.
public struct ChangeUnit: Equatable, Sendable {
    public var sku: SKU
    public var measure: Measure
    /// The version that the item must have, or nil to skip the check.
    public var expectedVersion: UInt64?

    public init(sku: SKU, measure: Measure, expectedVersion: UInt64? = nil) {
        self.sku = sku
        self.measure = measure
        self.expectedVersion = expectedVersion
    }
}

extension ChangeUnit: LedgerCommand {
    static var journalKind: JournalRow.Kind { .changeUnit }
    static var scope: CommandScope { .alone }
    package var command: Command { .changeUnit(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: sku)) }

    func validate(_ validation: inout Validation) {
        var item = Item(blank: sku)
        item.measure = measure
        validation.check(measureOf: item)
        validation.require(
            measure.isMeasured || measure.decimals == 0,
            "decimals",
            "must be 0 for an item that is sold by the piece"
        )
    }

    static func allows(_ move: Movement) -> Bool { move.reserved | move.incoming == 0 }

    static let numbered: [NumberedField<Self>] = [.init(1, \.expectedVersion)]

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(text: measure.unit)
        bytes.append(UInt8(measure.decimals))
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        let sku: SKU = try cursor.identifier(bytes)
        let (unit, decimals) = (try cursor.text(bytes), Int(try cursor.byte(bytes)))
        guard decimals <= Measure.decimalsMax else { throw .outOfRange }
        self.init(sku: sku, measure: Measure(unit: unit, decimals: decimals))
    }
}
