/// How a correction has changed the cost of the units that a level had sold, so that returns don't undo it.
///
/// A sale knows its cost, but not the deliveries in it. One that took a part of the corrected delivery has cost between
/// the level's average and that delivery's own cost. All costs here are for one step.
struct CostRevision: Equatable, Sendable {
    /// The level's average before the correction.
    var average = 0.0
    /// The delivery's cost before the correction.
    var cost = 0.0
    /// The fraction of the average that came from the delivery.
    var share = 0.0
    /// The change of the delivery's cost.
    var change = 0.0

    /// The number of revisions that a level keeps.
    static let countMax = 4
    /// The minor units by which roundings can move a sale's cost away from the average.
    private static let rounding = 2.0

    private var costs: ClosedRange<Double> { min(average, cost)...max(average, cost) }

    /// Whether sales at an average can't be told from those before the correction.
    func covers(_ average: CostedUnits) -> Bool {
        costs.contains(average.stepCost)
            || abs(average.stepCost - self.average) < abs(share * change) / 100
    }

    /// Returns sold units at their corrected cost.
    func revise(_ lot: CostedUnits) -> CostedUnits {
        guard lot.units > 0 else { return lot }
        let nearest = min(max(lot.stepCost, costs.lowerBound), costs.upperBound)
        let units = Double(lot.units)
        guard abs(lot.stepCost - nearest) * units <= Self.rounding else { return lot }
        let way = cost == average ? 0 : (nearest - average) / (cost - average)
        var revised = lot
        revised.add(
            CostedUnits(amount: Int64(rounding: units * change * (share + way * (1 - share))))
        )
        revised.amount = max(0, revised.amount)
        return revised
    }
}

extension CostRevision {
    init(of delivery: CostedUnits, by change: Double, share: Double, in average: CostedUnits) {
        self.init(average: average.stepCost, cost: delivery.stepCost, share: share, change: change)
        // The level has sold all of the delivery, and its average comes from later ones.
        if share == 0 { (self.average, self.share) = (cost, 1) }
        // Later sales take the corrected average, so only the former one can stand for earlier sales then.
        if costs.contains(self.average + self.share * change) { cost = self.average }
    }
}

extension CostedUnits {
    fileprivate var stepCost: Double { Double(amount) / Double(max(1, units)) }
}
