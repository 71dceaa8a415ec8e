import AgentCore
import AgentTesting
import Doubles
import Ledger
import Testing

@Suite struct `Long reads at a store` {
    private static func sku(_ number: Int) -> SKU { SKU(unchecked: "A\(10_000 + number)") }

    /// Returns an offline shop with `count` additional records of one kind.
    private func shop(
        with count: Int,
        _ kind: AgentKey.Kind,
        _ record: (Int) -> AgentRecord
    ) -> Shop {
        var shop = Shop()
        shop.cut()
        var writes = AgentWrites()
        for number in 0..<count {
            writes.records[AgentKey(kind, Self.sku(number).text)] = record(number)
        }
        shop.core.rows.commit(writes)
        return shop
    }

    @Test
    func `a title search continues across scan steps, and a barcode lookup needs only one step`() {
        let edge = Core.titlesPerStep
        var shop = shop(with: edge + 2, .item) { number in
            var item = Item(
                sku: Self.sku(number),
                title: number < edge - 1 ? "Common" : "Rare",
                attributes: [],
                price: 1,
                currency: "EUR",
                state: .active,
                version: 1
            )
            item.barcodes = ["code-\(number)"]
            return .item(item)
        }
        var search = AgentScan<[AgentStock]>(from: [])
        shop.core.findItems(matching: "rare", limit: 2, &search)
        #expect(search.value.map(\.item.sku) == [Self.sku(edge - 1)] && !search.isDone)
        shop.core.findItems(matching: "rare", limit: 2, &search)
        #expect(search.value.map(\.item.sku) == [edge - 1, edge].map(Self.sku) && search.isDone)
        var scan = AgentScan<[AgentStock]>(from: [])
        shop.core.findItems(matching: "code-\(edge + 1)", limit: 2, &scan)
        #expect(scan.value.map(\.item.sku) == [Self.sku(edge + 1)] && scan.isDone)
    }

    @Test func `allotments are summed in steps, excluding those of other epochs`() {
        let epoch = Shop().core.head.epoch
        var shop = shop(with: 2 * Core.allotmentsPerStep, .allotment) { number in
            var allotment = Allotment(epoch: epoch + UInt32(number % 2))
            allotment.granted = 3
            return .allotment(allotment)
        }
        let half = 3 * Quantity(Core.allotmentsPerStep / 2)
        var units = AgentScan<Quantity>(from: 0)
        shop.core.addOpenUnits(&units)
        #expect(units.value == half)
        while !units.isDone { shop.core.addOpenUnits(&units) }
        #expect(
            units.value == 2 * half + shop.stock().usableAllotment
                + shop.stock(Shop.cup).usableAllotment
        )
    }

    @Test func `a day's takings exclude the sales made after their scan began`() {
        var shop = Shop()
        shop.cut()
        func sell(_ count: Int) {
            let cash = Payment.Part(label: Payment.cash, amount: 250)
            let day = Reference(unchecked: "261225")
            for _ in 0..<count {
                shop.submit(.sell(Sell(lines: [Shop.line(1)]))) {
                    $0.payment = Payment(receipt: day, currency: "EUR", tenders: [cash], change: 0)
                    $0.isInHand = true
                }
            }
        }
        let made = Core.receiptsPerStep + 5
        sell(made)
        var takings = AgentScan(from: Takings())
        shop.core.addTakings(of: "261225", &takings)
        #expect(takings.value.sales == Core.receiptsPerStep)
        sell(3)
        while !takings.isDone { shop.core.addTakings(of: "261225", &takings) }
        #expect(takings.value.sales == made)
        #expect(takings.value.taken.map(\.amount) == [250 * Int64(made)])
    }
}
