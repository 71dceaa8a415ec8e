/// The rules that book deliveries and invoices against purchase orders.
extension LedgerRules {
    /// Books a delivery; a fact is booked even beyond the tolerance or after the order has ended, with a conflict.
    static func receivePurchase<State: LedgerRows>(
        _ command: ReceivePurchase,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let before = try state.purchaseOrder(command.order),
            before.location == command.location
        else { return .refused(.purchaseOrderNotFound(command.order)) }
        if !before.isExpected {
            let refusal = Refusal.purchaseOrderState(before.id, before.state)
            guard pending.isFact, before.state != .draft else {
                return .refused(refusal)
            }
            pending.mismatch = refusal.reason
        }
        var order = before
        for arrival in order.receive(command) {
            let (line, units) = (arrival.line, arrival.units)
            guard try state.itemKey(line.sku) != nil else {
                return .refused(.itemNotFound(line.sku))
            }
            let key = try levelKey(line.sku, order.location, &state)
            let level = MergedLine(
                sku: line.sku,
                location: order.location,
                key: key,
                quantity: units
            )
            if let refusal = try unusable(level, to: pending.purpose(.correct), &state) {
                return .refused(refusal)
            }
            if units > arrival.allowed {
                let refusal = Refusal.exceedsOrdered(
                    line.sku,
                    allowed: arrival.allowed,
                    state.measure(of: line.sku)
                )
                guard pending.isFact, arrival.index < LedgerLimits.linesMax else {
                    return .refused(refusal)
                }
                pending.mismatch = pending.mismatch ?? refusal.reason
                pending.mismatchedItem = pending.mismatchedItem ?? line.sku
            }
            let slot = try pending.slot(of: key, &state)
            guard pending.add(units, to: .onHand, slot),
                pending.add(line.rejected, to: .unavailable, slot)
            else { return .refused(.quantityOverflow(line.sku, order.location)) }
            if let cost = arrival.cost {
                pending.purchase(
                    units,
                    at: key,
                    costing: Money(amount: cost, currency: order.currency)
                )
            }
        }
        return try save(order, replacing: before, &state, &pending, &changes)
    }

    /// Books an invoice against its order or a new one; a closed order records it, but expects nothing more.
    static func bookInvoice<State: LedgerRows>(
        _ command: BookInvoice,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        if let number = try state.number(of: .invoice(command.key)),
            case .invoice(let booked)? = try state.purchasing(.invoice(number))
        {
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
        let outcome = try save(order, replacing: before, &state, &pending, &changes)
        guard !outcome.isRefusal else { return outcome }
        let changedItems = try remember(command, for: order.id, found.number, &state)
        // Otherwise an edit that expects the old version would overwrite what the invoice has just added.
        if changedItems, origin.featureVersion >= .fourthRelease {
            var supplier = found.supplier
            supplier.version += 1
            try state.setPurchasing(.supplier(supplier), key: .supplier(found.number))
        }
        return outcome
    }

    /// Stores the invoice, and the code, pack size and cost of each of its lines; returns whether an item has changed.
    private static func remember<State: LedgerRows>(
        _ command: BookInvoice,
        for order: PurchaseOrderID,
        _ supplier: UInt32,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        let invoice = Invoice(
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
        let number = try state.takeNumber(of: .invoice)
        try state.setNumber(number, of: .invoice(command.key))
        try state.setPurchasing(.invoice(invoice), key: .invoice(number))
        var changedItems = false
        for line in command.lines {
            let key = try levelKey(line.sku, command.location, &state).item
            let entries = try state.supplierItems(supplier, key)
            let listed = entries.first
            // A line without a code says nothing about packs, so it only updates the cost of the listed pack.
            var item = SupplierItem(
                sku: line.sku,
                code: line.code,
                packSize: line.packSize,
                packUnit: line.packUnit
            )
            item = withPack(item, entries, state.measure(of: line.sku))
            if line.code.isEmpty, let listed { item = listed }
            // Free goods don't make the next order free.
            item.packCost =
                line.cost > 0
                ? line.cost.cost(of: item.packSize, per: line.quantity)
                : listed?.cost(of: item.packSize)
            try remember(item, key, of: supplier, &state)
            changedItems = changedItems || item != listed
        }
        return changedItems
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
            let due = max(0, lines[index].invoiced - lines[index].arrived)
            lines[index].expect(due)
            if invoice.isFinal { lines[index].cancelled += lines[index].open - due }
        }
    }
}
