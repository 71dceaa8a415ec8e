import Ledger
import LedgerModel
import Testing

@testable import Simulation

@Suite struct `Shelf accuracy` {
    /// A study in which only the first store has customers, who want 40 items for 20 minutes each.
    ///
    /// The customers come alternately to the till and online, for one unit each.
    private static func study(units: Int) -> ShelfAccuracyStudy {
        let invoice = (UInt64(0)...).first { seed in
            var chance = Chance(seed: seed)
            return chance.below(ShelfAccuracyStudy.storeCount) == 0
        }
        var demands: [Demand] = []
        for item in 0..<40 {
            var demand = Demand(
                time: 0,
                sku: SimulatedCluster.sku(item),
                quantity: 1,
                channel: .store,
                invoice: invoice ?? 0
            )
            for minute in 0..<20 {
                demand.time = Int64(3 * item + minute) * 60
                demand.channel = minute.isMultiple(of: 2) ? .store : .online
                demands.append(demand)
            }
            // The next day isn't played, but its sales set the size of the shelves.
            (demand.time, demand.quantity) = (86_400, Quantity(5 * units - 20))
            demands.append(demand)
        }
        return ShelfAccuracyStudy(demands)
    }

    /// Every shelf sells out.
    private let scarce = study(units: 4)

    @Test func `a connected store's online stock matches its shelves, and no order is lost`() {
        let result = scarce.play(.defaults, outages: .never)
        #expect(result.lookups == 8_400)
        #expect(result.wrongLookups <= 8)
        #expect(result.promisedOrders > 70)
        #expect(result.requests == 0)
        #expect(result.lostOrders == 0)
        #expect(result.unfilledOrders == 0)
        #expect(result.refusedTillSales == 0)
    }

    @Test func `a periodic sync shows and sells units that are gone`() {
        let result = scarce.play(.periodicSync, outages: .never)
        #expect(result.shownNotThere > 0)
        #expect(result.unfilledOrders > 0)
    }

    @Test func `without requests, an outage loses orders but leaves none unfilled`() {
        let result = scarce.play(.withoutRequests, outages: .hourEach)
        #expect(result.wrongMarkedOffline > 0)
        #expect(result.lostOrders > 0)
        #expect(result.requests == 0)
        #expect(result.unfilledOrders == 0)
    }

    @Test func `requests for goods that an offline till sells are served by other stores`() {
        let result = scarce.play(.defaults, outages: .hourEach)
        #expect(result.refusedOrders == 0)
        // In so short a day the stores' outages overlap, which leaves some requests without a backing.
        #expect(result.servedFromBacking > result.declinedRequests)
        #expect(result.unfilledOrders == 0)
        #expect(result.decisionWaits.allSatisfy { $0 < 3_700_000 })
        #expect(scarce.play(.defaults, outages: .hourEach) == result)
    }

    @Test func `the deadline decides the requests of a store that stays away`() {
        let result = scarce.play(.defaults, outages: .oneStore(days: 2))
        #expect(result.requests > 0)
        #expect(result.decisionWaits.allSatisfy { (86_400_000...86_410_000).contains($0) })
        #expect(result.servedFromBacking == result.requests)
        #expect(result.unfilledOrders == 0)
    }

    @Test func `an offline till refuses goods on its shelf only with small allotments`() {
        let plenty = Self.study(units: 30)
        #expect(plenty.play(.watermarks, outages: .hourEach).refusedTillSales > 0)
        let result = plenty.play(.defaults, outages: .hourEach)
        #expect(result.refusedTillSales == 0)
        #expect(result.requests > 0)
        #expect(result.servedFromBacking == 0)
    }

    @Test func `a declined request is lost, and also unfilled if it was promised`() throws {
        let shelf = Shelves.Name(store: 0, sku: SimulatedCluster.sku(0))
        var shelves = Shelves(units: [[shelf.sku: 1]], accuracy: ShelfAccuracy())
        for isPromised in [false, true] {
            let placed = shelves.order(shelf, wanted: 1, offered: 1)
            let order = try #require(placed)
            shelves.accept(order, isPromised: isPromised)
            shelves.decide(order, wasPromised: isPromised, parts: [], milliseconds: 1)
        }
        #expect(shelves.accuracy.lostOrders == 2)
        #expect(shelves.accuracy.unfilledOrders == 1)
        #expect(shelves.areAllOrdersDone)
    }
}
