import Ledger

/// The model's rules for reversing a delivery, and for correcting its cost.
extension NaiveLedger {
    /// A delivery without an order, or an opening cost, with the units of each level that are still booked.
    struct Delivery {
        typealias Goods = (units: Quantity, costed: CostedUnits)

        let time: LogTime
        let isOpening: Bool
        var goods = Table<Pair, Goods>()
        /// The levels whose goods an invoice's order has taken over.
        var adopted: Set<Pair> = []
    }

    /// Records what the current journal row has brought to a level.
    mutating func noteDelivery(of goods: Delivery.Goods, at pair: Pair) {
        guard let row else { return }
        var delivery =
            deliveries[row.sequence] ?? Delivery(time: time, isOpening: row.kind == .setOpeningCost)
        delivery.goods[pair] = goods
        deliveries[row.sequence] = delivery
    }

    func delivery(_ entry: UInt64, at location: LocationID) throws(Refused) -> Delivery {
        let delivery = try require(deliveries[entry], else: .deliveryNotFound(entry))
        let isHere = delivery.goods.keys.contains { $0.location == location }
        try require(isHere && delivery.time >= retention.horizon, else: .deliveryNotFound(entry))
        return delivery
    }

    /// Returns what is still booked of an entry's units, or nil if the item has got another unit since.
    func goods(of entry: UInt64, at pair: Pair) -> Delivery.Goods? {
        let isOutdated = items[pair.sku]?.unitChanges.contains { $0.sequence > entry } == true
        return isOutdated ? nil : deliveries[entry]?.goods[pair] ?? (0, CostedUnits())
    }

    // MARK: - Reversals

    mutating func reverse(_ command: ReverseDelivery) throws(Refused) -> Outcome {
        if let id = command.order { return try reverse(command, of: id) }
        let (entry, location) = (command.entry, command.location)
        var lines = command.lines
        if entry > 0 {
            let delivery = try delivery(entry, at: location)
            try require(!delivery.isOpening, else: .deliveryNotFound(entry))
            for pair in delivery.adopted where pair.location == location {
                let isNamed = lines.isEmpty || lines.contains { $0.sku == pair.sku }
                try require(!isNamed || goods(of: entry, at: pair) == nil, else: .anyMalformed)
            }
            for pair in delivery.goods.keys where command.lines.isEmpty && pair.location == location
            {
                let rest = try require(goods(of: entry, at: pair), else: .deliveryNotFound(entry))
                if rest.units > 0 { lines.append(DeliveryLine(sku: pair.sku, ok: rest.units)) }
            }
        }
        try requireOnShelf(lines, for: command)
        for line in lines {
            let pair = Pair(line.sku, location)
            addUnavailable(-line.rejected, at: pair)
            guard entry > 0 else {
                if remove(line.units, at: pair, as: .purchase).units < line.units {
                    valuation.returnedUncosted.insert(pair.sku)
                }
                continue
            }
            var goods = try require(goods(of: entry, at: pair), else: .deliveryNotFound(entry))
            try require(
                line.units <= goods.units,
                else: .exceedsDelivered(line.sku, allowed: goods.units, measure(of: line.sku))
            )
            let lot = goods.costed.take(line.units - (goods.units - goods.costed.units))
            goods.units -= line.units
            deliveries[entry]?.goods[pair] = goods
            takeOut(line.units, costed: lot, at: pair)
        }
        return .levels(views(lines.map { Pair($0.sku, location) }))
    }

    private mutating func reverse(
        _ command: ReverseDelivery,
        of id: PurchaseOrderID
    ) throws(Refused) -> Outcome {
        var purchase = try purchase(id, at: command.location)
        let before = purchase.order
        let kept = before.lines.filter { $0.keptUnits > 0 }.map { line in
            let damaged = max(0, line.rejected - line.returned)
            return DeliveryLine(sku: line.sku, ok: line.keptUnits - damaged, rejected: damaged)
        }
        let lines = command.lines.isEmpty ? kept : command.lines
        for taken in lines {
            try require(items[taken.sku] != nil, else: .itemNotFound(taken.sku))
            var line = purchase.order[taken.sku]
            var limits = [(taken.units, line.keptUnits)]
            if command.isReturn {
                line.returned += taken.units
            } else {
                limits += [(taken.ok, line.received), (taken.rejected, line.rejected)]
                line.received -= taken.ok
                line.rejected -= taken.rejected
                // The surplus that invoices have announced stays.
                let announced = min(line.surplus, max(0, line.invoiced - line.ordered))
                line.surplus = max(announced, line.surplus - taken.units)
            }
            for (units, limit) in limits {
                try require(
                    units <= limit,
                    else: .exceedsDelivered(taken.sku, allowed: limit, measure(of: taken.sku))
                )
            }
            purchase.order[taken.sku] = line
        }
        if !before.isOpen, before.lines.contains(where: { $0.cancelled > 0 }) {
            purchase.order.end()
        }
        for line in purchase.order.lines where purchase.isUnordered {
            let unwanted = max(0, line.open - max(line.coming, before[line.sku].open))
            purchase.order[line.sku].cancelled += unwanted
            if unwanted > 0, purchase.order.hasArrivals { purchase.awaitsInvoice = true }
        }
        try requireOnShelf(lines, for: command)
        for line in lines { addUnavailable(-line.rejected, at: Pair(line.sku, command.location)) }
        return try change(purchase)
    }

    private func requireOnShelf(
        _ lines: [DeliveryLine],
        for command: ReverseDelivery
    ) throws(Refused) {
        try require(!lines.isEmpty, else: .anyMalformed)
        try require(lines.map { Pair($0.sku, command.location) }, to: .take)
        func intact(_ pair: Pair) -> Quantity {
            command.isReturn ? level(pair).free : onHand(pair) - unavailable(pair)
        }
        var (short, damaged): ([Sum], [Sum]) = ([], [])
        for line in lines {
            let pair = Pair(line.sku, command.location)
            if line.ok > max(0, intact(pair)) || line.units > onHand(pair) {
                short.append((pair, line.units))
            } else {
                damaged.append((pair, line.rejected))
            }
        }
        try require(damaged, atMost: unavailable, else: Refusal.exceedsUnavailable)
        try require(short, atMost: intact, else: Refusal.insufficientStock)
    }

    /// Takes units off the shelf that came with the cost of `lot`, by which purchases fall.
    mutating func takeOut(_ units: Quantity, costed lot: CostedUnits, at pair: Pair) {
        shelves[pair, default: StockLevel()].onHand -= units
        let stock = valuation.levels[pair]?.costed ?? CostedUnits()
        let left = min(max(0, stock.units - lot.units), onHand(pair))
        // Units that came without a cost and have got one since leave with their share of the stock's value.
        let others = max(0, stock.units - left - lot.units)
        var total = -lot.amount...(-lot.amount)
        if others > 0 {
            let share = -stock.cost(of: others)
            total = lot.units == 0 ? share...share : (-lot.amount - stock.amount)...0
        }
        valuation.traces[pair.sku]?.forget()
        adopt(Correction(sku: pair.sku, total: total, units: [pair.location: left - stock.units]))
    }

    // MARK: - Costs

    mutating func correct(_ command: CorrectCost) throws(Refused) -> Outcome {
        try requireCostCurrency([command.currency])
        let pairs = command.lines.map { Pair($0.sku, command.location) }
        try require(pairs, to: .record)
        if let id = command.order { return try correct(command, of: id) }
        let entry = command.entry
        let flow: ValueFlow =
            try delivery(entry, at: command.location).isOpening ? .opening : .purchase
        valuation.currency = command.currency
        for (line, pair) in zip(command.lines, pairs) {
            let goods = try require(goods(of: entry, at: pair), else: .deliveryNotFound(entry))
            try require(goods.units > 0, else: .anyMalformed)
            let right = CostedUnits(units: goods.units, amount: line.rate.cost(of: goods.units))
            deliveries[entry]?.goods[pair]?.costed = right
            correct(
                .entry(entry, at: pair.location),
                at: pair,
                from: goods.costed,
                to: right,
                as: flow
            )
        }
        return .levels(views(pairs))
    }

    private mutating func correct(
        _ command: CorrectCost,
        of id: PurchaseOrderID
    ) throws(Refused) -> Outcome {
        var purchase = try purchase(id, at: command.location)
        try require(purchase.order.currency == command.currency, else: .anyMalformed)
        for right in command.lines {
            let line = purchase.order[right.sku]
            try require(max(line.ordered, line.keptUnits) > line.invoiced, else: .anyMalformed)
            if line.ordered > 0 {
                purchase.order[right.sku].setCost(like: right)
            } else {
                (purchase.assumedCosts[right.sku], purchase.uncosted[right.sku]) = (right.rate, 0)
            }
        }
        return try change(purchase)
    }

    /// Gives a delivery another cost, or its first one, which is booked in full wherever the units are.
    mutating func correct(
        _ source: DeliveryTraces.Source,
        at home: Pair,
        from wrong: CostedUnits,
        to right: CostedUnits,
        as flow: ValueFlow = .purchase
    ) {
        let sku = home.sku
        let total = right.amount - wrong.amount
        var correction = Correction(sku: sku, flow: flow, total: total...total)
        correction.firstCosted = right.units - wrong.units
        correction.isOneWay = correction.firstCosted == 0
        if correction.isOneWay, let trace = valuation.traces[sku]?[source],
            abs(trace.values.reduce(0, +) - Double(wrong.units)) < 0.01
        {
            correction.trace = trace
        }
        guard correction.firstCosted > 0 else { return adopt(correction) }
        if valuation.returnedUncosted.contains(sku) {
            correction.total = (right.cost(of: wrong.units) - wrong.amount)...total
        }
        let before = valuation.levels
        adopt(correction)
        for id in ([home.location] + locations.keys).distinct {
            let pair = Pair(sku, id)
            guard valuation.levels[pair]?.costed.units ?? 0 > before[pair]?.costed.units ?? 0
            else { continue }
            noteCost(at: pair, isStated: true)
        }
        valuation.traces[sku, default: DeliveryTraces()].add(0, from: source, at: home.location)
        valuation.traces[sku]?.forget()
    }
}

extension DeliveryLine {
    var units: Quantity { ok + rejected }
}

extension PurchaseLine {
    fileprivate var rate: CostedUnits { CostedUnits(units: quantity, amount: cost ?? 0) }
}
