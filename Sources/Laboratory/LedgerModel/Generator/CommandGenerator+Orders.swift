import Ledger

/// Generates holds, orders and returns.
extension CommandGenerator {
    static let owners = [
        Owner(kind: .customer, reference: Reference(unchecked: "customer-1")),
        Owner(kind: .customer, reference: Reference(unchecked: "customer-2")),
        Owner(kind: .order, reference: Reference(unchecked: "order-desk")),
    ]

    mutating func hold() -> Reserve {
        if skus.count * places.count > 64, rarely(4) { return longHold() }
        if rarely(2), let request = holdOfAllottedUnits() { return request }
        let replaced = sometimes(8) { $0.reservation(in: .held) }
        let owner = replaced.flatMap { ledger.reservations[$0]?.owner }
        let isPlaced = rarely(3)
        return Reserve(
            reservation: rarely(30) ? reservation(in: .held) : name("hold"),
            owner: recent([owner ?? chance.pick(Self.owners)], or: Self.owners),
            lines: isPlaced && !rarely(4) ? [] : lines(),
            ttl: lifetime(),
            replaces: replaced,
            unplaced: isPlaced ? items() : [],
            placement: chance.pick([.whole, .split, .split]),
            online: rarely(4),
            mayRequest: rarely(4)
        )
    }

    /// Returns a hold of one unit of every level that has any.
    private mutating func longHold() -> Reserve {
        let lines = ledger.booked.filter { $0.value.free > 0 }.keys.sorted().map {
            StockLine(sku: $0.sku, location: $0.location, quantity: 1)
        }
        return Reserve(
            reservation: name("hold"),
            owner: Self.owners[0],
            lines: lines,
            ttl: lifetime()
        )
    }

    mutating func lifetime() -> Milliseconds {
        let day = LedgerLimits.ttlMax.rawValue
        return Milliseconds(
            chance.pick(rarely(30) ? [0, day + 1, .max] : [5, 200, 2_000, 60_000, day, day])
        )
    }

    /// Picks a reservation, which is usually in the given state.
    mutating func reservation(in state: Reservation.State) -> ReservationID {
        let newest = ledger.reservations.keys.suffix(12)
        return recent(
            (ledger.openReservations + newest).filter { ledger.reservations[$0]?.state == state },
            or: newest + [ReservationID(unchecked: "never")]
        )
    }

    /// Returns some of a reservation's outstanding units.
    mutating func parts(of id: ReservationID) -> [StockLine] {
        guard let all = ledger.reservations[id]?.outstandingLines, !rarely(12) else {
            return lines()
        }
        return chance.shuffled(all).prefix(chance.pick([1, 3])).map {
            $0.pair.line(part(of: $0.quantity))
        }
    }

    mutating func release() -> Release {
        let id = rarely(3) ? reservation(in: .held) : order()
        guard !rarely(4) else { return Release(reservation: id, ifOverdue: true) }
        return Release(
            reservation: id,
            lines: rarely(2) ? [] : parts(of: id),
            reason: rarely(3) ? .cart : reason(),
            waitsForStore: rarely(4),
            force: rarely(8)
        )
    }

    mutating func confirmation() -> Confirm {
        let requests = unfinished { $0.state == .held && !$0.waitingLines.isEmpty }
        let id = recent(requests, or: [reservation(in: rarely(6) ? .expired : .held)])
        let seen = (ledger.reservations[id]?.lines ?? []).prefix(chance.pick([0, 0, 3])).map {
            let price = rarely(4) ? money() : ledger.price($0.pair)
            return LinePrice(sku: $0.sku, location: $0.location, price: price)
        }
        let amounts = amounts(for: (ledger.reservations[id]?.lines ?? []).map(\.pair))
        return Confirm(
            reservation: id,
            order: sometimes(3) { $0.orderNumber() },
            recipient: rarely(4) ? nil : recipient(),
            expectedPrices: seen,
            lineTotals: amounts.totals,
            shipping: amounts.shipping,
            discount: amounts.discount
        )
    }

    mutating func orderNumber() -> Reference {
        rarely(2) ? Reference(unchecked: "A-\(chance.below(3))") : name("order")
    }

    mutating func recipient() -> Recipient {
        Recipient(
            name: "A customer",
            contact: "customer@example.com",
            address: rarely(3) ? "" : "An address"
        )
    }

    mutating func handOver() -> Fulfill {
        let id = rarely(5) ? reservation(in: .held) : order()
        return Fulfill(
            reservation: id,
            lines: rarely(3) ? [] : parts(of: id),
            releasesRest: rarely(4)
        )
    }

    mutating func erasure() -> EraseRecipients {
        EraseRecipients(orders: rarely(10) ? [] : [reservation(in: .confirmed)])
    }

    // MARK: - Sales and returns

    /// Returns a new id for a sale, or sometimes one that is taken.
    mutating func saleID() -> SaleID {
        recent([name("sale")], or: ledger.sales.keys.suffix(3) + [name("sale")])
    }

    /// Returns goods of a sale or an order, which is sometimes retired or unknown, or voids a hand-over.
    mutating func goodsToReturn() -> ReturnGoods {
        let orders = ledger.reservations.keys.suffix(40).compactMap { ledger.reservations[$0] }
            .filter { $0.lines.contains { $0.fulfilled > 0 } }
        let sales = ledger.sales.keys.suffix(6).compactMap { ledger.sales[$0] }
        let unknown = Sale(id: SaleID(unchecked: "never"), lines: [], version: 1)
        let document = recent(
            rarely(2) ? orders.map(Document.reservation) : sales.map(Document.sale),
            or: ledger.retired.values.suffix(6) + [.sale(unknown)]
        )
        var origin = ReturnGoods.Origin.sale(unknown.id)
        var kept: [(pair: NaiveLedger.Pair, units: Quantity)] = []
        if case .sale(let sale) = document {
            origin = .sale(sale.id)
            kept = sale.lines.map { (.init($0.sku, $0.location), $0.sold - $0.returned) }
        } else if case .reservation(let order) = document {
            origin = .reservation(order.id)
            kept = order.lines.map { ($0.pair, $0.fulfilled - $0.returned) }
        }
        if kept.isEmpty || rarely(12) { kept = lines().map { ($0.pair, 1) } }
        let lines = kept.prefix(chance.pick([1, 1, 2])).map { pair, units in
            ReturnLine(
                sku: pair.sku,
                soldAt: pair.location,
                quantity: rarely(2) ? 1 : part(of: units),
                location: sometimes(4) { $0.place() }
            )
        }
        var goods = ReturnGoods(
            origin: origin,
            lines: lines,
            disposition: chance.pick([.restock, .damaged]),
            reason: reason(),
            returnID: sometimes(2) { Reference(unchecked: "return-\($0.chance.below(2))") },
            refund: sometimes(2) { $0.payment(of: $0.money()) }
        )
        // Some refunds are made outside a till, and so can be taken back.
        if goods.refund?.change == 0, rarely(2) {
            goods.refund?.tenders[0].label = Payment.external
        }
        if case .reservation = origin, rarely(3) {
            (goods.disposition, goods.refund, goods.voids) = (.restock, nil, true)
            for index in lines.indices { goods.lines[index].location = nil }
        } else if rarely(30) {
            goods.voids = true
        }
        return goods
    }

    /// Returns a payment in cash, sometimes with change.
    mutating func payment(of money: Money, discount: Int64 = 0) -> Payment {
        let change = Int64(chance.pick([0, 50]))
        let part = Payment.Part(label: Reference(unchecked: "COUPON"), amount: discount)
        return Payment(
            receipt: name("receipt"),
            currency: money.currency,
            tenders: [Payment.Part(label: Payment.cash, amount: money.amount - discount + change)],
            change: change,
            discounts: discount > 0 ? [part] : []
        )
    }
}
