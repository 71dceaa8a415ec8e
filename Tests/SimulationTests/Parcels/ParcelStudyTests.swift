import Ledger
import LedgerModel
import Testing

@testable import Simulation

@Suite struct `Parcel study` {
    /// A year's 200 invoices of 1 to 25 lines, of which 160 are small enough for the study.
    private let study: ParcelStudy

    init() {
        var chance = Chance(seed: 1)
        let demands = (0..<200).flatMap { invoice in
            (0...invoice % 25).map { item in
                Demand(
                    time: Int64(invoice) * 150_000,
                    sku: SimulatedCluster.sku(item),
                    quantity: Quantity(chance.number(in: 1...12)),
                    channel: .online,
                    invoice: UInt64(invoice)
                )
            }
        }
        study = ParcelStudy(demands)
    }

    @Test func `routing needs as few parcels as an exhaustive search, and line by line needs more`()
    {
        let result = study.compare()
        #expect(result.baskets == 160)
        #expect(result.exhaustive.parcels > 2 * result.baskets)
        #expect(result.routed == result.exhaustive)
        #expect(result.lineByLine.worseBaskets > 80)
    }

    @Test func `the search and the hold of each basket are timed separately`() {
        var readings = 0
        let times = study.time(locations: 20) {
            readings += 1
            return .seconds(readings)
        }
        #expect(times.searches == Array(repeating: .seconds(1), count: 160))
        #expect(times.holds == times.searches)
    }
}
