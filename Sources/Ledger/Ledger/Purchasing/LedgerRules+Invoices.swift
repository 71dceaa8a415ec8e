/// The rules that book suppliers' invoices.
extension LedgerRules {
    /// Books an invoice against its order or a new one; a closed order records it, but expects nothing more.
    static func bookInvoice<State: LedgerRows>(
        _ command: BookInvoice,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if let booked = try state.bookedInvoice(command.key)?.invoice {
            return .refused(.invoiceExists(command.key, booked.order))
        }
        guard let found = try state.supplier(.supplier(command.supplier)) else {
            return .refused(.supplierNotFound(command.supplier))
        }
        var before: PurchaseOrder?
        if let id = command.order {
            before = try state.purchaseOrder(id)
            guard before != nil else { return .refused(.purchaseOrderNotFound(id)) }
        }
        let empty = try draft(from: found.supplier, to: command.location, &state)
        var order = before ?? empty
        if let refusal = order.mismatch(with: command) { return .refused(refusal) }
        let named = command.lines.map {
            StockLine(sku: $0.sku, location: order.location, quantity: 0)
        }
        if case .refused(let refusal) = try resolve(named, to: .record, &state) {
            return .refused(refusal)
        }
        var costs = OrderCosts()
        if let before { costs = try state.costs(of: before) }
        if costs.awaitsInvoice, order.state == .closed { order.state = .partlyReceived }
        costs.awaitsInvoice = false
        if order.isOpen { order.expected = command.expected ?? order.expected }
        if order.state == .draft {
            order.place(with: found.supplier, on: command.day(of: state.header.logTime))
        }
        order.bill(command, isNew: before == nil)
        guard order.lines.count <= LedgerLimits.linesMax else {
            return .refused(
                .malformed(
                    "order",
                    "would have more than \(LedgerLimits.linesMax) lines; book the invoice without it"
                )
            )
        }
        let items = try state.items(of: order)
        var effect = InvoiceEffect(from: before, to: order, items)
        effect.number = try state.nextNumber(of: .invoice)
        costs.invoices.append(effect)
        var adopted: [AdoptedUnits] = []
        if let refusal = try adopt(command.entries, by: &order, items, &adopted, &state) {
            return .refused(refusal)
        }
        let paid = Dictionary(grouping: adopted, by: \.level.item).mapValues(\.cost)
        for item in items { if let cost = paid[item]?.ifAny { costs.assume(cost, for: item) } }
        let outcome = try save(
            order,
            replacing: before,
            costs: costs,
            origin,
            &state,
            &pending,
            &changes
        )
        guard !outcome.isRefusal else { return outcome }
        for units in adopted { try state.relabel(units, as: order.id) }
        for (index, cost) in costs.ofLines(order, items).enumerated() {
            guard let old = paid[items[index]] else { continue }
            let key = try levelKey(order.lines[index].sku, order.location, &state)
            pending.correct(
                .order(order.id),
                at: key,
                from: old,
                to: cost,
                adopted: command.entries
            )
        }
        try remember(command, for: order.id, &state)
        let lessons = try learn(from: command, found.number, origin, &state)
        guard origin.featureVersion >= .fourthRelease, !lessons.isEmpty else { return outcome }
        try raiseVersion(of: found, &state)
        costs = try state.costs(of: order)
        costs.invoices[costs.invoices.count - 1].lessons = lessons
        try state.setPurchasing(.orderCosts(costs), key: .orderCosts(order.id))
        return outcome
    }

    /// Counts the units that deliveries without an order brought of a new order's items as received.
    private static func adopt<State: LedgerRows>(
        _ entries: [UInt64],
        by order: inout PurchaseOrder,
        _ items: [ItemKey],
        _ adopted: inout [AdoptedUnits],
        _ state: inout State
    ) throws(State.Failure) -> Refusal? {
        let place = try state.locationKey(order.location)
        let indices = Dictionary(zip(items, 0...)) { first, _ in first }
        for entry in entries {
            guard let row = try state.delivery(entry, at: order.location), row.kind == .receive
            else {
                return .deliveryNotFound(entry)
            }
            let count = adopted.count
            for move in row.movements where move.key.location == place {
                guard let index = indices[move.key.item],
                    let goods = try state.delivered(by: row, to: move.key), goods.units > 0
                else { continue }
                order.lines[index].expect(goods.units)
                order.lines[index].received += goods.units
                adopted.append(AdoptedUnits(entry: entry, level: move.key, cost: goods.cost))
            }
            guard adopted.count == count else { continue }
            return .malformed(
                "entries",
                "names entry \(entry), which has none of the invoice's items, or was reversed, or belongs to an order already"
            )
        }
        return nil
    }

    private static func remember<State: LedgerRows>(
        _ command: BookInvoice,
        for order: PurchaseOrderID,
        _ state: inout State
    ) throws(State.Failure) {
        var invoice = Invoice(
            key: command.key,
            supplier: command.supplier,
            order: order,
            location: command.location,
            number: command.number,
            issued: command.issued,
            total: Money(
                amount: command.lines.reduce(0) { $0 + $1.cost },
                currency: command.currency
            ),
            booked: state.header.logTime
        )
        invoice.entries = command.entries
        let number = try state.takeNumber(of: .invoice)
        try state.setNumber(number, of: .invoice(command.key))
        try state.setPurchasing(.invoice(invoice), key: .invoice(number))
    }
}

extension PurchaseOrder {
    /// Returns the reason why the invoice can't be booked against this order, if there is one.
    fileprivate func mismatch(with invoice: BookInvoice) -> Refusal? {
        if state == .cancelled { return .purchaseOrderState(id, state) }
        if supplier != invoice.supplier {
            return .malformed("order", "is with supplier \(supplier), not with \(invoice.supplier)")
        }
        if location != invoice.location {
            return .malformed("order", "is for location \(location), not for \(invoice.location)")
        }
        if currency != invoice.currency {
            return .malformed(
                "currency",
                "must be \(currency), the currency of supplier \(supplier)"
            )
        }
        guard invoices.count >= LedgerLimits.invoicesPerOrderMax else { return nil }
        return .malformed(
            "order",
            "already has \(invoices.count) invoices; book the invoice without it"
        )
    }

    /// Adds the invoice's lines; an order that the invoice creates counts them as ordered.
    fileprivate mutating func bill(_ invoice: BookInvoice, isNew: Bool) {
        invoices.append(invoice.key)
        for (line, index) in zip(invoice.lines, lineIndices(of: invoice.lines.map(\.sku))) {
            lines[index].bill(line.quantity, cost: line.cost)
            if isNew {
                lines[index].ordered = lines[index].invoiced
                lines[index].cost = lines[index].invoicedCost
            }
        }
        guard isExpected else { return }
        for index in lines.indices {
            let due = lines[index].announced
            lines[index].expect(due)
            if invoice.isFinal { lines[index].cancelled += lines[index].open - due }
        }
    }
}

/// The units that a delivery without an order brought to a level, and that an invoice's order takes over.
private struct AdoptedUnits {
    var entry: UInt64
    var level: LevelKey
    var cost: CostedUnits
}

extension [AdoptedUnits] {
    fileprivate var cost: CostedUnits { reduce(into: CostedUnits()) { $0.add($1.cost) } }
}

extension LedgerRows {
    /// Makes the order the only name under which the units can be reversed or corrected.
    fileprivate mutating func relabel(
        _ units: AdoptedUnits,
        as order: PurchaseOrderID
    ) throws(Failure) {
        setDelivered(DeliveredUnits(order: order), by: units.entry, to: units.level)
        let old = CostOrigin(source: .entry(units.entry), location: units.level.location)
        let new = CostOrigin(source: .order(order), location: units.level.location)
        for level in levels(of: units.level.item) {
            try editSources(level) { sources in
                sources.parts.join(old, into: new)
                for index in sources.transits.indices {
                    sources.transits[index].parts.join(old, into: new)
                }
            }
        }
    }
}
