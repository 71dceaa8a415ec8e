/// One return to a sale or an order with the money that was paid back, or a refund for an order without goods.
public struct Refund: Equatable, Sendable {
    /// The id that the till gave the return, if any.
    public var id: Reference?
    /// The money that was paid back, or nil if the till reported none.
    public var payment: Payment?
    /// The version that the sale or order had after this return.
    public var version: UInt64

    public init(id: Reference?, payment: Payment?, version: UInt64) {
        self.id = id
        self.payment = payment
        self.version = version
    }

    public var receipt: Reference? { payment?.receipt }
    public var amount: Money? { payment?.amount }
}

/// The goods that a customer took and the money that they paid, from which refunds are calculated.
///
/// It is a view of a sale, or of the part of an order that was handed over.
public struct Basket: Equatable, Sendable {
    public struct Line: Equatable, Sendable {
        public var sku: SKU
        public var location: LocationID
        /// The number of units that the customer took.
        public var units: Quantity
        public var returned: Quantity
        /// The unit price before discounts, or nil if none was recorded.
        public var price: Money?
        /// The value of all `units` in the price's currency, or nil if that is the price times their number.
        public var total: Int64?
        /// The discount on this line alone, for all `units`.
        public var discount: Int64 = 0

        public init(
            sku: SKU,
            location: LocationID,
            units: Quantity,
            returned: Quantity,
            price: Money?,
            total: Int64? = nil
        ) {
            self.sku = sku
            self.location = location
            self.units = units
            self.returned = returned
            self.price = price
            self.total = total
        }

        /// Returns the value of some of the line's units, which is their share of `total` if the line has one.
        package func value(of part: Quantity, at price: Money) -> Int128 {
            guard let total, units > 0 else { return Int128(price.amount) * Int128(part) }
            return Int128(total).share(Int128(part), of: Int128(units), rounding: .nearest)
        }

        /// Returns the value of some of the line's units after their share of the line's own discount.
        package func netValue(of part: Quantity, at price: Money) -> Int128 {
            guard discount > 0 else { return value(of: part, at: price) }
            let net = max(0, value(of: units, at: price) - Int128(discount))
            return net.share(Int128(part), of: Int128(units), rounding: .nearest)
        }
    }

    public var lines: [Line]
    /// The amounts that were paid after discounts, or nil if the ledger doesn't know them.
    public var paid: [Money]?
    public var refunds: [Refund]
    /// The order whose balance decides the refunds, if it records the amounts of its payments.
    fileprivate var order: Reservation?

    public init(lines: [Line], paid: [Money]?, refunds: [Refund]) {
        self.lines = lines
        self.paid = paid
        self.refunds = refunds
    }

    /// Returns the amount that was paid and not yet refunded, or nil if the ledger doesn't know what was paid.
    public func refundable(in currency: String) -> Money? {
        guard let paid else { return nil }
        var left = MoneySums()
        for amount in paid { left.add(amount) }
        for amount in refunds.compactMap(\.amount) { left.add(amount, times: -1) }
        return Money(amount: Int64(clamping: max(0, left[currency])), currency: currency)
    }

    /// Returns the refund for these units, with one amount for each currency in which they have a price.
    ///
    /// The refund is the units' share of what was paid, by their value after their line's own discount. It is the
    /// difference between two cumulative shares, so rounding loses nothing: all units together give exactly what was
    /// paid, in any order. Units that were not bought, or are already returned, count for nothing.
    public func refund(for returning: [ReturnLine]) -> [Money] {
        let requested = LineSums(returning.map(\.asSold), known: names).quantities
        if var order {
            // An agent adds the returns that it has yet to report.
            let unreported = zip(lines, order.lines).map {
                min($0.returned, $0.units) - $1.returned
            }
            _ = order.takeBack(unreported)
            let quantities = zip(order.lines, requested).map { min($1, $0.fulfilled - $0.returned) }
            return order.refund(for: quantities).map { amount in
                let limit = refundable(in: amount.currency)?.amount ?? .max
                return Money(amount: min(amount.amount, limit), currency: amount.currency)
            }
        }
        // A payment without prices is shared equally among the units.
        let isUnpriced = lines.allSatisfy { $0.price == nil }
        let equalWeight =
            isUnpriced ? paid?.first.map { Money(amount: 1, currency: $0.currency) } : nil
        var (whole, before, now) = (MoneySums(), MoneySums(), MoneySums())
        for (line, units) in zip(lines, requested) {
            guard let weight = line.price ?? equalWeight else { continue }
            let returned = line.netValue(of: line.returned, at: weight)
            whole.add(line.netValue(of: line.units, at: weight), in: weight.currency)
            before.add(returned, in: weight.currency)
            guard units > 0 else { continue }
            let after = line.returned + min(units, line.units - line.returned)
            now.add(line.netValue(of: after, at: weight) - returned, in: weight.currency)
        }
        return now.currencies.map { currency in
            let all = whole[currency]
            var total =
                paid.map { Int128($0.first { $0.currency == currency }?.amount ?? 0) } ?? all
            // A payment may also cover lines that are missing here, because their items were unknown.
            if !isUnpriced { total = min(total, all) }
            let amount =
                total.portion(before[currency] + now[currency], of: all)
                - total.portion(before[currency], of: all)
            let limit = refundable(in: currency)?.amount ?? .max
            return Money(amount: min(Int64(clamping: amount), limit), currency: currency)
        }
    }

    var names: [LineName] { lines.map { LineName(sku: $0.sku, location: $0.location) } }
}

extension Sale {
    public var basket: Basket {
        let prices = receipt?.prices ?? []
        let totals = receipt?.totals ?? []
        return Basket(
            lines: lines.enumerated().map { index, line in
                var sold = Basket.Line(
                    sku: line.sku,
                    location: line.location,
                    units: line.sold,
                    returned: line.returned,
                    price: index < prices.count ? prices[index] : nil,
                    total: index < totals.count ? totals[index] : nil
                )
                sold.discount = Int64(clamping: receipt?.payment?.discount(on: line.sku) ?? 0)
                return sold
            },
            paid: receipt?.payment.map { [$0.amount] },
            refunds: refunds
        )
    }
}

extension Reservation {
    /// The units that were handed over, and the money that was paid for the order.
    public var basket: Basket {
        let prices = terms?.prices ?? []
        let hasTotals = terms?.decimals.isEmpty == false || terms?.lineTotals.isEmpty == false
        let totals = hasTotals ? worths(of: lines.map(\.fulfilled)) : []
        let taken = lines.enumerated().map { index, line in
            let price = index < prices.count ? prices[index] : nil
            return Basket.Line(
                sku: line.sku,
                location: line.location,
                units: line.fulfilled,
                returned: line.returned,
                price: price,
                total: hasTotals && price != nil ? Int64(clamping: totals[index]) : nil
            )
        }
        let paid = accounts.filter { $0.paid > 0 || isPaid }.map {
            Money(amount: Int64(clamping: $0.paid), currency: $0.currency)
        }
        var basket = Basket(lines: taken, paid: knowsWhatWasPaid ? paid : nil, refunds: refunds)
        if terms != nil, knowsAmounts { basket.order = self }
        return basket
    }

    /// Returns what a return of these units of each line credits, less what is due for goods that have left.
    fileprivate func refund(for quantities: [Quantity]) -> [Money] {
        var after = self
        let (credit, due) = (after.takeBack(quantities), dueForHandedOver)
        let currencies = zip(terms?.prices ?? [], quantities).compactMap {
            $1 > 0 ? $0?.currency : nil
        }
        return currencies.withoutRepeats.map { currency in
            let amount = max(0, credit[currency] - Int128(due.amount(in: currency)))
            return Money(amount: Int64(clamping: amount), currency: currency)
        }
    }
}

extension JournalRow {
    /// The refund that the row's return booked, whether a command or a fact reported it.
    public var refund: Refund? {
        guard kind == .returnGoods, let document = carried else { return nil }
        let last = changedSale?.refunds.last ?? reservation?.refunds.last
        return last?.version == document.version ? last : nil
    }
}
