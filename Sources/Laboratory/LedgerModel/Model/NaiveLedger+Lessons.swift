import Ledger

/// The model's rules for what invoices teach about a supplier's codes, packs and costs.
extension NaiveLedger {
    /// How an invoice changed the supplier's entries for one item.
    struct Lesson {
        let before: [SupplierItem]
        let after: [SupplierItem]
        /// The codes of the item's lines that another item had.
        let sharedCodes: [String]
        /// The number of times that the item's unit had changed, because a later change outdates the packs.
        let unitChanges: Int
    }

    mutating func learn(from invoice: BookInvoice) -> Table<SKU, Lesson> {
        let id = invoice.supplier
        let before = supplierItems[id] ?? [:]
        var shared: [SKU: [String]] = [:]
        for line in invoice.lines {
            if let other = holder(of: line.code, at: id), other != line.sku {
                var entries = supplierItems[id]?[other]?.filter { !$0.code.isEmpty } ?? []
                entries[entries.prefix { $0.code != line.code }.count].code = ""
                supplierItems[id]?[other] = entries
                sharedCodes[id, default: []].insert(line.code)
                shared[line.sku, default: []].append(line.code)
            }
            list(entry(for: line, at: id), at: id)
        }
        var lessons = Table<SKU, Lesson>()
        for sku in items.keys where before[sku] != supplierItems[id]?[sku] || shared[sku] != nil {
            lessons[sku] = Lesson(
                before: before[sku] ?? [],
                after: supplierItems[id]?[sku] ?? [],
                sharedCodes: shared[sku] ?? [],
                unitChanges: items[sku]?.unitChanges.count ?? 0
            )
        }
        if !lessons.keys.isEmpty { suppliers[id]?.version += 1 }
        return lessons
    }

    private func entry(for line: InvoiceLine, at id: SupplierID) -> SupplierItem {
        let listed = supplierItems[id]?[line.sku] ?? []
        let code = sharedCodes[id]?.contains(line.code) == true ? "" : line.code
        var item = newEntry(for: line.sku, like: listed.first { $0.code == code } ?? listed.first)
        item.code = code
        if line.packSize > 0 {
            (item.packSize, item.packUnit) = (line.packSize, line.packUnit)
        } else if listed.isEmpty {
            item.packUnit = line.packUnit
        }
        // A line without a code only updates the cost of the first entry.
        if line.code.isEmpty, let first = listed.first { item = first }
        item.fingerprint = line.fingerprint
        // Free goods leave the cost of a unit as it was.
        let paid = SupplierItem(sku: line.sku, packSize: line.quantity, packCost: line.cost)
        item.takeCost(of: line.cost > 0 ? paid : listed.first)
        return item
    }

    /// Restores the entries that an invoice changed, except those that were changed again since.
    mutating func forget(_ lessons: Table<SKU, Lesson>, at id: SupplierID) {
        guard !lessons.keys.isEmpty else { return }
        suppliers[id]?.version += 1
        var restored: [SupplierItem] = []
        for (sku, lesson) in zip(lessons.keys, lessons.values)
        where items[sku]?.unitChanges.count == lesson.unitChanges {
            sharedCodes[id]?.subtract(lesson.sharedCodes)
            let current = supplierItems[id]?.removeValue(forKey: sku) ?? []
            let edited = current.filter { !lesson.after.contains($0) }
            let removed = lesson.after.map(\.code).filter { !current.map(\.code).contains($0) }
            let kept = lesson.before.filter { !(edited.map(\.code) + removed).contains($0.code) }
            restored += (edited + kept).reversed()
        }
        for item in restored where holder(of: item.code, at: id) ?? item.sku == item.sku {
            list(item, at: id)
        }
    }

    private func holder(of code: String, at id: SupplierID) -> SKU? {
        items.keys.first { sku in
            !code.isEmpty && supplierItems[id]?[sku]?.contains { $0.code == code } == true
        }
    }
}

/// The model's own sums with the cost of a pack, which has four more decimal places than its currency.
extension SupplierItem {
    /// The cost of a pack in ten-thousandths of a minor unit, or nil if it is unknown or 0.
    var fractions: Int64? {
        packCost.map { $0 * 10_000 + packCostFraction }.flatMap { $0 > 0 ? $0 : nil }
    }

    /// Gives the pack the cost that its quantity has in another entry.
    mutating func takeCost(of other: SupplierItem?) {
        (packCost, packCostFraction) = (nil, 0)
        guard let other, let known = other.fractions else { return }
        let exact = rounded(known, times: packSize, over: other.packSize)
        let whole = rounded(exact, times: 1, over: 10_000)
        (packCost, packCostFraction) = (whole, exact - whole * 10_000)
    }
}
