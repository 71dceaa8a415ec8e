import Ledger

/// The model's rules for booking an invoice, and for taking it back.
extension NaiveLedger {
    mutating func book(_ invoice: BookInvoice) throws(Refused) -> Outcome {
        if let known = invoices[invoice.key] { throw Refused(.invoiceExists(invoice.key, known)) }
        var purchase = try purchase(of: invoice)
        var order = purchase.order
        try require(invoice.currency == order.currency, else: .anyMalformed)
        try require(invoice.lines.map { Pair($0.sku, order.location) }, to: .record)
        let isClosed = order.state == .closed && !purchase.awaitsInvoice
        if !isClosed { order.expected = invoice.expected ?? order.expected }
        if order.state == .draft { place(&order, utcOffset: invoice.utcOffset) }
        for billed in invoice.lines {
            order[billed.sku].invoiced += billed.quantity
            order[billed.sku].invoicedCost += billed.cost
            guard invoice.order == nil else { continue }
            order[billed.sku].ordered += billed.quantity
            order[billed.sku].cost = order[billed.sku].invoicedCost
        }
        for line in order.lines where !isClosed {
            order[line.sku].open(line.coming)
            if invoice.isFinal { order[line.sku].cancelled += order[line.sku].open - line.coming }
        }
        order.invoices.append(invoice.key)
        invoices[invoice.key] = order.id
        var bill = Purchase.Bill(
            key: invoice.key,
            formerState: purchases[order.id]?.order.state,
            before: purchase.order.lines,
            after: order.lines
        )
        bill.lessons = learn(from: invoice)
        purchase.bills.append(bill)
        (purchase.order, purchase.awaitsInvoice) = (order, false)
        try takeOver(invoice.entries, by: &purchase)
        return try change(purchase)
    }

    private func purchase(of invoice: BookInvoice) throws(Refused) -> Purchase {
        guard let id = invoice.order else {
            return Purchase(order: try newOrder(from: invoice.supplier, to: invoice.location))
        }
        try require(suppliers[invoice.supplier] != nil, else: .supplierNotFound(invoice.supplier))
        let purchase = try purchase(id, at: nil)
        let order = purchase.order
        try require(order.state != .cancelled, else: .purchaseOrderState(id, .cancelled))
        try require(
            (order.location, order.supplier) == (invoice.location, invoice.supplier),
            else: .anyMalformed
        )
        return purchase
    }

    /// Counts what deliveries without an order brought of a new order's items as received, at the invoice's cost.
    private mutating func takeOver(_ entries: [UInt64], by purchase: inout Purchase) throws(Refused)
    {
        let (id, location) = (purchase.order.id, purchase.order.location)
        var taken = Table<Pair, (paid: CostedUnits, sources: [DeliveryTraces.Source])>()
        for entry in entries {
            try require(
                !(try delivery(entry, at: location).isOpening),
                else: .deliveryNotFound(entry)
            )
            let before = purchase.order
            for pair in before.lines.map({ Pair($0.sku, location) }) {
                guard let goods = goods(of: entry, at: pair), goods.units > 0 else { continue }
                purchase.order[pair.sku].open(goods.units)
                purchase.order[pair.sku].received += goods.units
                taken[pair] = taken[pair] ?? (CostedUnits(), [])
                taken[pair]?.paid.put(goods.costed)
                taken[pair]?.sources.append(.entry(entry, at: pair.location))
                deliveries[entry]?.goods[pair] = (0, CostedUnits())
                deliveries[entry]?.adopted.insert(pair)
            }
            try require(purchase.order != before, else: .anyMalformed)
        }
        for (pair, (paid, sources)) in zip(taken.keys, taken.values) {
            if paid.units > 0 { purchase.assumedCosts[pair.sku] = paid }
            valuation.traces[pair.sku]?.join(sources, into: .order(id))
            correct(.order(id), at: pair, from: paid, to: purchase.cost(of: pair.sku))
        }
    }

    mutating func takeBack(_ command: TakeBackInvoice) throws(Refused) -> Outcome {
        let key = command.key
        let before = try purchase(try require(invoices[key], else: .invoiceNotFound(key)), at: nil)
        let bill = try require(before.bills.first { $0.key == key }, else: .invoiceNotFound(key))
        var (purchase, order) = (before, before.order)
        order.invoices.removeAll { $0 == key }
        purchase.bills.removeAll { $0.key == key }
        invoices[key] = nil
        // An order stays ended if somebody has cancelled more than the invoice did.
        let wasEnded =
            !order.isOpen
            && order.lines.contains { $0.cancelled > max(0, bill.change(of: \.cancelled, $0.sku)) }
        for var line in order.lines {
            line.invoiced -= bill.change(of: \.invoiced, line.sku)
            line.invoicedCost -= bill.change(of: \.invoicedCost, line.sku)
            line.surplus = max(0, line.surplus - bill.change(of: \.surplus, line.sku))
            line.cancelled = max(0, line.cancelled - bill.change(of: \.cancelled, line.sku))
            line.open(order.isOpen ? line.coming : 0)
            if !wasEnded, bill.formerState == nil {
                purchase.isUnordered = true
                let unwanted = max(0, line.open - line.coming)
                line.cancelled += unwanted
                if bill.change(of: \.invoiced, line.sku) > 0 { line.cost = nil }
                if unwanted > 0, order.hasArrivals { purchase.awaitsInvoice = true }
            }
            order[line.sku] = line
        }
        if wasEnded {
            order.end()
        } else if bill.formerState == .draft, order.invoices.isEmpty, !order.hasArrivals {
            order.state = .draft
        }
        purchase.order = order
        // Goods that have no other cost keep the invoice's.
        for sku in order.lines.map(\.sku)
        where purchase.cost(of: sku).units < before.cost(of: sku).units {
            purchase.assumedCosts[sku] = before.cost(of: sku)
        }
        forget(bill.lessons, at: order.supplier)
        return try change(purchase)
    }
}
