import Ledger

/// An in-memory ledger of locations without agents, which runs the production rules.
struct ParcelChain {
    private var cluster = SimulatedCluster()

    init(locations: Int) {
        for number in 0..<locations {
            let id = Self.location(number)
            cluster.send(.upsertLocation(UpsertLocation(id: id, name: "", priority: Int32(number))))
        }
    }

    static func location(_ number: Int) -> LocationID { LocationID(unchecked: "store-\(number)") }

    /// Returns a copy of the chain that has a basket's items and shelves.
    func stocked(for basket: StockedBasket) -> ParcelChain {
        var chain = self
        for line in basket.lines {
            chain.cluster.send(.upsertItem(UpsertItem(sku: line.sku, title: "")))
        }
        for (number, shelves) in basket.shelves.enumerated() {
            let location = Self.location(number)
            let lines = zip(basket.lines, shelves).filter { $1 > 0 }.map { line, units in
                StockLine(sku: line.sku, location: location, quantity: units)
            }
            if !lines.isEmpty { chain.cluster.send(.receive(Receive(lines: lines))) }
        }
        return chain
    }

    /// Holds a basket wherever the rules of a feature version place it.
    mutating func hold(_ basket: StockedBasket, _ version: FeatureVersion) -> Reservation {
        let reserve = Reserve(
            reservation: ReservationID(unchecked: "basket"),
            owner: Owner(kind: .customer, reference: Reference(unchecked: "customer")),
            lines: [],
            ttl: LedgerLimits.ttlMax,
            unplaced: basket.lines,
            placement: .split
        )
        let request = cluster.request(.reserve(reserve))
        var entry = LedgerEntry.request(request, stamp: SimulatedCluster.logTime(at: .zero))
        entry.featureVersion = version
        let outcome = cluster.apply(entry)?.outcome
        guard case .reservation(let hold)? = outcome else {
            preconditionFailure("a basket in stock must be held: \(String(describing: outcome))")
        }
        return hold
    }
}
