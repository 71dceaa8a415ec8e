/// Edits a purchase order's state and lines. These functions change no stock level: `save` books the difference.
extension PurchaseOrder {
    func allows(_ command: UpdatePurchaseOrder, _ origin: CommandOrigin) -> Bool {
        guard command.lines == nil || state == .draft || origin.featureVersion >= .fourthRelease
        else { return false }
        switch command.action {
        case .place?: return state == .draft
        case .reopen?: return state != .draft
        case .close?: return isExpected
        case .cancel?: return state == .draft || state == .ordered
        case nil: return isOpen
        }
    }

    /// Returns the incoming units of a line of a later version; once an order is placed, its lines keep their indices.
    func incoming(ofLine index: Int) -> Quantity {
        index < lines.count ? incoming(lines[index]) : 0
    }

    /// Whether the change brings goods or costs that are in the order's currency, or expects more of them.
    func needsCurrency(since before: PurchaseOrder?) -> Bool {
        lines.enumerated().contains { index, line in
            guard let old = before?.line(at: index) else { return true }
            return line.kept > old.kept || line.invoiced > old.invoiced
                || line.open > old.open && line.kept == old.kept && line.invoiced == old.invoiced
        }
    }

    /// Expects the cancelled units, and replacements for those that came damaged or went back.
    mutating func expectMissingUnits() {
        for (index, line) in lines.enumerated() {
            let wanted = max(line.ordered, line.invoiced)
            lines[index].expect(wanted - line.arrived + max(line.rejected, line.returned))
        }
    }

    mutating func place(with supplier: Supplier, on day: CalendarDate) {
        state = .ordered
        expected = expected ?? day.adding(days: supplier.leadDays)
    }

    /// Cancels all open units.
    mutating func end() {
        for index in lines.indices { lines[index].cancelled += lines[index].open }
        state = .cancelled
    }

    /// Derives the state of an order that is not a draft from its lines.
    mutating func settleState() {
        guard state != .draft else { return }
        let hasArrivals = lines.contains { $0.arrived > 0 }
        if lines.contains(where: { $0.open > 0 }) {
            state = hasArrivals ? .partlyReceived : .ordered
        } else {
            state = hasArrivals ? .closed : .cancelled
        }
    }

    /// Returns the index of each item's line, and appends a line that orders nothing for an item without one.
    mutating func lineIndices(of skus: [SKU]) -> [Int] {
        var indices = Dictionary(zip(lines.map(\.sku), 0...)) { first, _ in first }
        return skus.map { sku in
            if let index = indices[sku] { return index }
            indices[sku] = lines.count
            lines.append(PurchaseOrderLine(sku: sku, ordered: 0))
            return lines.count - 1
        }
    }
}

extension PurchaseOrderLine {
    /// Changes the ordered quantity, at the same cost for each unit.
    mutating func order(_ quantity: Quantity) {
        guard quantity != ordered else { return }
        cost = quantity > 0 && ordered > 0 ? cost?.cost(of: quantity, per: ordered) : nil
        (ordered, cancelled) = (quantity, 0)
        surplus = max(0, max(arrived, invoiced) - ordered)
    }
}
