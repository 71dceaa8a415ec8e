/// An item that a store could count, with the good that a count of it is expected to do.
package struct CountCandidate: Sendable {
    /// The number of expected sales without one from which an item is said to have stopped selling.
    private static let missedSalesMin: Double = 5

    // The weights were tuned on the first half of the year in `Benchmarks/shelf-accuracy.md`.
    private static let perUnitSold = 0.05
    private static let perUnitReceived = 0.001
    private static let perUnitAndDay = 0.0001
    /// The odds that all units are gone at once, however many there were, as when a box is mislaid.
    private static let allGoneOdds = 0.0005
    /// How much faster the odds of an empty shelf fall with each further unit that would have to be missing.
    private static let depth = 9.0
    /// The harm of an empty shelf that is shown as stocked, as a multiple of that of any other error.
    private static let emptyHarm = 5.0
    private static let perValueAndDay = 0.00001

    package let item: UInt32
    var score: Double
    var reason: CountReason

    /// Judges one of a store's `assortment` levels.
    ///
    /// The score is the chance of an error that customers will meet, times the item's demand. A small term for value
    /// and age makes sure that idle stock gets its turn too. `price` is a multiple of the catalogue's median price, so
    /// that no weight depends on the currency.
    package init(
        item: UInt32,
        _ evidence: LevelEvidence,
        price: Double,
        isOnline: Bool,
        assortment: Int,
        at now: LevelEvidence.Moment
    ) {
        func days(since time: Int64) -> Double { Double(max(0, now.time - time)) / 86_400 }
        self.item = item
        let units = max(0, evidence.stock.usable)
        let age = days(since: max(evidence.counted, evidence.first))
        score = Self.perValueAndDay * age * max(1, evidence.stock.onHand) * price
        reason = evidence.doubt ?? .value
        guard units > 0 else { return }

        // Demand is 1 for the store's average item. An item without sales starts at a fifth of that.
        let (levels, quiet) = (Double(assortment), Double(evidence.quiet(until: now)))
        let usualDemand = (evidence.sales + 0.2) / (evidence.waited / levels + 1)
        let demand = (evidence.sales + 0.2) / ((evidence.waited + quiet) / levels + 1)
        let missedSales = usualDemand * quiet / levels
        let usualSale = (evidence.salesUnits + 1) / (evidence.sales + 1)

        let errorOdds =
            Self.perUnitSold * evidence.sold * price.squareRoot()
            + Self.perUnitReceived * evidence.received
            + Self.perUnitAndDay * units * days(since: evidence.proven)
        // An error shows when a customer asks for the last units.
        let exposure = (isOnline ? 1 : 0.5) / (1 + units / usualSale)
        // Sales come in bursts, so a silence is judged by a negative binomial distribution, and not by Poisson's.
        let base = 1 + missedSales / 3
        let further = max(0, units - 1)
        let emptyOdds =
            base * base * base
            * (errorOdds / (1 + Self.depth * further * further) + Self.allGoneOdds)
        func chance(_ odds: Double) -> Double { odds / (1 + odds) }
        score += demand * (exposure * chance(errorOdds) + Self.emptyHarm * chance(emptyOdds))

        guard evidence.doubt == nil else { return }
        if missedSales >= Self.missedSalesMin {
            reason = .stoppedSelling
        } else if isOnline, units <= max(2, usualSale) {
            reason = .lastUnits
        }
    }
}
