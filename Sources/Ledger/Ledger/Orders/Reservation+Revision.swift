/// Edits an order after another shop has changed it. These functions change no stock level.
extension Reservation {
    /// The units that the shop stated last; an order of release 0.3.0 has only its own lines to tell.
    private var statedLines: [StockLine] {
        booking?.lines ?? lines.map { $0.units($0.requested) }
    }

    /// The units of each line whose cancellation is certain unless a till has handed them over.
    var awaitingCancellation: [Quantity] {
        guard let wait, wait.kind == .cancellation, !wait.ifOverdue else {
            return lines.map { _ in 0 }
        }
        return Array(LineSums(wait.lines, known: lineNames).quantities.prefix(lines.count))
    }

    /// The units of each line that the customer has got or will get once any waiting cancellation is decided.
    var expectedUnits: [Quantity] { zip(orderedUnits, awaitingCancellation).map(-) }

    /// Returns the units to add and to cancel so that the order follows the shop's new lines.
    ///
    /// An item's quantity moves towards the stated one, by no more than the shop has changed it. So a change that staff
    /// have made is neither undone nor made twice. Without any lines, all that is left is cancelled.
    func changes(toFollow stated: [StockLine]) -> (added: [StockLine], removed: [StockLine]) {
        let former = statedLines
        let (old, new) = (former.quantities, stated.quantities)
        let kept = zip(lines, expectedUnits).map { $0.units($1 - $0.returned) }.quantities
        var cancellable = zip(lines, awaitingCancellation).map { $0.units($0.outstanding - $1) }
            .filter { $0.quantity > 0 }
        guard !stated.isEmpty else { return ([], cancellable) }
        var (grown, shrunk) = (stated.beyond(former), former.beyond(stated))
        var (added, removed): ([StockLine], [StockLine]) = ([], [])
        for sku in (stated + former).map(\.sku).withoutRepeats {
            let (wanted, change) = (new[sku] ?? 0, (new[sku] ?? 0) - (old[sku] ?? 0))
            let lacking = wanted - (kept[sku] ?? 0)
            added += grown.take(min(change, lacking), of: sku)
            var excess = min(-change, -lacking)
            // The shop's locations come first, but the units may have moved since.
            let preferred = shrunk.take(excess, of: sku)
            for part in preferred {
                guard
                    let index = cancellable.firstIndex(where: {
                        $0.sku == sku && $0.location == part.location
                    })
                else { continue }
                let quantity = min(part.quantity, cancellable[index].quantity)
                removed.append(StockLine(sku: sku, location: part.location, quantity: quantity))
                cancellable[index].quantity -= quantity
                excess -= quantity
            }
            cancellable.removeAll { $0.quantity == 0 }
            removed += cancellable.take(excess, of: sku)
        }
        return (added, removed)
    }

    /// Adds units, which have no price until ``reprice(as:decimals:)`` gives them one.
    mutating func add(_ units: [StockLine]) {
        for part in units {
            if let index = index(of: part.sku, at: part.location) {
                lines[index].requested += part.quantity
                continue
            }
            lines.append(
                ReservationLine(sku: part.sku, location: part.location, requested: part.quantity)
            )
            if !costs.isEmpty { costs.append(CostedUnits()) }
            routing?.formerLocations.removeAll { $0 == part.location }
        }
        if !units.isEmpty { reopen() }
    }

    /// Makes an order that had closed a confirmed one again.
    mutating func reopen() {
        guard state == .fulfilled || state == .released else { return }
        state = .confirmed
        terms?.isExpired = false
        if routing?.lastStep == .cancelled { note(.unchanged) }
    }

    /// Gives each line the terms of its item in `stated`, which is the order as the shop has it.
    ///
    /// An item that the shop has dropped keeps its price. Units that the shop has dropped after they left keep their
    /// share of the discount.
    mutating func reprice(as stated: Reservation, decimals: [Int]) {
        guard let given = stated.terms else { return }
        var revised = given
        (revised.prices, revised.lineTotals, revised.lineQuantities) = ([], [], [])
        revised.decimals = decimals.contains { $0 > 0 } ? decimals : []
        revised.isExpired = terms?.isExpired ?? false
        for (index, line) in lines.enumerated() {
            let match =
                stated.index(of: line.sku, at: line.location)
                ?? stated.lines.firstIndex { $0.sku == line.sku }
            let (source, at) = match.map { (given, $0) } ?? (terms ?? given, index)
            revised.prices.append(source.prices[at])
            revised.lineTotals.append(source.lineTotals.isEmpty ? nil : source.lineTotals[at])
            revised.lineQuantities.append(source.lineTotals.isEmpty ? 0 : source.lineQuantities[at])
        }
        if revised.lineTotals.allSatisfy({ $0 == nil }) {
            (revised.lineTotals, revised.lineQuantities) = ([], [])
        }
        terms = revised
        extendDiscount(beyond: stated)
    }

    private mutating func extendDiscount(beyond stated: Reservation) {
        guard var terms, let discount = terms.discount,
            let total = terms.total.firstIndex(where: { $0.currency == discount.currency })
        else { return }
        var left = stated.lines.map { $0.units($0.requested) }.quantities
        let named = Set(left.keys)
        var dropped: Int128 = 0
        for (index, units) in expectedUnits.enumerated() {
            let sku = lines[index].sku
            let covered = min(units, left[sku] ?? 0)
            left[sku, default: 0] -= covered
            // A weight that exceeds the stated one was never dropped, and so has no share.
            let isWeighed =
                named.contains(sku) && !terms.decimals.isEmpty && terms.decimals[index] > 0
            guard !isWeighed, let rate = terms.rate(ofLine: index),
                rate.currency == discount.currency
            else { continue }
            dropped += rate.worth(of: units - covered)
        }
        let goods =
            stated.netWorth(of: stated.orderedUnits)[discount.currency] + Int128(discount.amount)
        let limit = Int128(LedgerLimits.priceMax)
        guard dropped > 0, dropped <= limit else { return }
        let share = Int128(discount.amount).share(dropped, of: goods, rounding: .nearest)
        guard share + Int128(discount.amount) <= limit else { return }
        terms.discount?.amount += Int64(share)
        terms.total[total].amount += Int64(dropped - share)
        self.terms = terms
    }

    /// The worth of the units that the customer has got and kept, less their part of the order's discount.
    var keptWorth: MoneySums {
        var sums = netWorth(of: lines.map(\.fulfilled))
        let returned = netWorth(of: lines.map(\.returned))
        for currency in returned.currencies { sums.add(-returned[currency], in: currency) }
        return sums
    }
}

extension [StockLine] {
    /// The total of each item.
    fileprivate var quantities: [SKU: Quantity] {
        reduce(into: [:]) { $0[$1.sku, default: 0] += $1.quantity }
    }

    /// Returns by how much each line exceeds the line of the same item and location in `other`.
    fileprivate func beyond(_ other: [StockLine]) -> [StockLine] {
        let names = map { LineName(sku: $0.sku, location: $0.location) }
        return zip(self, LineSums(other, known: names).quantities).compactMap { line, quantity in
            guard line.quantity > quantity else { return nil }
            return StockLine(
                sku: line.sku,
                location: line.location,
                quantity: line.quantity - quantity
            )
        }
    }
}
