/// The rules for suppliers and the items that they sell.
extension LedgerRules {
    static func setSupplier<State: LedgerRows>(
        _ command: SetSupplier,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        let found = try state.supplier(.supplier(command.supplier))
        var supplier = found?.supplier ?? Supplier(id: command.supplier, name: "", currency: "")
        if let expected = command.expectedVersion, expected != supplier.version {
            return .refused(.versionMismatch(current: supplier.version))
        }
        if found == nil, origin.featureVersion >= .fourthRelease {
            supplier.leadDays = Supplier.leadDaysIfUnknown
        }
        supplier.edit(command)
        if supplier.currency.isEmpty { supplier.currency = try state.settings().currency }
        guard !supplier.name.isEmpty else { return .refused(.supplierNotFound(supplier.id)) }
        guard !supplier.currency.isEmpty else {
            return .refused(.malformed("currency", "is required for a new supplier"))
        }
        if origin.featureVersion >= .fourthRelease, let found,
            found.supplier.currency != supplier.currency,
            try hasCosts(found.number, besides: command, &state)
        {
            let cause =
                "can't change while the supplier's items have costs in \(found.supplier.currency); clear those costs, or create another supplier"
            return .refused(.malformed("currency", cause))
        }
        if !supplier.taxID.isEmpty,
            let other = try state.supplier(.taxID(supplier.taxID))?.supplier,
            other.id != supplier.id, other.taxID == supplier.taxID
        {
            return .refused(.supplierExists(other.id))
        }
        var keys: [ItemKey] = []
        for sku in command.edits.map(\.sku) + command.items.map(\.sku) + command.removing {
            guard let key = try state.itemKey(sku) else { return .refused(.itemNotFound(sku)) }
            keys.append(key)
        }
        for (edit, key) in zip(command.edits, keys) where edit.renames {
            var listed: [SupplierItem] = []
            if let found { listed = try state.supplierItems(found.number, key) }
            guard edit.target(in: listed) == nil else { continue }
            return .refused(.malformed("items", "replaces a code that \(edit.sku) doesn't have"))
        }

        let number: UInt32
        if let found { number = found.number } else { number = try state.takeNumber(of: .supplier) }
        try state.setNumber(number, of: .supplier(supplier.id))
        if !supplier.taxID.isEmpty { try state.setNumber(number, of: .taxID(supplier.taxID)) }
        try state.setPurchasing(.supplier(supplier), key: .supplier(number))
        try edit(Array(zip(command.edits, keys)), of: number, &state)
        keys.removeFirst(command.edits.count)
        var listed: [ItemKey: [SupplierItem]] = [:]
        for key in keys where listed[key] == nil {
            listed[key] = try state.supplierItems(number, key)
            try state.setPurchasing(nil, key: .supplierItems(number, key))
        }
        for (item, key) in zip(command.items, keys).reversed() {
            try remember(
                withPack(item, listed[key] ?? [], state.measure(of: item.sku)),
                key,
                of: number,
                &state
            )
        }
        return .supplier(supplier)
    }

    /// Whether any of a supplier's items has a cost that the command doesn't replace or remove.
    private static func hasCosts<State: LedgerRows>(
        _ supplier: UInt32,
        besides command: SetSupplier,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        let replaced = Set(command.items.map(\.sku) + command.removing)
        let edits = Dictionary(grouping: command.edits, by: \.sku)
        for number in stride(from: 1, through: state.header.lastItemKey, by: 1) {
            let entries = try state.supplierItems(supplier, ItemKey(number))
            for entry in entries where entry.exactPackCost != nil && !replaced.contains(entry.sku) {
                let edit = edits[entry.sku]?.first { $0.target(in: entries) == entry }
                guard let edit, edit.packCost != nil || edit.clearsCost || edit.removes else {
                    return true
                }
            }
        }
        return false
    }

    /// Applies edits of single codes, each of which names an entry as it was before the command.
    private static func edit<State: LedgerRows>(
        _ edits: [(SupplierItemEdit, ItemKey)],
        of supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) {
        var before: [ItemKey: [SupplierItem]] = [:]
        for (edit, key) in edits {
            let listed = try state.supplierItems(supplier, key)
            if before[key] == nil { before[key] = listed }
            let target = edit.target(in: before[key] ?? [])
            try keep(listed.filter { $0 != target }, key, of: supplier, &state)
        }
        // The last entry that is stored becomes the first.
        for (edit, key) in edits.reversed() where !edit.removes {
            let listed = before[key] ?? []
            let new = withPack(
                SupplierItem(sku: edit.sku, packSize: 0),
                listed,
                state.measure(of: edit.sku)
            )
            try remember(
                edit.applied(to: edit.target(in: listed) ?? new),
                key,
                of: supplier,
                &state
            )
        }
    }

    static func keep<State: LedgerRows>(
        _ items: [SupplierItem],
        _ key: ItemKey,
        of supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) {
        try state.setPurchasing(
            items.isEmpty ? nil : .supplierItems(items),
            key: .supplierItems(supplier, key)
        )
    }

    /// Gives an entry without a pack size the listed pack of its code or else of its item, or else one whole unit.
    static func withPack(
        _ item: SupplierItem,
        _ listed: [SupplierItem],
        _ measure: Measure
    ) -> SupplierItem {
        guard item.packSize == 0 else { return item }
        var item = item
        let known = listed.first { $0.code.sameBytes(as: item.code) } ?? listed.first
        item.packSize = known?.packSize ?? measure.one
        if let known { item.packUnit = known.packUnit }
        return item
    }

    /// Makes `item` the first way in which a supplier sells an item, and removes its code from any other item.
    static func remember<State: LedgerRows>(
        _ item: SupplierItem,
        _ key: ItemKey,
        of supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) {
        func others(_ items: [SupplierItem]) -> [SupplierItem] {
            items.without(code: item.code)
        }
        if !item.code.isEmpty {
            let name = PurchasingName.code(item.code, supplier: supplier)
            if let holder = try state.number(of: name).map(ItemKey.init), holder != key {
                try keep(
                    others(try state.supplierItems(supplier, holder)),
                    holder,
                    of: supplier,
                    &state
                )
            }
            try state.setNumber(key.rawValue, of: name)
        }
        let older = others(try state.supplierItems(supplier, key))
        try keep(
            [item] + older.prefix(LedgerLimits.supplierCodesMax - 1),
            key,
            of: supplier,
            &state
        )
    }
}

extension Supplier {
    fileprivate mutating func edit(_ command: SetSupplier) {
        name = command.name ?? name
        taxID = command.taxID ?? taxID
        contact = command.contact ?? contact
        currency = command.currency ?? currency
        leadDays = command.leadDays ?? leadDays
        tolerance = command.tolerance ?? tolerance
        version += 1
    }
}

extension Refusal {
    /// Returns the refusal of a field that is invalid given the ledger's state.
    static func malformed(_ field: String, _ description: String) -> Refusal {
        .malformed(FieldViolation(field: field, description: description))
    }
}
