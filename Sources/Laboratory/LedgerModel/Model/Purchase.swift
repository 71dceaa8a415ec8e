import Ledger

/// A purchase order, with all that prices its goods and that is needed to take back its invoices.
struct Purchase: Sendable {
    /// An invoice that counts, with the order's lines before and after it.
    struct Bill {
        let key: InvoiceKey
        /// The order's state before the invoice, or nil if the invoice created it.
        let formerState: PurchaseOrder.State?
        let before: [PurchaseOrderLine]
        let after: [PurchaseOrderLine]
        var lessons = Table<SKU, NaiveLedger.Lesson>()

        /// Returns by how much the invoice raised a number of an item's line.
        func change(of number: (PurchaseOrderLine) -> Int64, _ sku: SKU) -> Int64 {
            number(after[sku]) - number(before[sku])
        }
    }

    var order: PurchaseOrder
    var bills: [Bill] = []
    /// The costs of the units that neither an invoice nor the order prices.
    var assumedCosts: [SKU: CostedUnits] = [:]
    /// The units that had arrived before a cost was assumed, which it doesn't price.
    var uncosted: [SKU: Quantity] = [:]
    /// Whether the order has closed only because the invoice that created it was taken back.
    var awaitsInvoice = false
    /// Whether the invoice that created the order was ever taken back while the order had not ended.
    var isUnordered = false

    /// Returns an item's kept units that the invoices price, oldest first, with their cost.
    func billedCost(of sku: SKU) -> CostedUnits {
        bills.reduce(into: CostedUnits()) { sum, bill in
            var billed = CostedUnits(
                units: bill.change(of: \.invoiced, sku),
                amount: bill.change(of: \.invoicedCost, sku)
            )
            sum.put(billed.take(order[sku].keptUnits - sum.units))
        }
    }

    /// Returns an item's kept units that have a cost, with that cost.
    func cost(of sku: SKU) -> CostedUnits {
        let (line, billed) = (order[sku], billedCost(of: sku))
        let rates = [
            line.cost.map { CostedUnits(units: line.ordered, amount: $0) },
            assumedCosts[sku],
            line.invoicedCost > 0
                ? CostedUnits(units: line.invoiced, amount: line.invoicedCost) : nil,
        ]
        guard let rate = rates.compactMap(\.self).first(where: { $0.units > 0 }) else {
            return billed
        }
        let left = line.cost == nil ? uncosted[sku] ?? 0 : 0
        let units = max(billed.units, line.keptUnits - left)
        let further = rate.cost(of: units) - rate.cost(of: billed.units)
        return CostedUnits(units: units, amount: billed.amount + further)
    }
}

extension [PurchaseOrderLine] {
    /// An item's line, which is added when it is first changed.
    subscript(sku: SKU) -> PurchaseOrderLine {
        get { first { $0.sku == sku } ?? PurchaseOrderLine(sku: sku, ordered: 0) }
        set {
            guard let index = firstIndex(where: { $0.sku == sku }) else { return append(newValue) }
            self[index] = newValue
        }
    }
}

extension PurchaseOrder {
    subscript(sku: SKU) -> PurchaseOrderLine {
        get { lines[sku] }
        set { lines[sku] = newValue }
    }

    var hasArrivals: Bool { lines.contains { $0.arrived > 0 } }

    /// Cancels the open units, also of a draft.
    mutating func end() {
        for index in lines.indices { lines[index].cancelled += lines[index].open }
        state = .cancelled
    }
}

extension PurchaseOrderLine {
    /// The model's own count of the units that have arrived, and did not go back to the supplier.
    var keptUnits: Quantity { received + rejected - returned }

    /// The units that invoices have announced, and that have not arrived.
    var coming: Quantity { max(0, invoiced - arrived) }

    /// Makes at least `units` open: first those that were cancelled, and then a surplus.
    mutating func open(_ units: Quantity) {
        cancelled -= min(cancelled, max(0, units - open))
        surplus += max(0, units - open)
    }

    /// Prices the ordered units, given the cost of others in ten-thousandths of a minor unit.
    mutating func setCost(_ fractions: Int64, per units: Quantity) {
        let exact = rounded(fractions, times: ordered, over: units)
        let whole = rounded(exact, times: 1, over: 10_000)
        cost = whole
        costFraction = exact - whole * 10_000
    }

    mutating func setCost(like line: PurchaseLine) {
        if let total = line.cost { setCost(total * 10_000, per: line.quantity) }
    }

    /// Orders another quantity, at the same cost for each unit.
    mutating func reorder(_ units: Quantity) {
        guard units != ordered else { return }
        let old = self
        (ordered, cancelled, cost) = (units, 0, nil)
        if let total = old.cost, min(units, old.ordered) > 0 {
            setCost(total * 10_000 + old.costFraction, per: old.ordered)
        }
        surplus = max(0, arrived - units, invoiced - units)
    }
}
