import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests the lists for staff at the edges that a random ledger doesn't reach.
struct StaffListCaseTests {
    private static let south = LocationID(unchecked: "south")

    private func line(_ quantity: Quantity) -> [StockLine] {
        [StockLine(sku: OrderShop.lamp, location: OrderShop.place, quantity: quantity)]
    }

    private func transfer(_ name: String, in shop: inout OrderShop) throws -> TransferID {
        let id = TransferID(unchecked: name)
        let lines = [ItemLine(sku: OrderShop.lamp, quantity: 1)]
        try shop.send(
            .createTransfer(
                CreateTransfer(transfer: id, from: OrderShop.place, to: Self.south, lines: lines)
            )
        )
        return id
    }

    @Test func `an item that was only ever expected is not sold out`() throws {
        var shop = try OrderShop()
        let (sku, farm) = (SKU(unchecked: "vase"), SupplierID(unchecked: "farm"))
        let invoice = BookInvoice(
            key: InvoiceKey(unchecked: "k"),
            supplier: farm,
            location: OrderShop.place,
            order: nil,
            currency: "EUR",
            lines: [InvoiceLine(sku: sku, quantity: 2, cost: 100)]
        )
        let vase = [StockLine(sku: sku, location: OrderShop.place, quantity: 1)]
        try shop.send(.upsertItem(UpsertItem(sku: sku, title: "Vase")))
        try shop.send(.setSupplier(SetSupplier(supplier: farm, name: "Farm", currency: "EUR")))
        let steps: [(command: Command, soldOut: [SKU])] = [
            (.bookInvoice(invoice), []), (.takeBackInvoice(TakeBackInvoice(key: invoice.key)), []),
            (.receive(Receive(lines: vase)), []), (.sell(Sell(lines: vase)), [sku]),
        ]
        for (command, soldOut) in steps {
            try shop.send(command)
            try shop.twin.settle()
            #expect(try shop.reader.all(LevelList(filter: .soldOut)).map(\.item.sku) == soldOut)
        }
    }

    @Test func `a filter follows a level whose change is still pending`() throws {
        var shop = try OrderShop()
        func filters() throws -> [LevelFilter] {
            try shop.twin.settle()
            return try LevelFilter.allCases.filter {
                try !shop.reader.all(LevelList(filter: $0)).isEmpty
            }
        }
        #expect(try filters() == [.inStock])
        try shop.send(.sell(Sell(lines: line(99_994))))
        #expect(try filters() == [.inStock])
        try shop.send(.sell(Sell(lines: line(1))))
        #expect(try filters() == [.low, .inStock])
        try shop.send(.sell(Sell(lines: line(5))))
        #expect(try filters() == [.soldOut])
        try shop.sell(receipt: "late")
        #expect(try filters() == [.soldOut, .negative])
        try shop.send(.receive(Receive(lines: line(50))))
        #expect(try filters() == [.inStock])
        #expect(
            try shop.reader.snapshot { (reader) throws(DatabaseError) in
                try reader.overlay().keys.count
            } == 1
        )
    }

    @Test func `a measured level is low at five whole units`() throws {
        var shop = try OrderShop()
        shop.handlesMeasured = true
        let ham = SKU(unchecked: "ham")
        var edit = UpsertItem(sku: ham, title: "Ham")
        edit.measure = Measure(unit: "kg", decimals: 3)
        try shop.send(.upsertItem(edit))
        func low(after change: Quantity) throws -> [String] {
            let lines = [StockLine(sku: ham, location: OrderShop.place, quantity: change)]
            try shop.send(.adjust(Adjust(lines: lines, reason: Reference(unchecked: "test"))))
            try shop.twin.settle()
            return try shop.reader.all(LevelList(filter: .low)).map {
                $0.item.measure.label($0.level.sellable)
            }
        }
        // As many pieces as the ham has grams are not low.
        try shop.send(.sell(Sell(lines: line(95_000))))
        #expect(try low(after: 5_001) == [])
        #expect(try low(after: -1) == ["5.000 kg"])
    }

    @Test func `a level's minimum decides whether it is low`() throws {
        var shop = try OrderShop()
        func filters(minimum: Quantity) throws -> [LevelFilter] {
            let point = ReorderPoint(
                sku: OrderShop.lamp,
                location: OrderShop.place,
                minimum: minimum,
                maximum: 2 * minimum
            )
            try shop.send(.setReorderPoints(SetReorderPoints(points: [point])))
            try shop.twin.settle()
            return try LevelFilter.allCases.filter {
                try !shop.reader.all(LevelList(filter: $0)).isEmpty
            }
        }
        try shop.send(.sell(Sell(lines: line(99_950))))
        #expect(try filters(minimum: 49) == [.inStock])
        #expect(try filters(minimum: 50) == [.low, .atMinimum, .inStock])
        try shop.send(.sell(Sell(lines: line(47))))
        #expect(try filters(minimum: 2) == [.inStock])
        // Without a minimum, three units are low.
        #expect(try filters(minimum: 0) == [.low, .inStock])
        try shop.send(.sell(Sell(lines: line(3))))
        #expect(try filters(minimum: 2) == [.atMinimum, .soldOut])
    }

    @Test
    func
        `a transfer is overdue after three days without a change, and a store is silent after a minute`()
        throws
    {
        var shop = try OrderShop()
        try shop.send(.upsertLocation(UpsertLocation(id: Self.south, name: "South")))
        let (forgotten, shipped) = (
            try transfer("forgotten", in: &shop), try transfer("shipped", in: &shop)
        )
        try shop.twin.settle()
        #expect(try shop.reader.all(LocationList(only: .silent)).isEmpty)
        try shop.pass(days: 3)
        #expect(try shop.reader.all(TransferList(.overdue)).isEmpty)
        let waiting = try shop.reader.all(TransferList(.toShip))
        #expect(waiting.map(\.transfer.id) == [shipped, forgotten])
        try shop.send(.shipTransfer(ShipTransfer(transfer: shipped)))
        try shop.pass(days: 1)
        #expect(try shop.reader.all(TransferList(.toShip)).isEmpty)
        #expect(try shop.reader.all(TransferList(.overdue)).map(\.transfer.id) == [forgotten])
        #expect(
            try shop.reader.all(LocationList(only: .silent)).map(\.site.location.id) == [
                OrderShop.place
            ]
        )
    }

    @Test func `a reader decodes a closed transfer only once while it looks for open ones`() throws
    {
        var shop = try OrderShop()
        try shop.send(.upsertLocation(UpsertLocation(id: Self.south, name: "South")))
        let oldest = try transfer("oldest", in: &shop)
        for number in 1...30 {
            let id = try transfer("t-\(number)", in: &shop)
            try shop.send(.cancelTransfer(CancelTransfer(transfer: id)))
        }
        try shop.twin.settle()
        let limits = ListLimits(scanned: 100, decoded: 40)
        let pages = try (0..<2).map { _ in
            try shop.reader.page(of: TransferList(.open), PageRequest(size: 10), limits: limits)
                .page
        }
        #expect(pages[0].rows.isEmpty && pages[0].nextPageToken != nil)
        #expect(pages[1].rows.map(\.transfer.id) == [oldest] && pages[1].nextPageToken == nil)
    }

    @Test func `open orders and history outlast archiving, and an erased recipient is not listed`()
        throws
    {
        var shop = try OrderShop()
        try shop.send(.setRetention(SetRetention(days: 8)))
        for customer in 1...3 { try shop.order(customer) }
        try shop.complete(1)
        try shop.complete(2)
        try shop.erase([2])
        try shop.twin.settle()
        let start = shop.twin.memory.header.logTime
        let created = shop.twin.memory.journal.last { $0.kind == .reserve }?.logTime
        let closed = try shop.reader.all(OrderList(.closed))
        #expect(
            closed.map(\.order.recipient) == [
                OrderShop.recipient(2).redacted, OrderShop.recipient(1),
            ]
        )
        try shop.pass(days: 12)
        #expect(try shop.reader.rows.cut().sequence > 0)
        let open = try shop.reader.all(OrderList(.open))
        #expect(open.map(\.order.recipient) == [OrderShop.recipient(3)])
        #expect(
            open.map(\.times.created) == [created]
                && open.first?.lines.first?.price == OrderShop.price
        )
        #expect(try shop.reader.all(OrderList(.closed)).isEmpty)
        #expect(
            try shop.reader.all(OrderList(.numbered(Reference(unchecked: "order-1")))) == [
                closed[1]
            ]
        )
        let points = try shop.reader.all(LevelHistory(sku: OrderShop.lamp, from: start, points: 13))
        #expect(points.map(\.total.onHand) == (0...12).map { 99_998 - $0 })
        #expect(
            try shop.reader.all(MovementList(), PageRequest(size: 4)).map(\.movement.onHand).reduce(
                0,
                +
            ) == 99_986
        )
    }

    @Test func `a token belongs to its query and its location`() throws {
        var shop = try OrderShop()
        try shop.pass(days: 3)
        let token = try shop.reader.page(of: MovementList(), PageRequest(size: 1)).page
            .nextPageToken
        let foreign = LedgerQueryError.malformed(
            field: "page_token",
            reason: "belongs to another query: only the page size may change between pages"
        )
        #expect(try shop.reader.all(MovementList(), PageRequest(size: 9, token: token)).count == 3)
        #expect(throws: foreign) {
            try shop.reader.all(
                MovementList(sku: OrderShop.lamp),
                PageRequest(size: 1, token: token)
            )
        }
        #expect(throws: foreign) {
            try shop.reader.all(
                MovementList(),
                PageRequest(location: OrderShop.place, size: 1, token: token)
            )
        }
    }
}
