/// Adds, changes or removes one of a supplier's codes for an item; a field that is nil keeps its value.
///
/// The item's other codes stay, and the edited one becomes its first. See ``SupplierItem`` for the fields.
public struct SupplierItemEdit: Equatable, Sendable {
    public var sku: SKU
    /// The code of the entry to edit, or nil for the item's first entry; a missing one is added, unless it is renamed.
    public var entry: String?
    public var code: String?
    /// The new size of the pack, which then loses its name and has its cost scaled, unless those are given too.
    public var packSize: Quantity?
    public var packUnit: String?
    public var packCost: Int64?
    /// The fraction that belongs to `packCost`, if that is given.
    public var packCostFraction: Int64 = 0
    /// Whether the cost becomes unknown, unless `packCost` is given.
    public var clearsCost: Bool
    /// Whether the entry is removed.
    public var removes: Bool

    public init(
        sku: SKU,
        entry: String? = nil,
        code: String? = nil,
        packSize: Quantity? = nil,
        packUnit: String? = nil,
        packCost: Int64? = nil,
        clearsCost: Bool = false,
        removes: Bool = false
    ) {
        self.sku = sku
        self.entry = entry
        self.code = code
        self.packSize = packSize
        self.packUnit = packUnit
        self.packCost = packCost
        self.clearsCost = clearsCost
        self.removes = removes
    }

    /// Whether the edit gives a named entry another code.
    var renames: Bool { entry != nil && code != nil && code != entry }

    /// Returns the entry that the edit names among those of its item; a first code completes an item that had none.
    package func target(in listed: [SupplierItem]) -> SupplierItem? {
        guard let entry else { return listed.first }
        if !removes, listed.map(\.code) == [""] { return listed.first }
        return listed.first { $0.code.sameBytes(as: entry) }
    }

    /// Returns an entry with the edit's fields.
    package func applied(to old: SupplierItem) -> SupplierItem {
        var item = old
        if let packSize, packSize != old.packSize {
            (item.packSize, item.packUnit) = (packSize, "")
            item.price(like: old)
        }
        item.code = code ?? entry ?? item.code
        item.packUnit = packUnit ?? item.packUnit
        if packCost != nil || clearsCost {
            (item.packCost, item.packCostFraction) = (
                packCost, packCost == nil ? 0 : packCostFraction
            )
        }
        return item
    }
}
