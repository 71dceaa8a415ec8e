import Ledger
import LedgerDatabase
import LedgerQueries
import LedgerVerify
import SQLiteSupport
import Testing

/// Tests a ledger whose total stock exceeds 64 bits, although every count was accepted.
struct LargestStockTests {
    @Test func `the largest stock passes verification, and its totals are exact or refused`() throws
    {
        var shop = try OrderShop()
        let most = LedgerLimits.bucketMax
        let skus = (0..<10).map { SKU(unchecked: "item-\($0)") }
        for sku in skus { try shop.send(.upsertItem(UpsertItem(sku: sku, title: "Thing"))) }
        for number in 0..<1_000 {
            let place = LocationID(unchecked: "place-\(number)")
            try shop.send(.upsertLocation(UpsertLocation(id: place, name: "Place")))
            // The first item is missing at one location, which keeps its total below the limit.
            let lines = skus.dropFirst(number == 0 ? 1 : 0).map {
                CountLine(sku: $0, location: place, counted: most, book: 0)
            }
            try shop.send(.count(Count(lines: lines)))
        }
        try shop.twin.settle()
        #expect(try shop.reader.verify().violations == [])
        #expect(LedgerAudit.check(shop.twin.memory) == [])

        #expect(try shop.reader.all(ProductList(sku: skus[0])).map(\.total.onHand) == [999 * most])
        let tooLarge = LedgerQueryError.database(.tooLarge)
        #expect(throws: tooLarge) { try shop.reader.all(ProductList(sku: skus[1])) }
        #expect(throws: tooLarge) { try shop.reader.all(LevelHistory(sku: skus[1], points: 2)) }
    }
}
