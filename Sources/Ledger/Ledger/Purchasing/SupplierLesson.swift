/// How an invoice changed a supplier's entries for one item.
struct SupplierLesson: Equatable, Sendable {
    var item = ItemKey(0)
    var before: [SupplierItem] = []
    var after: [SupplierItem] = []
    /// The invoice's codes for this item that turned out to stand for another item too.
    var sharedCodes: [String] = []
    /// The sequence number of the journal row before the invoice's.
    var sequence: UInt64 = 0
}

/// The rules by which invoices teach a supplier's codes, packs and costs, and by which those are forgotten again.
extension LedgerRules {
    /// The number that the index has for a code that invoices have used for several items, which no item has.
    private static let sharedCode: UInt32 = 0

    /// Stores the code, pack size and cost of each line, and returns the changes.
    static func learn<State: LedgerRows>(
        from invoice: BookInvoice,
        _ supplier: UInt32,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> [SupplierLesson] {
        let isExact = origin.featureVersion >= .fourthRelease
        var lessons: [ItemKey: SupplierLesson] = [:]
        func note(_ key: ItemKey) throws(State.Failure) {
            guard lessons[key] == nil else { return }
            let before = try state.supplierItems(supplier, key)
            lessons[key] = SupplierLesson(
                item: key,
                before: before,
                sequence: state.header.journalSequence
            )
        }
        for line in invoice.lines {
            let key = try levelKey(line.sku, invoice.location, &state).item
            try note(key)
            var isShared = false
            if isExact, !line.code.isEmpty {
                let name = PurchasingName.code(line.code, supplier: supplier)
                if let other = try holder(of: line.code, supplier, &state), other != key {
                    try note(other)
                    var entries = try state.supplierItems(supplier, other).without(code: "")
                    for index in entries.indices where entries[index].code.sameBytes(as: line.code)
                    {
                        entries[index].code = ""
                    }
                    try keep(entries, other, of: supplier, &state)
                    try state.setNumber(sharedCode, of: name)
                    lessons[key]?.sharedCodes.append(line.code)
                }
                isShared = try state.number(of: name) == sharedCode
            }
            let entries = try state.supplierItems(supplier, key)
            let listed = entries.first
            // A line without a code says nothing about packs, so it only updates the cost of the listed pack.
            var item = SupplierItem(
                sku: line.sku,
                code: isShared ? "" : line.code,
                packSize: line.packSize,
                packUnit: line.packUnit
            )
            item = withPack(item, entries, state.measure(of: line.sku))
            if line.code.isEmpty, let listed { item = listed }
            item.fingerprint = line.fingerprint
            // Free goods don't make the next order free.
            let paid = SupplierItem(sku: line.sku, packSize: line.quantity, packCost: line.cost)
            item.price(like: line.cost > 0 ? paid : listed, exactly: isExact)
            try remember(item, key, of: supplier, &state)
        }
        var changes: [SupplierLesson] = []
        for var lesson in lessons.values.sorted(by: { $0.item < $1.item }) {
            lesson.after = try state.supplierItems(supplier, lesson.item)
            if lesson.after != lesson.before || !lesson.sharedCodes.isEmpty {
                changes.append(lesson)
            }
        }
        return changes
    }

    /// Restores the entries that an invoice changed, except those that were changed again since.
    static func forget<State: LedgerRows>(
        _ lessons: [SupplierLesson],
        of supplier: NumberedSupplier,
        _ state: inout State
    ) throws(State.Failure) {
        guard !lessons.isEmpty else { return }
        let number = supplier.number
        var restored: [(key: ItemKey, entries: [SupplierItem])] = []
        for lesson in lessons {
            guard let item = try state.item(lesson.item), item.unitChangedAt <= lesson.sequence
            else { continue }
            for code in lesson.sharedCodes {
                let name = PurchasingName.code(code, supplier: number)
                guard try state.number(of: name) == sharedCode else { continue }
                try state.setNumber(lesson.item.rawValue, of: name)
            }
            let current = try state.supplierItems(number, lesson.item)
            restored.append((lesson.item, lesson.undone(in: current)))
            try keep([], lesson.item, of: number, &state)
        }
        for (key, entries) in restored {
            for entry in entries.reversed() {
                // A code that another item has taken since stays there.
                guard try holder(of: entry.code, number, &state) ?? key == key else { continue }
                try remember(entry, key, of: number, &state)
            }
        }
        try raiseVersion(of: supplier, &state)
    }

    /// Makes an edit fail that was prepared before the supplier's items changed.
    static func raiseVersion<State: LedgerRows>(
        of found: NumberedSupplier,
        _ state: inout State
    ) throws(State.Failure) {
        var supplier = found.supplier
        supplier.version += 1
        try state.setPurchasing(.supplier(supplier), key: .supplier(found.number))
    }

    /// Returns the item that has a code at the supplier.
    private static func holder<State: LedgerRows>(
        of code: String,
        _ supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) -> ItemKey? {
        guard !code.isEmpty,
            let key = try state.number(of: .code(code, supplier: supplier)).map(ItemKey.init)
        else { return nil }
        let entries = try state.supplierItems(supplier, key)
        return entries.contains { $0.code.sameBytes(as: code) } ? key : nil
    }
}

extension SupplierLesson {
    /// Returns the item's entries without the lesson.
    fileprivate func undone(in current: [SupplierItem]) -> [SupplierItem] {
        guard current != after else { return before }
        let edited = current.filter { !after.contains($0) }
        let removed = after.filter { entry in current.without(code: entry.code) == current }
        return edited + (edited + removed).reduce(before) { $0.without(code: $1.code) }
    }
}

extension [SupplierItem] {
    func without(code: String) -> [SupplierItem] { filter { !$0.code.sameBytes(as: code) } }
}
