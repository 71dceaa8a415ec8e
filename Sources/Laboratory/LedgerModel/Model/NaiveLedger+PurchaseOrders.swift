import Ledger

/// The model's rules for purchase orders, their deliveries and their invoices.
extension NaiveLedger {
    mutating func create(_ command: CreatePurchaseOrder) throws(Refused) -> Outcome {
        var order = try newOrder(from: command.supplier, to: command.location)
        try fill(&order, with: command.lines)
        try requireCostCurrency([order.currency])
        (order.expected, order.note) = (command.expected, command.note)
        if command.isPlaced { place(&order, utcOffset: command.utcOffset) }
        return try change(order)
    }

    private func newOrder(
        from id: SupplierID,
        to location: LocationID
    ) throws(Refused) -> PurchaseOrder {
        let supplier = try require(suppliers[id], else: .supplierNotFound(id))

        var order = PurchaseOrder(
            id: PurchaseOrderID(number: UInt32(purchaseOrders.keys.count + 1)),
            supplier: id,
            supplierName: supplier.name,
            location: location,
            currency: supplier.currency,
            created: time
        )
        order.tolerance = supplier.tolerance
        return order
    }

    private func fill(_ order: inout PurchaseOrder, with lines: [PurchaseLine]) throws(Refused) {
        try require(lines.map { Pair($0.sku, order.location) }, to: .add)
        let listed = supplierItems[order.supplier] ?? [:]
        order.lines = lines.map { line in
            let pack = listed[line.sku]?.first
            let cost = pack?.packCost.map {
                rounded($0, times: line.quantity, over: pack?.packSize ?? 1)
            }
            return newLine(line.sku, ordered: line.quantity, cost: line.cost ?? cost)
        }
    }

    private func newLine(_ sku: SKU, ordered: Quantity, cost: Int64? = nil) -> PurchaseOrderLine {
        var line = PurchaseOrderLine(sku: sku, ordered: ordered, cost: cost)
        line.measure = Measure(unit: items[sku]?.unit ?? "", decimals: decimals(of: sku))
        return line
    }

    private func place(_ order: inout PurchaseOrder, utcOffset: Int32) {
        let today = max(0, Int64(time.microseconds / 1_000_000) + Int64(utcOffset)) / 86_400
        let lead = suppliers[order.supplier]?.leadDays ?? 0
        order.expected = order.expected ?? CalendarDate(days: UInt32(today) + lead)
        order.state = .ordered
    }

    mutating func update(_ command: UpdatePurchaseOrder) throws(Refused) -> Outcome {
        let id = command.order
        var order = try require(purchaseOrders[id], else: .purchaseOrderNotFound(id))
        try require(version: order.version, toBe: command.expectedVersion)
        let states: [PurchaseOrder.State] =
            switch command.action {
            case .place: [.draft]
            case .cancel: [.draft, .ordered]
            case .close: [.ordered, .partlyReceived]
            case nil: [.draft, .ordered, .partlyReceived]
            }
        try require(
            states.contains(order.state) && (command.lines == nil || order.state == .draft),
            else: .purchaseOrderState(id, order.state)
        )
        if let lines = command.lines { try fill(&order, with: lines) }
        order.expected = command.expected ?? order.expected
        order.note = command.note ?? order.note
        switch command.action {
        case .place: place(&order, utcOffset: command.utcOffset)
        case .cancel, .close: order.cancelOpenUnits()
        case nil: break
        }
        return try change(order)
    }

    mutating func receive(_ delivery: ReceivePurchase) throws(Refused) -> Outcome {
        let id = delivery.order
        let own = purchaseOrders[id].flatMap { $0.location == delivery.location ? $0 : nil }
        var order = try require(own, else: .purchaseOrderNotFound(id))
        if !order.isExpected {
            let isLate = booking != nil && order.state != .draft
            try require(isLate, else: .purchaseOrderState(id, order.state))
            booking?.mismatch = (.purchaseOrderState, nil)
        }
        let lines =
            delivery.lines.isEmpty
            ? order.lines.filter { $0.open > 0 }.map { DeliveryLine(sku: $0.sku, ok: $0.open) }
            : delivery.lines
        for arrival in lines {
            try require([Pair(arrival.sku, order.location)], to: .take)
            let index = index(of: arrival.sku, in: &order)
            var line = order.lines[index]
            let units = arrival.ok + arrival.rejected
            let tolerated = line.ordered + line.ordered * Quantity(order.tolerance) / 100
            let allowed = max(line.open, max(tolerated, line.invoiced) - line.arrived)
            if units > allowed {
                let refusal = Refusal.exceedsOrdered(line.sku, allowed: allowed, line.measure)
                try require(booking != nil, else: refusal)
                let earlier = booking?.mismatch
                booking?.mismatch = (earlier?.reason ?? .exceedsOrdered, earlier?.sku ?? line.sku)
            }
            let cost = line.takeCost(of: units).map { Money(amount: $0, currency: order.currency) }
            line.open(units)
            line.received += arrival.ok
            line.rejected += arrival.rejected
            order.lines[index] = line
            purchase([(units, cost)], at: Pair(line.sku, order.location))
            addUnavailable(arrival.rejected, at: Pair(line.sku, order.location))
        }
        if delivery.closes { order.cancelOpenUnits() }
        return try change(order)
    }

    /// Finds an item's line, and adds one if the item wasn't ordered.
    private func index(of sku: SKU, in order: inout PurchaseOrder) -> Int {
        if let index = order.lines.firstIndex(where: { $0.sku == sku }) { return index }
        order.lines.append(newLine(sku, ordered: 0))
        return order.lines.count - 1
    }

    mutating func book(_ invoice: BookInvoice) throws(Refused) -> Outcome {
        if let known = invoices[invoice.key] { throw Refused(.invoiceExists(invoice.key, known)) }
        var order = try order(of: invoice)
        try require(invoice.currency == order.currency, else: .anyMalformed)
        try require(invoice.lines.map { Pair($0.sku, order.location) }, to: .record)
        if invoice.order == nil { try requireCostCurrency([order.currency]) }
        let isClosed = order.state == .closed
        if !isClosed { order.expected = invoice.expected ?? order.expected }
        if order.state == .draft { place(&order, utcOffset: invoice.utcOffset) }
        for billed in invoice.lines {
            let index = index(of: billed.sku, in: &order)
            if invoice.order == nil {
                order.lines[index].ordered += billed.quantity
                order.lines[index].cost = (order.lines[index].cost ?? 0) + billed.cost
            }
            order.lines[index].bill(billed)
            let line = order.lines[index]
            if !isClosed { order.lines[index].open(line.invoiced - line.arrived) }
        }
        for (index, line) in order.lines.enumerated() where invoice.isFinal {
            order.lines[index].cancelled += max(
                0,
                min(line.open, line.arrived + line.open - line.invoiced)
            )
        }
        remember(invoice)
        order.invoices.append(invoice.key)
        invoices[invoice.key] = order.id
        return try change(order)
    }

    private func order(of invoice: BookInvoice) throws(Refused) -> PurchaseOrder {
        guard let id = invoice.order else {
            return try newOrder(from: invoice.supplier, to: invoice.location)
        }
        try require(suppliers[invoice.supplier] != nil, else: .supplierNotFound(invoice.supplier))
        let order = try require(purchaseOrders[id], else: .purchaseOrderNotFound(id))
        try require(order.state != .cancelled, else: .purchaseOrderState(id, .cancelled))
        try require(
            (order.location, order.supplier) == (invoice.location, invoice.supplier),
            else: .anyMalformed
        )
        return order
    }

    /// Updates the supplier's codes, packs and costs from an invoice.
    private mutating func remember(_ invoice: BookInvoice) {
        var hasChanged = false
        for line in invoice.lines {
            let listed = supplierItems[invoice.supplier]?[line.sku] ?? []
            var item = newEntry(
                for: line.sku,
                like: listed.first { $0.code == line.code } ?? listed.first
            )
            item.code = line.code
            if line.packSize > 0 { (item.packSize, item.packUnit) = (line.packSize, line.packUnit) }
            // A line without a code only updates the cost of the first entry.
            if line.code.isEmpty, let first = listed.first { item = first }
            // Free goods leave the cost of a unit as it was.
            let old = listed.first.flatMap { first in
                first.packCost.map { CostedUnits(units: first.packSize, amount: $0) }
            }
            let paid = line.cost > 0 ? CostedUnits(units: line.quantity, amount: line.cost) : old
            item.packCost = paid?.cost(of: item.packSize)
            hasChanged = hasChanged || item != listed.first
            list(item, at: invoice.supplier)
        }
        if hasChanged { suppliers[invoice.supplier]?.version += 1 }
    }

    /// Stores the next version of an order, in the state that its lines imply.
    private mutating func change(_ order: PurchaseOrder) throws(Refused) -> Outcome {
        let before = purchaseOrders[order.id].flatMap { $0.isExpected ? $0.lines : nil } ?? []
        let moreIncoming = order.lines.filter { line in
            order.isExpected && line.open > before.first { $0.sku == line.sku }?.open ?? 0
        }
        try require(moreIncoming.map { Pair($0.sku, order.location) }, to: .add)
        var order = order
        let hasArrived = order.lines.contains { $0.arrived > 0 }
        if order.lines.allSatisfy({ $0.open == 0 }) {
            order.state = hasArrived ? .closed : .cancelled
        } else if hasArrived {
            order.state = .partlyReceived
        }
        order.version += 1
        purchaseOrders[order.id] = order
        return .purchaseOrder(order)
    }
}

extension PurchaseOrder {
    fileprivate mutating func cancelOpenUnits() {
        for index in lines.indices { lines[index].cancelled += lines[index].open }
    }
}

extension PurchaseOrderLine {
    /// Makes at least `units` open: first those that were cancelled, and then a surplus.
    fileprivate mutating func open(_ units: Quantity) {
        cancelled -= min(cancelled, max(0, units - open))
        surplus += max(0, units - open)
    }

    /// Adds an invoice's line, of whose cost only the share of the units still to come is due.
    fileprivate mutating func bill(_ line: InvoiceLine) {
        invoiced += line.quantity
        invoicedCost += line.cost
        let coming = max(0, min(line.quantity, invoiced - arrived))
        dueCost += rounded(line.cost, times: coming, over: line.quantity)
    }

    /// Returns the cost of the next units to arrive, or nil if it is unknown.
    fileprivate mutating func takeCost(of units: Quantity) -> Int64? {
        guard invoiced > 0 else {
            // Shares are cumulative, so that several deliveries add up to the order's cost.
            return cost.map {
                rounded($0, times: arrived + units, over: ordered)
                    - rounded($0, times: arrived, over: ordered)
            }
        }
        var due = CostedUnits(units: max(0, invoiced - arrived), amount: dueCost)
        let billed = due.take(units)
        dueCost = due.amount
        return billed.amount + rounded(invoicedCost, times: units - billed.units, over: invoiced)
    }
}
