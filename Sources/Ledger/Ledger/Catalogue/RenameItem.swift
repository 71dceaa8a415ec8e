/// Gives an item another SKU, and keeps the present one as an alias for good.
public struct RenameItem: Equatable, Sendable {
    /// The item's SKU, or one of its aliases.
    public var sku: SKU
    /// The new SKU, which may be one of the item's own aliases.
    public var newSKU: SKU
    /// The version that the item must have, or nil to skip the check.
    public var expectedVersion: UInt64?

    public init(sku: SKU, newSKU: SKU, expectedVersion: UInt64? = nil) {
        self.sku = sku
        self.newSKU = newSKU
        self.expectedVersion = expectedVersion
    }
}

extension RenameItem: LedgerCommand {
    static var journalKind: JournalRow.Kind { .renameItem }
    static var scope: CommandScope { .alone }
    package var command: Command { .renameItem(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: sku)) }

    func validate(_ validation: inout Validation) {}

    static let numbered: [NumberedField<Self>] = [.init(1, \.expectedVersion)]

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: sku)
        bytes.append(identifier: newSKU)
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        self.init(sku: try cursor.identifier(bytes), newSKU: try cursor.identifier(bytes))
    }
}
