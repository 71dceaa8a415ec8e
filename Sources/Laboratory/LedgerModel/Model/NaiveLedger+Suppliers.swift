import Ledger

/// The model's rules for suppliers, their items and reorder points.
extension NaiveLedger {
    mutating func set(_ command: SetSupplier) throws(Refused) -> Outcome {
        let id = command.supplier
        try require(version: suppliers[id]?.version, toBe: command.expectedVersion)
        try require(suppliers[id] != nil || command.name != nil, else: .supplierNotFound(id))
        var supplier = suppliers[id] ?? Supplier(id: id, name: "", currency: settings.currency)
        supplier.name = command.name ?? supplier.name
        supplier.taxID = command.taxID ?? supplier.taxID
        supplier.contact = command.contact ?? supplier.contact
        supplier.currency = command.currency ?? supplier.currency
        supplier.leadDays = command.leadDays ?? suppliers[id]?.leadDays ?? 7
        supplier.tolerance = command.tolerance ?? supplier.tolerance
        supplier.version += 1
        try require(!supplier.currency.isEmpty, else: .anyMalformed)
        if let old = suppliers[id], old.currency != supplier.currency {
            try require(!keepsCosts(command), else: .anyMalformed)
        }
        for other in suppliers.values where other.id != id && !other.taxID.isEmpty {
            try require(other.taxID != supplier.taxID, else: .supplierExists(other.id))
        }
        for sku in command.items.map(\.sku) + command.edits.map(\.sku) + command.removing {
            try require(items[sku] != nil, else: .itemNotFound(sku))
        }
        for sku in command.removing + command.items.map(\.sku) { supplierItems[id]?[sku] = nil }
        for item in command.items.reversed() { list(item, at: id) }
        for edit in command.edits { try apply(edit, at: id) }
        suppliers[id] = supplier
        return .supplier(supplier)
    }

    /// Whether the supplier has a cost that the command neither replaces nor removes.
    private func keepsCosts(_ command: SetSupplier) -> Bool {
        let replaced = command.removing + command.items.map(\.sku)
        let edited = command.edits.filter { $0.packCost != nil || $0.clearsCost || $0.removes }
            .map { target(of: $0, at: command.supplier) }
        return (supplierItems[command.supplier] ?? [:]).values.joined().contains {
            $0.fractions != nil && !replaced.contains($0.sku) && !edited.contains($0)
        }
    }

    private func target(of edit: SupplierItemEdit, at id: SupplierID) -> SupplierItem? {
        let listed = supplierItems[id]?[edit.sku] ?? []
        // A first code completes an item that had none.
        let isUncoded = listed.map(\.code) == [""] && !edit.removes
        return listed.first { isUncoded || edit.entry ?? $0.code == $0.code }
    }

    private mutating func apply(_ edit: SupplierItemEdit, at id: SupplierID) throws(Refused) {
        let listed = supplierItems[id]?[edit.sku] ?? []
        let old = target(of: edit, at: id)
        if let old { unlist(old.code, of: edit.sku, at: id) }
        guard !edit.removes else { return }
        let isRenamed = edit.entry != nil && edit.code != nil && edit.code != edit.entry
        try require(old != nil || !isRenamed, else: .anyMalformed)
        var item =
            old ?? newEntry(for: edit.sku, like: listed.first { $0.code.isEmpty } ?? listed.first)
        item.code = edit.code ?? edit.entry ?? item.code
        if let size = edit.packSize, size != item.packSize {
            (item.packSize, item.packUnit) = (size, "")
            item.takeCost(of: old)
        }
        item.packUnit = edit.packUnit ?? item.packUnit
        if edit.clearsCost { item.takeCost(of: nil) }
        if let cost = edit.packCost {
            (item.packCost, item.packCostFraction) = (cost, edit.packCostFraction)
        }
        list(item, at: id)
    }

    /// Returns an entry without a code or a cost, with the pack of another entry or else of one whole unit.
    func newEntry(for sku: SKU, like other: SupplierItem?) -> SupplierItem {
        let size = other?.packSize ?? stepsPerUnit(of: sku)
        return SupplierItem(sku: sku, packSize: size, packUnit: other?.packUnit ?? "")
    }

    /// Makes an entry the first of its item, and takes its code from any other entry.
    mutating func list(_ item: SupplierItem, at id: SupplierID) {
        for sku in items.keys where sku == item.sku || !item.code.isEmpty {
            unlist(item.code, of: sku, at: id)
        }
        sharedCodes[id]?.remove(item.code)
        let others = supplierItems[id]?[item.sku] ?? []
        supplierItems[id, default: [:]][item.sku] = [item] + others.prefix(7)
    }

    private mutating func unlist(_ code: String, of sku: SKU, at id: SupplierID) {
        let left = (supplierItems[id]?[sku] ?? []).filter { $0.code != code }
        supplierItems[id]?[sku] = left.isEmpty ? nil : left
    }

    mutating func set(_ command: SetReorderPoints) throws(Refused) -> Outcome {
        for point in command.points {
            let pair = Pair(point.sku, point.location)
            try require([pair], to: point.maximum == 0 ? .record : .take)
            let limits = ReorderLimits(minimum: point.minimum, maximum: point.maximum)
            reorderLimits[pair] = point.maximum == 0 ? nil : limits
        }
        return .done
    }
}
