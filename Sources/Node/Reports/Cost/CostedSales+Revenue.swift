import Ledger
import LedgerDatabase
import SQLiteSupport

extension CostedSales {
    /// Returns the revenue that the sales bring into the margin, and the part of their cost that has no price.
    ///
    /// `uncostedRevenue` is what falls by it, which is less if sales came before the ledger's first cost.
    func sums(
        at key: LevelKey,
        in currency: String?,
        _ ledger: DatabaseReader,
        _ connection: Connection,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> CostSums {
        var sums = CostSums()
        sums[.unpricedCost] = untracedCost
        guard lastRow > 0 else { return sums }
        var (sold, priced, revenue, counted): (Quantity, Quantity, Int64, Int64) = (0, 0, 0, 0)
        let sequences = try ledger.sequences(
            IndexTermRange(IndexTerm(key)),
            in: firstRow...lastRow,
            newestFirst: false,
            limit: Int(clamping: lastRow - firstRow + 1)
        )
        var orders: Set<ReservationID> = []
        for sequence in Set(sequences).sorted() {
            let row = try ledger.anyRow(sequence)
            let uncosted = -row.uncosted(at: key).change
            guard row.valueFlow == .sale || row.valueFlow == .customerReturn, uncosted != 0,
                let moved = row.movements.first(where: { $0.key == key })?.onHand
            else { continue }
            sold += uncosted
            let takings = try row.trade(ledger, measures).first { $0.key == key }?.takings
            guard let takings, takings.currency == currency, !row.returnsUnpricedSale else {
                continue
            }
            let net = takings.net.minus(
                takings.net.share(abs(moved) - abs(uncosted), of: abs(moved))
            )
            priced += uncosted
            revenue.add(net)
            if !row.values.isEmpty { counted.add(net) }
            guard let order = row.reservation, orders.insert(order.id).inserted else { continue }
            let adjustments = try connection.prepare(
                "SELECT amount, counted FROM uncosted_adjustment WHERE key = ? AND reservation = ?"
            ).bind(values: Int64(key.rawValue), "\(order.id) \(takings.currency)")
            while try adjustments.step() {
                revenue.add(adjustments.integer(0))
                counted.add(adjustments.integer(1))
            }
        }
        guard sold > 0 else {
            sums[.unpricedCost].add(cost)
            return sums
        }
        // A delivery's share of the units needn't be whole.
        let scale: Int64 = 1 << 40
        let share = Int64((min(1, units / Double(sold)) * Double(scale)).rounded())
        sums[.revenue] = revenue.share(share, of: scale)
        sums[.uncostedRevenue] = -counted.share(share, of: scale)
        sums[.unpricedCost].add(cost.share(sold - max(0, min(priced, sold)), of: sold))
        return sums
    }
}
