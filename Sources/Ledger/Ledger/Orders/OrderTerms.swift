/// The prices that were agreed when an order was confirmed, which later price changes don't affect.
public struct OrderTerms: Equatable, Sendable {
    /// The unit price of each line of the reservation, or nil for a line whose item had no price.
    public var prices: [Money?]
    /// The total of the confirmed units with shipping and less the discount, with one amount for each currency.
    public var total: [Money]
    /// The time from which the order may be cancelled if it is still unpaid, or nil if it never expires.
    public var payBy: LogTime?
    /// Whether the order was cancelled because it was not paid in time.
    public var isExpired: Bool
    /// The decimal places of each line's quantities, or an empty list if no line has any.
    public var decimals: [Int] = []
    /// The agreed total of each line in its price's currency, or an empty list if no line has one.
    ///
    /// Like a unit price, it goes along with units that move. Use ``Reservation/lineTotal(_:)`` for what a line costs.
    public var lineTotals: [Int64?] = []
    /// The quantity that each of ``lineTotals`` stands for, which is 0 for a line without a total.
    public var lineQuantities: [Quantity] = []
    public var shipping: Money?
    /// The amount that is taken off the goods of the whole order.
    public var discount: Money?

    public init(prices: [Money?], total: [Money], payBy: LogTime? = nil, isExpired: Bool = false) {
        self.prices = prices
        self.total = total
        self.payBy = payBy
        self.isExpired = isExpired
    }

    /// Whether the order has amounts that don't follow from its unit prices.
    package var hasAmounts: Bool { !lineTotals.isEmpty || shipping != nil || discount != nil }

    /// What a line costs: `amount` for every `quantity`.
    struct Rate: Hashable {
        let amount: Int64
        let quantity: Quantity
        let currency: String

        func worth(of units: Quantity) -> Int128 {
            Int128(amount).share(Int128(units), of: Int128(quantity), rounding: .nearest)
        }
    }

    /// Returns a line's agreed total or else its unit price, or nil if it has no price.
    func rate(ofLine index: Int) -> Rate? {
        guard index < prices.count, let price = prices[index] else { return nil }
        if index < min(lineTotals.count, lineQuantities.count), let total = lineTotals[index] {
            return Rate(amount: total, quantity: lineQuantities[index], currency: price.currency)
        }
        let measure = Measure(unit: "", decimals: index < decimals.count ? decimals[index] : 0)
        return Rate(amount: price.amount, quantity: measure.one, currency: price.currency)
    }

    /// Returns the part of the order's discount that falls on goods of this worth, rounded down.
    package func discount(on worth: Int128, in currency: String) -> Int128 {
        guard let discount, discount.currency == currency else { return 0 }
        let agreed =
            Int128(total.amount(in: currency)) + Int128(discount.amount)
            - Int128(shipping?.currency == currency ? shipping?.amount ?? 0 : 0)
        return Int128(discount.amount).portion(worth, of: agreed)
    }
}

/// Values an order's units at its terms.
extension Reservation {
    /// The total that was agreed, with one amount for each currency.
    public var agreedTotal: [Money] { terms?.total ?? [] }

    /// The agreed total as it is after cancellations and weighing, with one amount for each currency.
    public var currentTotal: [Money] {
        let units = orderedUnits
        var sums = netWorth(of: units)
        if let shipping = shipping(for: units) { sums.add(shipping) }
        return sums.amounts
    }

    /// Returns what the units of a line that are not cancelled cost before discounts, or nil if it has no price.
    public func lineTotal(_ index: Int) -> Money? {
        guard let terms, let rate = terms.rate(ofLine: index) else { return nil }
        var earlier: Quantity = 0
        for other in 0..<index
        where lines[other].sku == lines[index].sku && terms.rate(ofLine: other) == rate {
            earlier += orderedUnits(of: lines[other])
        }
        let worth =
            rate.worth(of: earlier + orderedUnits(of: lines[index])) - rate.worth(of: earlier)
        return Money(amount: Int64(clamping: worth), currency: rate.currency)
    }

    /// Returns the worth of a quantity of one line by itself, or nil if the line has no price.
    public func total(ofLine index: Int, quantity: Quantity) -> Money? {
        terms?.rate(ofLine: index).map {
            Money(amount: Int64(clamping: $0.worth(of: quantity)), currency: $0.currency)
        }
    }

    /// The units of each line that the customer has got or is still to get.
    var orderedUnits: [Quantity] { lines.map { orderedUnits(of: $0) } }

    private func orderedUnits(of line: ReservationLine) -> Quantity {
        state == .expired ? line.fulfilled : line.requested - line.released
    }

    /// The first item that the customer has got or is still to get, and that has no price.
    var unpricedItem: SKU? {
        let terms = terms
        return lines.indices.first {
            orderedUnits(of: lines[$0]) > 0 && terms?.rate(ofLine: $0) == nil
        }.map { lines[$0].sku }
    }

    /// Returns the worth of some units of each line before discounts, which is 0 for a line without a price.
    ///
    /// The lines of one item at one rate are rounded together, so that moving units between them changes no total.
    package func worths(of units: [Quantity]) -> [Int128] {
        struct Peers: Hashable {
            let sku: SKU
            let rate: OrderTerms.Rate
        }
        let terms = terms
        var counted: [Peers: Quantity] = [:]
        return lines.indices.map { index in
            guard let rate = terms?.rate(ofLine: index) else { return 0 }
            guard rate.quantity > 1 else { return rate.worth(of: units[index]) }
            let peers = Peers(sku: lines[index].sku, rate: rate)
            let earlier = counted[peers] ?? 0
            counted[peers] = earlier + units[index]
            return rate.worth(of: earlier + units[index]) - rate.worth(of: earlier)
        }
    }

    /// Returns the worth of some units of each line, less their part of the order's discount.
    func netWorth(of units: [Quantity]) -> MoneySums {
        var sums = MoneySums()
        guard let terms else { return sums }
        for (price, worth) in zip(terms.prices, worths(of: units)) {
            if let price { sums.add(worth, in: price.currency) }
        }
        if let currency = terms.discount?.currency {
            sums.add(-terms.discount(on: sums[currency], in: currency), in: currency)
        }
        return sums
    }

    /// Returns the charge for shipping these units, which is all of it unless there are none.
    func shipping(for units: [Quantity]) -> Money? {
        units.contains { $0 > 0 } ? terms?.shipping : nil
    }

    /// Records the unit prices, and the total of the units that are not cancelled.
    mutating func agree(
        on prices: [Money?],
        decimals: [Int],
        payBy: LogTime?,
        _ version: FeatureVersion
    ) {
        terms = OrderTerms(prices: prices, total: [], payBy: payBy)
        if decimals.contains(where: { $0 > 0 }) { terms?.decimals = decimals }
        let total = version >= .fourthRelease ? currentTotal : thirdReleaseTotal
        terms?.total = total
    }

    /// Adds a command's line totals, shipping and discount to the unit prices, or returns why they don't fit.
    mutating func agree(onAmountsOf command: some PricingCommand, decimals: [Int]) -> Refusal? {
        guard command.hasAmounts, var terms else { return nil }
        let (units, names) = (orderedUnits, lineNames)
        var table = SlotTable<LineName>()
        if !command.lineTotals.isEmpty {
            terms.lineTotals = lines.map { _ in nil }
            terms.lineQuantities = lines.map { _ in 0 }
        }
        for (number, line) in command.lineTotals.enumerated() {
            let name = LineName(sku: line.sku, location: line.location)
            guard let index = table.slot(of: name, in: names, by: \.self), units[index] > 0 else {
                return .malformed("line_totals[\(number)]", "must name a line of the order")
            }
            let one = Measure(unit: "", decimals: decimals.isEmpty ? 0 : decimals[index]).one
            let implied = line.total.amount.share(
                one,
                of: units[index],
                rounding: .nearest,
                limit: LedgerLimits.priceMax
            )
            let price = terms.prices[index] ?? Money(amount: implied, currency: line.total.currency)
            guard price.currency == line.total.currency else {
                return .malformed(
                    "line_totals[\(number)].total.currency",
                    "must be \(price.currency), the currency of the line's price"
                )
            }
            terms.prices[index] = price
            (terms.lineTotals[index], terms.lineQuantities[index]) = (
                line.total.amount, units[index]
            )
        }
        self.terms = terms
        if let sku = unpricedItem { return .itemNotPriced(sku) }
        var total = netWorth(of: units)
        for (field, amount) in [("shipping", command.shipping), ("discount", command.discount)] {
            guard let amount, let refusal = refusal(of: amount, field) else { continue }
            return refusal
        }
        if let discount = command.discount, discount.amount > 0 {
            guard discount.amount <= total[discount.currency] else {
                return .malformed(
                    "discount.amount",
                    "must be at most \(total[discount.currency]), the worth of the goods in minor units"
                )
            }
            total.add(discount, times: -1)
            terms.discount = discount
        }
        if let shipping = command.shipping, shipping.amount > 0 {
            total.add(shipping)
            terms.shipping = shipping
        }
        terms.total = total.amounts
        self.terms = terms
        return nil
    }

    /// Returns the refusal for an amount in a currency in which no line has a price.
    func refusal(of amount: Money, _ field: String) -> Refusal? {
        let currencies = (terms?.prices ?? []).compactMap { $0?.currency }.withoutRepeats
        guard !currencies.contains(amount.currency) else { return nil }
        return .malformed(
            "\(field).currency",
            "must be \(currencies.joined(separator: " or ")), as the order's prices are"
        )
    }
}

extension [Money] {
    /// Returns the first amount in a currency, or 0.
    package func amount(in currency: String) -> Int64 {
        first { $0.currency == currency }?.amount ?? 0
    }
}
