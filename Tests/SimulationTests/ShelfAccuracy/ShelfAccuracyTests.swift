import Ledger
import Testing

@testable import Simulation

@Suite struct `Shelf accuracy` {
    /// A study of one store with 40 shelves of four units.
    ///
    /// Each item is in demand for 20 minutes, alternately at the till and online.
    private let study: ShelfAccuracyStudy

    init() {
        var demands: [Demand] = []
        for item in 0..<40 {
            for minute in 0..<20 {
                let demand = Demand(
                    time: Int64(3 * item + minute) * 60,
                    sku: SimulatedCluster.sku(item),
                    quantity: 1,
                    channel: minute.isMultiple(of: 2) ? .store : .online,
                    invoice: 1
                )
                demands.append(demand)
            }
        }
        study = ShelfAccuracyStudy(demands)
    }

    @Test
    func `with recalls, a connected store's online stock matches its shelves and no order is lost`()
    {
        let result = study.play(.recalls, withOutages: false)
        #expect(result.lookups == 8_400)
        #expect(result.wrongLookups <= 8)
        #expect(result.acceptedOrders > 70)
        #expect(result.lostOrders == 0)
        #expect(result.unfilledOrders == 0)
    }

    @Test func `hiding allotted units loses every online order for an item with little stock`() {
        let result = study.play(.hiddenAllotments, withOutages: false)
        #expect(result.thereNotShown > 1_000)
        #expect(result.lostOrders > 100)
        #expect(result.acceptedOrders == 0)
    }

    @Test func `a periodic sync shows and sells units that are gone`() {
        let result = study.play(.periodicSync, withOutages: false)
        #expect(result.shownNotThere > 0)
        #expect(result.unfilledOrders > 0)
    }

    @Test
    func
        `with recalls, an outage loses orders but leaves none unfilled, with the same result in every run`()
    {
        let result = study.play(.recalls, withOutages: true)
        #expect(result.wrongMarkedOffline > 0)
        #expect(result.lostOrders > 0)
        #expect(result.unfilledOrders == 0)
        #expect(study.play(.recalls, withOutages: true) == result)
    }
}
