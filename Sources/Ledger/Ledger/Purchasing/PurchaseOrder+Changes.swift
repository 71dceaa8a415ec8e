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
        let (exact, former) = (exactCost, ordered)
        (ordered, cancelled, cost) = (quantity, 0, nil)
        surplus = max(0, max(arrived, invoiced) - ordered)
        if let exact, former > 0, quantity > 0 { price(at: exact, per: former) }
    }

    /// Prices the ordered quantity, given the cost of another one in ten-thousandths of a minor unit.
    mutating func price(at exact: Int128, per quantity: Quantity) {
        let scaled = exact.share(Int128(ordered), of: Int128(quantity), rounding: .nearest)
        let (rounded, fraction) = SupplierItem.split(exactCost: scaled)
        cost = rounded
        costFraction = fraction
    }

    /// Prices the ordered quantity at the unit cost of a command's line, if that has one.
    mutating func price(like line: PurchaseLine) {
        guard let cost = line.cost else { return }
        price(at: Int128(cost) * Int128(SupplierItem.fractionsPerMinorUnit), per: line.quantity)
    }

    /// Gives a reopened line the cost of `line`, or returns false if that would change the cost of goods that came.
    mutating func reprice(like line: PurchaseLine) -> Bool {
        var expected = self
        expected.order(line.quantity)
        guard line.cost != nil, line.cost != expected.cost else { return true }
        guard cost == nil || kept <= invoiced else { return false }
        if ordered == 0 { order(arrived + open) }
        price(like: line)
        return true
    }
}
