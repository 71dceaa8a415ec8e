import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries
@testable import SQLiteSupport

/// Tests that the work for one page doesn't grow with the ledger, measured in SQLite's instructions.
struct StaffListCostTests {
    /// Returns the first page of a list, and the number of SQLite instructions that it took.
    private func cost<Query: ListQuery>(
        _ query: Query,
        _ reader: DatabaseReader,
        _ request: PageRequest = PageRequest(size: 100),
        limits: ListLimits = ListLimits()
    ) throws -> (page: ListPage<Query.Row>, instructions: Int) {
        let counter = WorkCounter()
        reader.connection.countWork(in: counter)
        let page = try reader.page(of: query, request, limits: limits).page
        return (page, counter.steps * Int(WorkCounter.instructionsPerStep))
    }

    private static func numbers(_ count: Int) -> String {
        "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < \(count))"
    }

    @Test func `a page of stock is cheap with 100,000 items and 200 stores`() throws {
        let directory = try TemporaryDirectory()
        let twin = try Twin(directory.database())
        // To keep the test short, only four stores have all items, and the others have 500.
        try twin.writer.connection.execute(
            """
            BEGIN;
            DROP TRIGGER item_search_insert;
            \(Self.numbers(100_000)) INSERT INTO item SELECT i, 'sku-' || i, 'Item ' || i, 100, 'EUR', 1, 1 FROM n;
            \(Self.numbers(200)) INSERT INTO location SELECT i, 'store-' || i, 'Store', 1, 0, 1, 1, 1 FROM n;
            INSERT INTO level SELECT l.key << 32 | i.key, i.key, 50, 0, 0, 0, 0, 0, 0, 1
                FROM location l CROSS JOIN item i WHERE i.key <= CASE WHEN l.key <= 4 THEN 100000 ELSE 500 END;
            UPDATE level SET on_hand = 0 WHERE key = (200 << 32) + 500;
            UPDATE level SET on_hand = 2 WHERE key = (2 << 32) + 99999;
            COMMIT;
            """
        )
        let reader = try twin.file.openReader()
        let store = PageRequest(location: LocationID(unchecked: "store-2"), size: 100)
        // Reading all levels just once would take about five million instructions.
        let costs = [
            try cost(LevelList(), reader).instructions,
            try cost(LevelList(), reader, store).instructions,
            try cost(LevelList(sku: SKU(unchecked: "sku-7")), reader).instructions,
            try cost(LevelList(filter: .inStock), reader, store).instructions,
            try cost(LevelList(moment: .position(Position(0))), reader, store).instructions,
            try cost(ProductList(), reader, store).instructions,
            try cost(LocationList(), reader).instructions,
            try cost(ConflictList(), reader).instructions,
            try cost(OfferList(), reader).instructions,
        ]
        #expect(costs.allSatisfy { $0 < 200_000 }, "\(costs)")
        let soldOut = try cost(LevelList(filter: .soldOut), reader)
        #expect(
            soldOut.page.rows.map(\.item.sku.text) == ["sku-500"]
                && soldOut.page.nextPageToken == nil
        )
        #expect(soldOut.instructions < 50_000)
        let products = try cost(ProductList(), reader)
        #expect(products.page.rows.map(\.total.onHand) == Array(repeating: 10_000, count: 100))
        #expect(products.instructions < 500_000)
        // Low levels have no index. One page covers a whole store, and the chain takes several.
        let low = try cost(LevelList(filter: .low), reader, store)
        #expect(
            low.page.rows.map(\.item.sku.text) == ["sku-99999"] && low.page.nextPageToken == nil
        )
        let chain = try cost(LevelList(filter: .low), reader)
        #expect(chain.page.rows.isEmpty && chain.page.nextPageToken != nil)
        #expect(chain.instructions < 30 * ListLimits().scannedMax)
    }

    @Test
    func `a page of documents or movements costs no more in a journal that is five times as long`()
        throws
    {
        var shop = try OrderShop()
        let (south, idle) = (LocationID(unchecked: "south"), LocationID(unchecked: "idle"))
        for id in [south, idle] {
            try shop.send(.upsertLocation(UpsertLocation(id: id, name: "Store")))
        }
        let limits = ListLimits(scanned: 80, decoded: 40)
        var counts = MovementList()
        counts.kind = .count
        // Nothing matches these lists, so each would read the whole journal without its limits.
        func costs(after customers: ClosedRange<Int>) throws -> [Int] {
            for customer in customers {
                try shop.order(customer)
                if customer.isMultiple(of: 2) { try shop.fulfill(customer) }
                let (id, lines) = (
                    TransferID(unchecked: "t-\(customer)"),
                    [ItemLine(sku: OrderShop.lamp, quantity: 1)]
                )
                try shop.send(
                    .createTransfer(
                        CreateTransfer(transfer: id, from: OrderShop.place, to: south, lines: lines)
                    )
                )
            }
            try shop.twin.settle()
            let request = PageRequest(location: idle, size: 100)
            return [
                try cost(OrderList(.open), shop.reader, request, limits: limits).instructions,
                try cost(OrderList(.closed), shop.reader, request, limits: limits).instructions,
                try cost(TransferList(.open), shop.reader, request, limits: limits).instructions,
                try cost(counts, shop.reader, limits: limits).instructions,
            ]
        }
        let (short, long) = (try costs(after: 1...100), try costs(after: 101...500))
        // The counter advances in steps, and each statement keeps its own remainder.
        #expect(zip(short, long).allSatisfy { $1 <= $0 + 1_000 }, "\(short) \(long)")
    }
}
