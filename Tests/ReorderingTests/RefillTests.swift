import Reordering
import TestSupport
import Testing

@Suite struct RefillTests {
    private func store(_ sellable: Int64, _ minimum: Int64 = 10, _ maximum: Int64 = 30) -> Shelf {
        Shelf(sellable: sellable, bounds: StockBounds(minimum: minimum, maximum: maximum))
    }

    private func warehouse(_ sellable: Int64, _ bounds: StockBounds? = nil) -> Shelf {
        var shelf = Shelf(sellable: sellable, bounds: bounds)
        shelf.isWarehouse = true
        return shelf
    }

    @Test func `a shelf is refilled at its minimum and not above`() {
        #expect([store(11), store(10)].refills(packSize: 1) == [1: [Refill(20, .purchase)]])
    }

    @Test(arguments: [(1, 20), (6, 24), (20, 20), (50, 50)])
    func `a purchase is rounded up to whole packs`(packSize: Int64, bought: Int64) {
        #expect([store(10)].refills(packSize: packSize) == [0: [Refill(bought, .purchase)]])
    }

    @Test func `incoming and drafted units count, and so do units drafted to leave`() {
        var shelf = store(8)
        (shelf.incoming, shelf.draftedIn) = (2, 1)
        #expect(shelf.need == 0)
        shelf.draftedOut = 5
        #expect(shelf.need == 24)
    }

    @Test func `a warehouse gives before a store, and a store before a supplier`() {
        let plan = [store(0), store(34), warehouse(3), store(30)].refills(packSize: 10)
        let expected = [
            Refill(3, .transfer(from: 2)), Refill(4, .transfer(from: 1)), Refill(30, .purchase),
        ]
        #expect(plan == [0: expected])
    }

    @Test func `nothing is bought if transfers lift the shelf above its minimum`() {
        #expect(
            [store(0), warehouse(11)].refills(packSize: 10) == [0: [Refill(11, .transfer(from: 1))]]
        )
    }

    @Test func `the emptiest shelf gets scarce stock first`() {
        let plan = [store(9), store(1), warehouse(29)].refills(packSize: 1)
        #expect(plan == [0: [Refill(21, .purchase)], 1: [Refill(29, .transfer(from: 2))]])
    }

    @Test func `a warehouse stays above its minimum, and a store without bounds gives nothing`() {
        let depot = warehouse(25, StockBounds(minimum: 10, maximum: 100))
        let plan = [store(0), depot, Shelf(sellable: 500, bounds: nil)].refills(packSize: 1)
        #expect(plan == [0: [Refill(14, .transfer(from: 1))]])
    }

    @Test func `drafting all refills leaves none, and no donor ships more than it has`() {
        var random = SplitMix(seed: 85)
        var transfers = 0
        for _ in 0..<2_000 {
            func number(_ range: ClosedRange<Int64>) -> Int64 { .random(in: range, using: &random) }
            var shelves = (0..<number(1...8)).map { _ in
                let minimum = number(0...20)
                let bounds = StockBounds(minimum: minimum, maximum: minimum + number(0...20))
                var shelf = Shelf(
                    sellable: number(-5...50),
                    bounds: number(0...4) > 0 ? bounds : nil
                )
                (shelf.incoming, shelf.draftedOut) = (number(0...5), number(0...5))
                shelf.isWarehouse = number(0...3) == 0
                return shelf
            }
            let packSize = number(1...12)
            for (index, refills) in shelves.refills(packSize: packSize) {
                for refill in refills {
                    #expect(refill.quantity > 0)
                    shelves[index].draftedIn += refill.quantity
                    guard case .transfer(let donor) = refill.source else {
                        #expect(refill.quantity.isMultiple(of: packSize))
                        continue
                    }
                    transfers += 1
                    shelves[donor].draftedOut += refill.quantity
                    #expect(shelves[donor].draftedOut <= shelves[donor].sellable)
                }
            }
            #expect(shelves.refills(packSize: packSize).isEmpty)
        }
        #expect(transfers > 500)
    }
}
