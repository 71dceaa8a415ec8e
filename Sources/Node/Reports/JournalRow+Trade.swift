import Ledger
import LedgerDatabase
import SQLiteSupport

/// What a journal row sold or took back at one stock level.
struct TradeLine {
    let key: LevelKey
    var takings: Takings
}

/// Interprets journal rows as sales, returns and refused demand.
///
/// The result depends only on the row, never on today's prices, so a rebuilt report has the same figures.
extension JournalRow {
    /// A store's clock that shows a time before the year 2000 has lost its setting.
    private static let earliestPlausible = LogTime(seconds: 946_684_800)

    /// The time of the event: by the store's clock for a fact, unless that time is impossible.
    var eventTime: LogTime {
        guard let claimed = trace?.claimedTime, claimed >= Self.earliestPlausible else {
            return logTime
        }
        return min(claimed, logTime)
    }

    /// The lines for which a sale or a hold was refused for lack of stock.
    var refusedDemand: [Shortage] {
        switch (kind, outcome) {
        case (.sell, .refused(.insufficientStock(let shortages))?),
            (.reserve, .refused(.insufficientStock(let shortages))?),
            (.batch, .refused(.batchRefused(_, .insufficientStock(let shortages)))?):
            shortages
        default: []
        }
    }

    /// Returns the lines that the row sold, handed over, took back or gave goodwill for, which is none for most kinds of row.
    func trade(
        _ ledger: DatabaseReader,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> [TradeLine] {
        if isVoid { return try voidedTrade(ledger, measures) }
        guard
            kind == .sell || kind == .fulfill || kind == .returnGoods || isTillTrade
                || isSourceReturn
        else { return try adjustmentTrade(ledger) }
        let moved = movements.filter { isSourceReturn ? $0.onHand > 0 : $0.onHand != 0 }
        guard let first = moved.first else { return try adjustmentTrade(ledger) }
        if let trade = try orderTrade(of: moved, ledger, measures) { return trade }
        let basket = changedSale?.basket ?? reservation?.basket
        let lines = try pricedLines(of: moved, in: basket, ledger, measures)
        let takings = first.onHand < 0 ? sold(lines) : returned(lines, of: basket)
        return zip(moved, takings).map { TradeLine(key: $0.key, takings: $1) }
    }

    /// Prices each movement as the row's order or sale does, or else as the till reported.
    private func pricedLines(
        of moved: [Movement],
        in basket: Basket?,
        _ ledger: DatabaseReader,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> [PricedLine] {
        // A hand-over's movements follow the order's lines, and the till's prices don't.
        let prices = kind == .fulfill ? [] : trace?.prices ?? []
        let totals = kind == .fulfill ? [] : trace?.totals ?? []
        let bought = Dictionary(grouping: (basket?.lines ?? []).filter { $0.units > 0 }) {
            $0.sku
        }
        var lines: [PricedLine] = []
        for (index, movement) in moved.enumerated() {
            var line = PricedLine(
                quantity: abs(movement.onHand),
                measure: measures[movement.key.item] ?? .piece
            )
            if prices.count == moved.count { line.price = prices[index] }
            // The total on a scale's label is charged as printed.
            if totals.count == moved.count { line.total = Int128(totals[index]) }
            if kind != .returnGoods, let payment = trace?.payment, payment.hasLineDiscounts,
                let sku = try ledger.firstSKU(movement.key.item)
            {
                line.discount = payment.discount(on: sku)
            }
            if !bought.isEmpty, let sku = try ledger.firstSKU(movement.key.item),
                let candidates = bought[sku]
            {
                let location = try ledger.locationID(movement.key.location)
                // Goods can come back to a store that didn't sell them.
                let origin = candidates.first { $0.location == location } ?? candidates[0]
                if let price = origin.price {
                    line.price = price
                    line.total = total(of: line.quantity, in: origin, at: price, line.measure)
                    if kind == .returnGoods, origin.discount > 0 {
                        let before = max(0, origin.returned - line.quantity)
                        let net =
                            origin.netValue(of: before + line.quantity, at: price)
                            - origin.netValue(of: before, at: price)
                        line.discount = line.value - net
                    }
                }
            }
            lines.append(line)
        }
        return lines
    }

    /// Returns the value of the part of a basket's line that the row moved, or nil unless the line's total is rounded.
    ///
    /// It is the difference between the values after and before the row, so the parts add up to the line's total.
    private func total(
        of part: Quantity,
        in line: Basket.Line,
        at price: Money,
        _ measure: Measure
    ) -> Int128? {
        guard let total = line.total.map({ Int128($0) }) else { return nil }
        switch kind {
        case .fulfill where part <= line.units:
            return total - Int128(measure.total(of: line.units - part, at: price.amount))
        case .returnGoods where part <= line.returned:
            return line.value(of: line.returned, at: price)
                - line.value(of: line.returned - part, at: price)
        default: return nil
        }
    }

    private func sold(_ lines: [PricedLine]) -> [Takings] {
        var takings = lines.map { line in
            var takings = Takings(currency: line.price?.currency ?? "")
            (takings.units, takings.quantity) = (line.units, line.quantity)
            takings.gross = Int64(clamping: line.value)
            return takings
        }
        guard let trace, let payment = trace.payment else { return takings }
        var shared = payment.sharedDiscount
        var gross = Int128(payment.amount.amount) + payment.discount
        if trace.fate.contains(.unknownItem), !trace.prices.isEmpty {
            // The payment also covers lines that weren't booked.
            gross = lines.reduce(0) { $0 + $1.value }
            shared = shared.portion(
                lines.reduce(0) { $0 + $1.net },
                of: Int128(payment.amount.amount) + shared
            )
        }
        let parts = zip(
            lines.split(gross, in: payment.currency, by: \.value),
            lines.split(shared, in: payment.currency, by: \.net)
        )
        let shares = lines.sharing(in: payment.currency)
        for (index, (gross, discount)) in parts.enumerated() where shares(lines[index]) {
            takings[index].currency = payment.currency
            takings[index].gross = gross
            takings[index].discounts = Int64(clamping: Int128(discount) + lines[index].discount)
        }
        return takings
    }

    /// Values a return by its refund, or if none was recorded, by what the sale counted for those units.
    private func returned(_ lines: [PricedLine], of basket: Basket?) -> [Takings] {
        let paidBack = trace?.payment?.amount ?? refund?.amount
        let parts = paidBack.map { lines.split(Int128($0.amount), in: $0.currency, by: \.net) }
        var rates: [String: (discount: Int128, whole: Int128)] = [:]
        return lines.enumerated().map { index, line in
            var takings = Takings(currency: paidBack?.currency ?? line.price?.currency ?? "")
            (takings.returnedUnits, takings.returnedQuantity) = (line.units, line.quantity)
            if let parts {
                takings.refunds = parts[index]
            } else {
                let rate = rates[takings.currency] ?? discount(of: basket, in: takings.currency)
                rates[takings.currency] = rate
                let discount = rate.discount.portion(line.net, of: rate.whole)
                takings.refunds = Int64(clamping: max(0, line.net - discount))
            }
            return takings
        }
    }

    /// Returns the discount that all lines of the row's sale or order share, and its value before that discount.
    private func discount(
        of basket: Basket?,
        in currency: String
    ) -> (discount: Int128, whole: Int128) {
        if let payment = changedSale?.receipt?.payment, payment.currency == currency {
            let shared = payment.sharedDiscount
            return (shared, Int128(payment.amount.amount) + shared)
        }
        let payments = (reservation?.tillPayments ?? []).filter { $0.amount.currency == currency }
        let lines = (basket?.lines ?? []).filter { $0.price?.currency == currency }
        return (
            payments.reduce(0) { $0 + Int128($1.listAmount) - Int128($1.amount.amount) },
            lines.reduce(0) { sum, line in
                let total = line.total.map { Int128($0) }
                return sum + PricedLine(quantity: line.units, price: line.price, total: total).value
            }
        )
    }
}

private struct PricedLine {
    let quantity: Quantity
    var measure = Measure.piece
    /// The price of one whole unit.
    var price: Money?
    /// The recorded total, or nil if it follows from the price.
    var total: Int128?
    /// The part of `value` that a discount on this line alone takes off.
    var discount: Int128 = 0

    var net: Int128 { value - discount }
    var units: Quantity { measure.units(in: quantity) }

    var value: Int128 {
        guard let price else { return 0 }
        if let total { return total }
        // The total of pieces is exact even beyond 64 bits, so that a discount is still divided in proportion.
        return measure.isMeasured
            ? Int128(measure.total(of: quantity, at: price.amount))
            : Int128(quantity) * Int128(price.amount)
    }
}

extension [PricedLine] {
    /// Whether a line has a part in an amount; one without a price has none while another has a value.
    fileprivate func sharing(in currency: String) -> (PricedLine) -> Bool {
        let isPriced = contains { $0.price?.currency == currency && $0.value > 0 }
        return { !isPriced || $0.price?.currency == currency }
    }

    /// Divides an amount among the lines by their value, or by their units if none has a value in its currency.
    fileprivate func split(
        _ amount: Int128,
        in currency: String,
        by value: (PricedLine) -> Int128
    ) -> [Int64] {
        let values = map { $0.price?.currency == currency ? value($0) : 0 }
        let weights = values.contains { $0 > 0 } ? values : map { Int128($0.units) }
        return Swift.max(0, amount).split(by: weights).map { Int64(clamping: $0) }
    }
}
