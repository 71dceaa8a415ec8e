/// The part of an order's worth that falls on one line.
package struct LineWorth: Equatable, Sendable {
    package var gross: Int128 = 0
    /// The line's part of the order's discount.
    package var discount: Int128 = 0

    package var net: Int128 { gross - discount }
}

extension Int128 {
    /// Divides the amount in proportion to weights that aren't negative, or returns zeros if they all are 0.
    ///
    /// Each part is the difference of two cumulative shares, so the parts add up to the amount exactly.
    package func split(by weights: [Int128]) -> [Int128] {
        let whole = weights.reduce(0, +)
        var (weighed, given): (Int128, Int128) = (0, 0)
        return weights.map { weight in
            weighed += weight
            let part = share(weighed, of: whole, rounding: .towardZero) - given
            given += part
            return part
        }
    }
}

extension Reservation {
    /// Returns what `part` of each line's `units` is worth, as the last of them to be handed over or returned.
    ///
    /// It is the difference between the worth with and without these units, so the parts of an order add up to the cent.
    package func worths(ofLast part: [Quantity], of units: [Quantity]) -> [LineWorth] {
        var parts = lines.map { _ in LineWorth() }
        guard let terms else { return parts }
        var counted: [SKU: [OrderTerms.Rate: Quantity]] = [:]
        var sums = MoneySums()
        func count(_ units: Quantity, ofLine index: Int) -> LineWorth {
            guard units > 0, let rate = terms.rate(ofLine: index) else { return LineWorth() }
            let earlier = counted[lines[index].sku]?[rate] ?? 0
            counted[lines[index].sku, default: [:]][rate] = earlier + units
            let gross = rate.worth(of: earlier + units) - rate.worth(of: earlier)
            let before = terms.discount(on: sums[rate.currency], in: rate.currency)
            sums.add(gross, in: rate.currency)
            let after = terms.discount(on: sums[rate.currency], in: rate.currency)
            return LineWorth(gross: gross, discount: after - before)
        }
        for index in lines.indices { _ = count(units[index] - part[index], ofLine: index) }
        for index in lines.indices { parts[index] = count(part[index], ofLine: index) }
        return parts
    }
}
