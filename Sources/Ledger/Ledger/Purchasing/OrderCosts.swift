/// What the ledger needs besides a purchase order to price its goods, and to take back its invoices.
///
/// The cost of a line's goods depends only on this record and the order, not on the sequence in which goods and
/// invoices came. So every change books the difference between the cost before and after it, and an undo is exact.
public struct OrderCosts: Equatable, Sendable {
    /// A cost for the units of an item that neither an invoice nor the order prices.
    struct Assumption: Equatable, Sendable {
        var item = ItemKey(0)
        var rate = CostedUnits()
        /// The units that had arrived before any cost was known, and stay uncosted until one is stated.
        var uncosted: Quantity = 0
    }

    /// The invoices that count, oldest first.
    var invoices: [InvoiceEffect] = []
    var assumptions: [Assumption] = []
    /// Whether the order ended only because the invoice that made it was taken back.
    var awaitsInvoice = false
    /// Whether the invoice that made the order was taken back, so that only other invoices ask for its goods.
    var isUnordered = false

    mutating func assume(_ rate: CostedUnits, for item: ItemKey, except uncosted: Quantity = 0) {
        assumptions.removeAll { $0.item == item }
        assumptions.append(Assumption(item: item, rate: rate, uncosted: uncosted))
    }

    /// Returns for each line, whose item is in `items`, the cost of the units that have arrived and were kept.
    ///
    /// The invoices price units in the order of their booking. Further units have the order's cost, or else the
    /// assumed one, or else the invoices' average. Without any of these they are uncosted.
    func ofLines(_ order: PurchaseOrder, _ items: [ItemKey]) -> [CostedUnits] {
        let assumed = Dictionary(assumptions.map { ($0.item, $0) }) { first, _ in first }
        let billed = billed(order, items)
        return order.lines.indices.map { index in
            let line = order.lines[index]
            var cost = billed[index]
            let average = CostedUnits(units: line.invoiced, amount: line.invoicedCost)
            let ordered = line.cost.map { CostedUnits(units: line.ordered, amount: $0) }
            let assumption = ordered?.ifAny == nil ? assumed[items[index]] : nil
            guard let rate = ordered?.ifAny ?? assumption?.rate ?? average.ifKnown else {
                return cost
            }
            let costed = max(cost.units, line.kept - (assumption?.uncosted ?? 0))
            let rest = rate.scaled(to: costed).amount - rate.scaled(to: cost.units).amount
            cost.add(CostedUnits(units: costed - cost.units, amount: rest))
            return cost
        }
    }

    /// Returns for each line the kept units that invoices price, with their cost.
    func billed(_ order: PurchaseOrder, _ items: [ItemKey]) -> [CostedUnits] {
        let parts = Dictionary(grouping: invoices.flatMap(\.lines), by: \.item)
        return zip(order.lines, items).map { line, item in
            var cost = CostedUnits()
            for part in parts[item] ?? [] {
                let whole = CostedUnits(units: part.quantity, amount: part.cost)
                cost.add(whole.scaled(to: min(part.quantity, line.kept - cost.units)))
            }
            return cost
        }
    }
}

/// What one invoice did to its order and its supplier.
struct InvoiceEffect: Equatable, Sendable {
    /// The change of one line of the order.
    struct Line: Equatable, Sendable {
        var item = ItemKey(0)
        var quantity: Quantity = 0
        var cost: Int64 = 0
        var surplus: Quantity = 0
        var cancelled: Quantity = 0
    }

    /// The number under which the invoice is stored, or 0 for the invoices that release 0.3.0 booked.
    var number: UInt32 = 0
    var lines: [Line] = []
    var lessons: [SupplierLesson] = []
    var madeOrder = false
    var placedDraft = false
}

extension InvoiceEffect {
    /// Creates the effect that turned `before` into `order`, whose lines have `items`.
    init(from before: PurchaseOrder?, to order: PurchaseOrder, _ items: [ItemKey]) {
        self.init(madeOrder: before == nil, placedDraft: before?.state == .draft)
        for (index, new) in order.lines.enumerated() {
            let old = before?.line(at: index) ?? PurchaseOrderLine(sku: new.sku, ordered: 0)
            let line = Line(
                item: items[index],
                quantity: new.invoiced - old.invoiced,
                cost: new.invoicedCost - old.invoicedCost,
                surplus: new.surplus - old.surplus,
                cancelled: new.cancelled - old.cancelled
            )
            if line != Line(item: items[index]) { lines.append(line) }
        }
    }
}

extension LedgerRows {
    /// Returns the item of each line, all of which must exist.
    mutating func items(of order: PurchaseOrder) throws(Failure) -> [ItemKey] {
        try order.lines.map { line throws(Failure) in
            try LedgerRules.levelKey(line.sku, order.location, &self).item
        }
    }

    /// Returns an order's costs, which for invoices of release 0.3.0 are derived from the order's sums.
    mutating func costs(of order: PurchaseOrder) throws(Failure) -> OrderCosts {
        if case .orderCosts(let costs)? = try purchasing(.orderCosts(order.id)) { return costs }
        guard !order.invoices.isEmpty else { return OrderCosts() }
        var effect = InvoiceEffect()
        for (line, item) in zip(order.lines, try items(of: order)) where line.invoiced > 0 {
            let due = line.announced
            effect.lines += [
                InvoiceEffect.Line(
                    item: item,
                    quantity: line.invoiced - due,
                    cost: line.invoicedCost - line.dueCost
                ),
                InvoiceEffect.Line(
                    item: item,
                    quantity: due,
                    cost: line.dueCost,
                    surplus: line.surplus
                ),
            ]
        }
        return OrderCosts(invoices: [effect])
    }
}

extension LedgerRules {
    /// Books the change in the cost of an order's goods, and returns the order's new costs.
    ///
    /// Goods that arrive without any price take the item's last known cost, which the order remembers.
    static func price<State: LedgerRows>(
        _ order: inout PurchaseOrder,
        since before: PurchaseOrder?,
        _ edited: OrderCosts?,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> OrderCosts {
        var stored = OrderCosts()
        if let before { stored = try state.costs(of: before) }
        var costs = edited ?? stored
        let items = try state.items(of: order)
        for (index, billed) in costs.billed(order, items).enumerated() {
            order.lines[index].dueCost = order.lines[index].invoicedCost - billed.amount
        }
        guard let before, before.state != .draft, let place = try state.locationKey(order.location)
        else { return costs }
        let isForeign = try state.costCurrency() ?? order.currency != order.currency
        guard !isForeign else { return costs }
        let (old, priced) = (stored.ofLines(before, items), costs.ofLines(order, items))
        let assumed = Set(costs.assumptions.map(\.item))
        var unpriced = Set<Int>()
        for (index, line) in order.lines.enumerated()
        where priced[index].units < line.kept && !assumed.contains(items[index]) {
            let kept = before.line(at: index)?.kept ?? 0
            let key = LevelKey(location: place, item: items[index])
            guard line.kept > kept, let rate = try state.lastKnownCost(at: key) else { continue }
            costs.assume(rate, for: key.item, except: kept > 0 ? kept - old[index].units : 0)
            unpriced.insert(index)
        }
        let new = costs.ofLines(order, items)
        // A unit that has got a cost keeps one, and one that has left takes no later delivery's.
        let uncosted = Dictionary(zip(items, zip(order.lines, new).map { $0.kept - $1.units })) {
            first,
            _ in first
        }
        for index in costs.assumptions.indices {
            costs.assumptions[index].uncosted = uncosted[costs.assumptions[index].item] ?? 0
        }
        for (index, line) in order.lines.enumerated() {
            let key = LevelKey(location: place, item: items[index])
            let was = index < old.count ? old[index] : CostedUnits()
            if line.kept > before.line(at: index)?.kept ?? 0 {
                var lot = new[index]
                lot.add(-was)
                let currency = unpriced.contains(index) ? nil : order.currency
                pending.deliver(lot, from: .order(order.id), to: key, currency: currency)
            } else if new[index] != was {
                pending.correct(.order(order.id), at: key, from: was, to: new[index])
            }
        }
        return costs
    }
}
