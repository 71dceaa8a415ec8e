import Ledger

/// The model's rules for purchase orders and their deliveries.
extension NaiveLedger {
    var purchaseOrders: [PurchaseOrder] { purchases.values.map(\.order) }

    func purchase(_ id: PurchaseOrderID, at location: LocationID?) throws(Refused) -> Purchase {
        let purchase = try require(purchases[id], else: .purchaseOrderNotFound(id))
        let isHere = location ?? purchase.order.location == purchase.order.location
        try require(isHere, else: .purchaseOrderNotFound(id))
        return purchase
    }

    mutating func create(_ command: CreatePurchaseOrder) throws(Refused) -> Outcome {
        var order = try newOrder(from: command.supplier, to: command.location)
        try edit(&order, to: command.lines)
        (order.expected, order.note) = (command.expected, command.note)
        if command.isPlaced { place(&order, utcOffset: command.utcOffset) }
        return try change(Purchase(order: order))
    }

    func newOrder(from id: SupplierID, to location: LocationID) throws(Refused) -> PurchaseOrder {
        let supplier = try require(suppliers[id], else: .supplierNotFound(id))
        var order = PurchaseOrder(
            id: PurchaseOrderID(number: UInt32(purchases.keys.count + 1)),
            supplier: id,
            supplierName: supplier.name,
            location: location,
            currency: supplier.currency,
            created: time
        )
        order.tolerance = supplier.tolerance
        return order
    }

    /// Replaces an order's lines; those of a placed order that are left out keep the units that have arrived.
    private func edit(_ order: inout PurchaseOrder, to lines: [PurchaseLine]) throws(Refused) {
        try require(
            lines.map { Pair($0.sku, order.location) },
            to: order.state == .draft ? .add : .record
        )
        if order.state == .draft {
            let former = order.lines
            order.lines = lines.map { ($0.cost == nil ? [] : former)[$0.sku] }
        }
        for line in order.lines where !lines.contains(where: { $0.sku == line.sku }) {
            order[line.sku].reorder(min(line.arrived, line.ordered))
        }
        for line in lines {
            let old = order[line.sku]
            try require(line.quantity >= min(old.arrived, old.ordered), else: .anyMalformed)
            add(line, to: &order)
        }
    }

    private func add(_ line: PurchaseLine, to order: inout PurchaseOrder) {
        let listed = supplierItems[order.supplier]?[line.sku]?.first
        order[line.sku].reorder(line.quantity)
        if line.cost != order[line.sku].cost { order[line.sku].setCost(like: line) }
        guard order[line.sku].cost == nil, let listed, let pack = listed.packCost else { return }
        let exact = pack * 10_000 + listed.packCostFraction
        if exact > 0 { order[line.sku].setCost(exact, per: listed.packSize) }
    }

    private func reopen(_ order: inout PurchaseOrder, for lines: [PurchaseLine]?) throws(Refused) {
        try require((lines ?? []).map { Pair($0.sku, order.location) }, to: .record)
        for line in order.lines where lines == nil {
            let lacking = max(line.ordered, line.invoiced) - line.arrived
            order[line.sku].open(lacking + max(line.rejected, line.returned))
        }
        for line in lines ?? [] {
            let old = order[line.sku]
            order[line.sku].open(line.quantity)
            if max(old.ordered, old.arrived, old.invoiced) == 0 {
                add(line, to: &order)
                continue
            }
            var same = old
            same.reorder(line.quantity)
            guard line.cost != nil, line.cost != same.cost else { continue }
            try require(old.cost == nil || old.keptUnits <= old.invoiced, else: .anyMalformed)
            if old.ordered == 0 { order[line.sku].reorder(old.arrived + order[line.sku].open) }
            order[line.sku].setCost(like: line)
        }
        try require(order.lines.contains { $0.open > 0 }, else: .anyMalformed)
    }

    func place(_ order: inout PurchaseOrder, utcOffset: Int32) {
        let today = max(0, Int64(time.microseconds / 1_000_000) + Int64(utcOffset)) / 86_400
        let lead = suppliers[order.supplier]?.leadDays ?? 0
        order.expected = order.expected ?? CalendarDate(days: UInt32(today) + lead)
        order.state = .ordered
    }

    mutating func update(_ command: UpdatePurchaseOrder) throws(Refused) -> Outcome {
        var purchase = try purchase(command.order, at: nil)
        var order = purchase.order
        try require(version: order.version, toBe: command.expectedVersion)
        let states: [PurchaseOrder.State] =
            switch command.action {
            case .place: [.draft]
            case .cancel: [.draft, .ordered]
            case .close: [.ordered, .partlyReceived]
            case .reopen: [.ordered, .partlyReceived, .closed, .cancelled]
            case nil: [.draft, .ordered, .partlyReceived]
            }
        try require(states.contains(order.state), else: .purchaseOrderState(order.id, order.state))
        if command.action == .reopen {
            try reopen(&order, for: command.lines)
            if !order.isExpected { order.expected = nil }
        } else if let lines = command.lines {
            try edit(&order, to: lines)
        }
        order.expected = command.expected ?? order.expected
        order.note = command.note ?? order.note
        switch command.action {
        case .place, .reopen: place(&order, utcOffset: command.utcOffset)
        case .cancel, .close: order.end()
        case nil: break
        }
        purchase.order = order
        return try change(purchase)
    }

    mutating func receive(_ delivery: ReceivePurchase) throws(Refused) -> Outcome {
        var purchase = try purchase(delivery.order, at: delivery.location)
        let order = purchase.order
        if !order.isExpected {
            let isLate = booking != nil && order.state != .draft
            try require(isLate, else: .purchaseOrderState(order.id, order.state))
            booking?.mismatch = (.purchaseOrderState, nil)
        }
        let lines =
            delivery.lines.isEmpty
            ? order.lines.filter { $0.open > 0 }.map { DeliveryLine(sku: $0.sku, ok: $0.open) }
            : delivery.lines
        for arrival in lines {
            let pair = Pair(arrival.sku, order.location)
            try require([pair], to: .take)
            var line = order[arrival.sku]
            let tolerated = line.ordered + line.ordered * Quantity(order.tolerance) / 100
            let allowed = max(line.open, max(tolerated, line.invoiced) - line.keptUnits)
            if arrival.units > allowed {
                let refusal = Refusal.exceedsOrdered(
                    line.sku,
                    allowed: allowed,
                    measure(of: line.sku)
                )
                try require(booking != nil, else: refusal)
                let earlier = booking?.mismatch
                booking?.mismatch = (earlier?.reason ?? .exceedsOrdered, earlier?.sku ?? line.sku)
            }
            line.open(arrival.units)
            line.received += arrival.ok
            line.rejected += arrival.rejected
            purchase.order[line.sku] = line
            addUnavailable(arrival.rejected, at: pair)
        }
        if delivery.closes { purchase.order.end() }
        return try change(purchase)
    }

    /// Stores the next version of an order in the state that its lines imply, and books its goods and their cost.
    mutating func change(_ edited: Purchase) throws(Refused) -> Outcome {
        var purchase = edited
        let before = purchases[edited.order.id]
        if purchase.order.state != .draft {
            let isOpen = purchase.order.lines.contains { $0.open > 0 }
            purchase.order.state =
                purchase.order.hasArrivals
                ? (isOpen ? .partlyReceived : .closed) : (isOpen ? .ordered : .cancelled)
        }
        let order = purchase.order
        try requirePossible(order, after: before?.order)
        for line in order.lines {
            if let before { bookGoods(of: line.sku, &purchase, since: before) }
            purchase.order[line.sku].measure = measure(of: line.sku)
            purchase.order[line.sku].dueCost =
                line.invoicedCost - purchase.billedCost(of: line.sku).amount
        }
        let isPriced = order.lines.contains { $0.cost != nil || $0.invoiced > 0 }
        if isPriced || !purchase.assumedCosts.isEmpty, isCostCurrency(order.currency) {
            valuation.currency = order.currency
        }
        purchase.order.lines.removeAll { max($0.ordered, $0.surplus, $0.invoiced) == 0 }
        purchase.order.version += 1
        purchases[order.id] = purchase
        return .purchaseOrder(purchase.order)
    }

    /// Refuses more goods in a foreign currency, of an archived item or for a closed location, and outdated units.
    private func requirePossible(
        _ order: PurchaseOrder,
        after before: PurchaseOrder?
    ) throws(Refused) {
        let old = before?.lines ?? []
        let grows = zip(old, order.lines).contains { old, new in
            let changes = [new.keptUnits - old.keptUnits, new.invoiced - old.invoiced]
            return changes == [0, 0] ? new.open > old.open : changes.contains { $0 > 0 }
        }
        if booking == nil, grows || order.lines.count > old.count {
            try requireCostCurrency([order.currency])
        }
        for line in order.lines {
            let isOutdated = old.contains {
                $0.sku == line.sku && $0.measure != measure(of: line.sku)
            }
            try require(!isOutdated, else: .anyMalformed)
            if order.isExpected, line.open > (before?.isExpected == true ? old[line.sku].open : 0) {
                try require([Pair(line.sku, order.location)], to: .add)
            }
        }
    }

    /// Books the difference in the number and the cost of an item's kept units.
    private mutating func bookGoods(of sku: SKU, _ purchase: inout Purchase, since before: Purchase)
    {
        let (pair, kept) = (Pair(sku, purchase.order.location), purchase.order[sku].keptUnits)
        let units = kept - before.order[sku].keptUnits
        guard isCostCurrency(purchase.order.currency) else {
            if units != 0 { correct(by: units, at: pair, as: .purchase) }
            return
        }
        var isStated = true
        let old = before.cost(of: sku)
        if units > 0, purchase.cost(of: sku).units < kept, purchase.assumedCosts[sku] == nil,
            let rate = lastKnownCost(at: pair)
        {
            (purchase.assumedCosts[sku], isStated) = (rate, false)
            purchase.uncosted[sku] = kept - units - old.units
        }
        let new = purchase.cost(of: sku)
        if purchase.assumedCosts[sku] != nil { purchase.uncosted[sku] = kept - new.units }
        let source = DeliveryTraces.Source.order(purchase.order.id)
        if units > 0 {
            let lot = CostedUnits(units: new.units - old.units, amount: new.amount - old.amount)
            deliver(units, costed: lot, from: source, at: pair, isStated: isStated)
        } else if new == old {
            if units < 0 { remove(-units, at: pair, as: .purchase) }
        } else if units < 0 {
            let lot = CostedUnits(units: old.units - new.units, amount: old.amount - new.amount)
            takeOut(-units, costed: lot, at: pair)
        } else {
            correct(source, at: pair, from: old, to: new)
        }
    }
}
