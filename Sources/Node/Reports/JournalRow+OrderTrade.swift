import Ledger
import LedgerDatabase
import SQLiteSupport

/// Values the rows of an order by its balance, so that its net sales add up to its total without the shipping.
extension JournalRow {
    /// Returns what the row handed over or took back, or nil if only the row's prices and payment can say that.
    func orderTrade(
        of moved: [Movement],
        _ ledger: DatabaseReader,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> [TradeLine]? {
        guard let order = reservation, let terms = order.terms, order.knowsAmounts,
            order.unsettled != nil || terms.hasAmounts || !order.adjustments.isEmpty
        else { return nil }
        let isReturn = kind == .returnGoods
        let units = order.lines.map { isReturn ? $0.returned : $0.fulfilled }
        let linesOfItem = Dictionary(grouping: order.lines.indices) { order.lines[$0].sku }
        var part = units.map { _ in Quantity(0) }
        // The index of the movement that each line belongs to.
        var owners: [Int: Int] = [:]
        var trade: [TradeLine] = []
        for (number, movement) in moved.enumerated() {
            let location = try ledger.locationID(movement.key.location)
            let all = try ledger.firstSKU(movement.key.item).flatMap { linesOfItem[$0] } ?? []
            // Goods can come back to a store that didn't sell them.
            let indices =
                all.filter { order.lines[$0].location == location }
                + all.filter { order.lines[$0].location != location }
            var (rest, currency) = (abs(movement.onHand), "")
            for index in indices where rest > 0 && units[index] > part[index] {
                guard let price = terms.prices[index] else { return nil }
                let taken = min(rest, units[index] - part[index])
                (part[index], rest) = (part[index] + taken, rest - taken)
                (owners[index], currency) = (owners[index] ?? number, price.currency)
            }
            var takings = Takings(currency: currency)
            let quantity = abs(movement.onHand)
            let count = (measures[movement.key.item] ?? .piece).units(in: quantity)
            if isReturn {
                (takings.returnedUnits, takings.returnedQuantity) = (count, quantity)
            } else {
                (takings.units, takings.quantity) = (count, quantity)
            }
            trade.append(TradeLine(key: movement.key, takings: takings))
        }
        var weights = trade.map { _ in Int128(0) }
        for (index, worth) in order.worths(ofLast: part, of: units).enumerated() {
            guard let number = owners[index] else { continue }
            weights[number] += worth.net
            if isReturn {
                trade[number].takings.refunds.add(Int64(clamping: worth.net))
            } else {
                trade[number].takings.gross.add(Int64(clamping: worth.gross))
                trade[number].takings.discounts.add(Int64(clamping: worth.discount))
            }
        }
        if !isReturn, let payment = trace?.payment {
            trade.spread(payment.discount, in: payment.currency, by: weights, over: \.discounts)
            let rounding = payment.discount - (order.tillPayments.last?.discount ?? 0)
            trade.spread(rounding, in: payment.currency, by: weights, over: \.gross)
        }
        trade.spread(order.goodsAdjustments, by: weights)
        return trade
    }

    /// Returns the opposite of the hand-over that the row voids, which is a sale of negative units and no return.
    func voidedTrade(
        _ ledger: DatabaseReader,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> [TradeLine] {
        guard let order = reservation else { return [] }
        let voided = Dictionary(movements.map { ($0.key, $0.onHand) }) { first, _ in first }
        let keys = try order.levelKeys(ledger)
        let part = keys.map { $0.flatMap { voided[$0] } ?? 0 }
        let worths = order.worths(
            ofLast: part,
            of: zip(order.lines, part).map { $0.fulfilled + $1 }
        )
        var (trade, weights) = ([TradeLine](), [Int128]())
        for (index, key) in keys.enumerated() where part[index] > 0 {
            guard let key else { continue }
            var takings = Takings(currency: order.terms?.prices[index]?.currency ?? "")
            takings.units = -(measures[key.item] ?? .piece).units(in: part[index])
            takings.quantity = -part[index]
            takings.gross = Int64(clamping: -worths[index].gross)
            takings.discounts = Int64(clamping: -worths[index].discount)
            trade.append(TradeLine(key: key, takings: takings))
            weights.append(worths[index].net)
        }
        trade.spread(order.goodsAdjustments, by: weights)
        return trade
    }

    /// Returns the goodwill, waivers and new prices of a row that moves no goods, spread over its order's lines.
    func adjustmentTrade(_ ledger: DatabaseReader) throws(DatabaseError) -> [TradeLine] {
        // A reopened order repeats its last version.
        guard kind != .reopen, let order = reservation else { return [] }
        let (adjustments, repriced) = (
            order.goodsAdjustments, order.lastAdjustments { $0 == .repriced }
        )
        guard !adjustments.isEmpty || !repriced.isEmpty, let prices = order.terms?.prices else {
            return []
        }
        let kept = order.lines.map { $0.requested - $0.released - $0.returned }
        let worths = order.worths(
            of: kept.contains { $0 > 0 } ? kept : order.lines.map(\.requested)
        )
        let sold = order.lines.map { $0.fulfilled - $0.returned }
        let soldWorths = order.worths(of: sold)
        var (trade, weights, soldWeights) = ([TradeLine](), [Int128](), [Int128]())
        for (index, key) in try order.levelKeys(ledger).enumerated() {
            guard let price = prices[index], let key else { continue }
            trade.append(TradeLine(key: key, takings: Takings(currency: price.currency)))
            weights.append(worths[index])
            // Units whose new price is 0 still have a share.
            soldWeights.append(max(soldWorths[index], sold[index] > 0 ? 1 : 0))
        }
        trade.spread(adjustments, by: weights)
        for change in repriced {
            trade.spread(Int128(change.amount), in: change.currency, by: soldWeights, over: \.gross)
        }
        return trade.filter { $0.takings.refunds != 0 || $0.takings.gross != 0 }
    }
}

extension Reservation {
    /// The changes of the total that the order's last version made, apart from those of its shipping and its prices.
    fileprivate var goodsAdjustments: [Money] {
        lastAdjustments { $0 != .shipping && $0 != .repriced }
    }

    fileprivate func lastAdjustments(_ isWanted: (OrderAdjustment.Kind) -> Bool) -> [Money] {
        adjustments.filter { $0.version == version && isWanted($0.kind) }.map(\.amount)
    }

    /// Returns the stock level of each line.
    fileprivate func levelKeys(_ ledger: DatabaseReader) throws(DatabaseError) -> [LevelKey?] {
        try lines.map { line throws(DatabaseError) in
            try ledger.levelKey(line.sku, at: line.location)
        }
    }
}

extension [TradeLine] {
    /// Counts changes of an order's total as refunds, which are negative if the total rose.
    fileprivate mutating func spread(_ changes: [Money], by weights: [Int128]) {
        for change in changes {
            spread(-Int128(change.amount), in: change.currency, by: weights, over: \.refunds)
        }
    }

    /// Adds an amount to the lines in its currency, by their weights or else equally.
    fileprivate mutating func spread(
        _ amount: Int128,
        in currency: String,
        by weights: [Int128],
        over figure: WritableKeyPath<Takings, Int64>
    ) {
        let chosen = indices.filter { self[$0].takings.currency == currency }
        let isWeighted = chosen.contains { weights[$0] > 0 }
        let parts = amount.split(by: chosen.map { isWeighted ? weights[$0] : 1 })
        for (index, part) in zip(chosen, parts) {
            self[index].takings[keyPath: figure].add(Int64(clamping: part))
        }
    }
}
