/// The items whose SKU or unit has been changed, which every state holds in memory.
///
/// Stored documents, journal rows and agents name an item by its *first* SKU for good, so a rename rewrites nothing.
/// Commands are translated to first SKUs on their way in, and a node translates to present SKUs on the way out.
public struct Renames: Equatable, Sendable {
    private struct Entry: Equatable {
        let first: SKU
        let present: SKU
        let aliases: [SKU]
        let unitChanges: [UnitChange]
    }

    /// Each item's entry, under every SKU that it has had.
    private var entries: [SKU: Entry] = [:]

    public init() {}

    /// Whether no item was ever changed, so that all translation can be skipped.
    public var isEmpty: Bool { entries.isEmpty }

    /// Returns the SKU under which the ledger stores the item that has or had `sku`.
    public func first(_ sku: SKU) -> SKU { entries[sku]?.first ?? sku }

    /// Returns the SKU that people see for the item that has or had `sku`.
    public func present(_ sku: SKU) -> SKU { entries[sku]?.present ?? sku }

    public func aliases(of sku: SKU) -> [SKU] { entries[sku]?.aliases ?? [] }

    /// Every alias, with its item's present SKU.
    public var aliases: [SKU: SKU] {
        entries.filter { $0.key != $0.value.present }.mapValues(\.present)
    }

    package func unitChanges(of sku: SKU) -> [UnitChange] { entries[sku]?.unitChanges ?? [] }

    /// Records an item's newest version.
    public mutating func note(_ item: Item) {
        guard item.isRenamed else { return }
        let entry = Entry(
            first: item.firstSKU,
            present: item.sku,
            aliases: item.aliases,
            unitChanges: item.unitChanges
        )
        for sku in item.skus { entries[sku] = entry }
    }
}

/// One ``ChangeUnit`` of an item.
package struct UnitChange: Equatable, Sendable {
    /// The sequence number of the change's journal row.
    package var sequence: UInt64 = 0
    /// The decimal places of the item's quantities in the rows before it.
    package var formerDecimals: Int32 = 0

    package init(sequence: UInt64, formerDecimals: Int32) {
        self.sequence = sequence
        self.formerDecimals = formerDecimals
    }
}

extension UnitChange: NumberedRecord {
    init() {}

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.sequence, default: 0), .init(2, \.formerDecimals, default: 0),
    ]
}

extension Item {
    /// The maximum number of aliases of one item.
    package static let aliasesMax = 32

    /// The SKU with which the item was created; see ``Renames``.
    package var firstSKU: SKU { originalSKU ?? sku }

    /// The present SKU, followed by the aliases.
    package var skus: [SKU] { [sku] + aliases }

    /// The journal row of the item's last ``ChangeUnit``, or 0 if it has had none.
    package var unitChangedAt: UInt64 { unitChanges.last?.sequence ?? 0 }

    /// Whether the item's SKU or unit has ever been changed.
    package var isRenamed: Bool { !aliases.isEmpty || !unitChanges.isEmpty }
}

extension Measures {
    /// Records an item's measure under each of its SKUs.
    package mutating func note(_ item: Item) {
        self[item.sku] = item.measure
        for alias in item.aliases { self[alias] = item.measure }
    }
}

extension Measure {
    /// Returns the same number of whole units as `quantity` is with other decimal places, or nil if it doesn't fit.
    package func steps(_ quantity: Quantity, withDecimals places: Int) -> Quantity? {
        let scaled = Int128(quantity) * Int128(one)
        let former = Int128(Measure(unit: unit, decimals: places).one)
        return scaled.isMultiple(of: former) ? Quantity(exactly: scaled / former) : nil
    }
}
