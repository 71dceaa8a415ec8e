import Ledger

/// The model's rules for sales, returns and refunds.
extension NaiveLedger {
    mutating func sell(_ command: Sell, as id: SaleID) throws(Refused) -> Outcome {
        try require(sales[id] == nil, else: .saleExists(id))
        try require(command.lines.map(\.pair), to: .take)
        let sums = sums(command.lines)
        try requireStock(sums, allowingBackorders: true)
        soldCosts[.sale(id)] = [:]
        for (pair, units) in sums {
            let lot = remove(units, at: pair, as: .sale)
            soldCosts[.sale(id)]?[pair] = lot
        }
        let lines = sums.map {
            SaleLine(sku: $0.pair.sku, location: $0.pair.location, sold: $0.units)
        }
        var sale = Sale(id: id, lines: lines, version: 1)
        if let receipt = booking?.receipt, !receipt.prices.isEmpty || receipt.payment != nil {
            sale.receipt = receipt
        }
        store(sale)
        return .levels(views(sums.map(\.pair)))
    }

    mutating func store(_ sale: Sale) {
        sales[sale.id] = sale
        lastChanges[.sale(sale.id)] = time
    }

    /// What a customer took from one level, and how much of that is not back yet.
    private typealias Taken = (pair: Pair, units: Quantity, kept: Quantity)

    mutating func takeBack(_ goods: ReturnGoods) throws(Refused) -> Outcome {
        let payment = booking.map(\.receipt.payment) ?? goods.refund
        func refunds(version: UInt64) -> [Refund] {
            guard goods.returnID != nil || payment != nil else { return [] }
            return [Refund(id: goods.returnID, payment: payment, version: version + 1)]
        }
        switch goods.origin {
        case .sale(let id):
            var sale = try require(sales[id], else: .saleNotFound(id))
            let taken = sale.lines.map {
                (Pair($0.sku, $0.location), $0.sold, $0.sold - $0.returned)
            }
            let sold = try match(goods, with: taken, after: sale.refunds)
            if let payment, let paid = sale.receipt?.payment?.net {
                let amount = paid.currency == payment.currency ? paid.amount : 0
                try require(payment, within: amount, after: sale.refunds)
            }
            try restock(goods, sold, of: .sale(id), taken)
            for index in taken.indices {
                sale.lines[index].returned += sold.quantity(at: taken[index].0)
            }
            sale.refunds += refunds(version: sale.version)
            sale.version += 1
            store(sale)
            return .sale(sale)
        case .reservation(let id):
            var order = try require(reservations[id], else: .reservationNotFound(id))
            let taken = order.lines.map { ($0.pair, $0.fulfilled, $0.fulfilled - $0.returned) }
            if goods.voids {
                try void(goods, of: &order, taken)
                order.refunds += refunds(version: order.version)
                return finish(order)
            }
            let sold = try match(goods, with: taken, after: order.refunds)
            if let payment, order.hasKnownPayments {
                try require(
                    payment,
                    within: order.account(in: payment.currency).paid,
                    after: order.refunds
                )
            }
            try restock(goods, sold, of: .reservation(id), taken)
            credit(sold, refunding: payment?.net, to: &order)
            order.refunds += refunds(version: order.version)
            return change(order)
        }
    }

    /// Undoes a hand-over, so that its units are on the shelf and promised to the order again.
    private mutating func void(
        _ goods: ReturnGoods,
        of order: inout Reservation,
        _ taken: [Taken]
    ) throws(Refused) {
        if let id = goods.returnID {
            try require(!order.refunds.contains { $0.id == id }, else: .returnExists(id))
        }
        try require(order.state != .expired, else: .reservationExpired(order.id))
        try require(order.owner.kind != .store, else: .anyMalformed)
        let handed = try match(goods, with: taken, after: [])
        try restock(goods, handed, of: .reservation(order.id), taken)
        for line in handed { order[line.pair].fulfilled -= line.quantity }
        reopen(&order)
        giveADayToPay(&order)
        events.append(.voided)
    }

    /// Checks a return against what the customer has kept, and returns its lines at the locations that sold them.
    private func match(
        _ goods: ReturnGoods,
        with taken: [Taken],
        after refunds: [Refund]
    ) throws(Refused) -> [StockLine] {
        if let id = goods.returnID {
            try require(!refunds.contains { $0.id == id }, else: .returnExists(id))
        }
        let sold = goods.lines.map { line in
            var location = line.soldAt
            // A till that is offline can't know which store sold the goods.
            let sellers = taken.filter { $0.pair.sku == line.sku && $0.units > 0 }
            if booking != nil, !goods.voids,
                !sellers.contains(where: { $0.pair.location == location })
            {
                location = sellers.first { $0.kept >= line.quantity }?.pair.location ?? location
            }
            return StockLine(sku: line.sku, location: location, quantity: line.quantity)
        }
        try require(
            sums(sold, inOrderOf: taken.map(\.pair)),
            atMost: { pair in taken.first { $0.pair == pair }?.kept ?? 0 },
            else: Refusal.exceedsSoldQuantity
        )
        return sold
    }

    /// Puts returned goods on the shelf, at the cost with which they left.
    private mutating func restock(
        _ goods: ReturnGoods,
        _ sold: [StockLine],
        of document: Document.Name,
        _ taken: [Taken]
    ) throws(Refused) {
        var kept = Dictionary(uniqueKeysWithValues: taken.map { ($0.pair, $0.kept) })
        var arrivals = Table<Pair, (units: Quantity, lot: CostedUnits)>()
        for (line, back) in zip(sold, goods.lines) {
            let pair = Pair(line.sku, back.location ?? back.soldAt)
            try require([pair], to: .record)
            let isOpen = booking != nil || locations[pair.location]?.state != .closed
            try require(isOpen, else: .locationClosed(pair.location))
            var costs = soldCosts[document]?[line.pair] ?? CostedUnits()
            let uncosted = kept[line.pair, default: 0] - costs.units
            var arrival = arrivals[pair] ?? (0, CostedUnits())
            arrival.units += line.quantity
            arrival.lot.put(costs.take(line.quantity - uncosted))
            arrivals[pair] = arrival
            soldCosts[document]?[line.pair] = costs
            kept[line.pair]? -= line.quantity
        }
        for (pair, arrival) in zip(arrivals.keys, arrivals.values) {
            add(
                arrival.units,
                at: pair,
                costed: revised(arrival.lot, at: pair),
                as: .customerReturn
            )
            if goods.disposition == .damaged { addUnavailable(arrival.units, at: pair) }
        }
    }

    /// Refuses a refund of more than is left of a payment; one that a till has paid already opens a conflict.
    mutating func require(
        _ refund: Payment,
        within paid: Int64,
        after refunds: [Refund]
    ) throws(Refused) {
        let earlier = refunds.compactMap { $0.payment?.net }
            .filter { $0.currency == refund.currency }
        let left = max(0, earlier.reduce(paid) { $0 - $1.amount })
        guard refund.net.amount > left else { return }
        let remaining = Money(amount: left, currency: refund.currency)
        try require(booking != nil, else: .exceedsPayment(remaining: remaining))
        booking?.mismatch = (.exceedsPayment, nil)
    }
}
