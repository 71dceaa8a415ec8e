import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests how purchasing is stored, verified and listed.
struct PurchasingTests {
    private static let places = [OrderShop.place, LocationID(unchecked: "south")]
    private static let skus = (0..<5).map { SKU(unchecked: "part-\($0)") }
    private static let suppliers = (0..<3).map { SupplierID(unchecked: "maker-\($0)") }

    private var shop: OrderShop
    private var random = SplitMix(seed: 16)

    init() throws {
        shop = try OrderShop()
        try shop.send(UpsertLocation(id: Self.places[1], name: "South").command)
        for sku in Self.skus {
            try shop.send(
                UpsertItem(sku: sku, title: "A \(sku)", price: 1, currency: "EUR").command
            )
        }
        for (index, id) in Self.suppliers.enumerated() {
            let items = Self.skus.map {
                SupplierItem(sku: $0, code: "c-\($0)", packSize: 6, packCost: 100)
            }
            try shop.send(
                SetSupplier(
                    supplier: id,
                    name: "Maker",
                    taxID: "\(index)",
                    currency: "EUR",
                    tolerance: 50,
                    items: items
                ).command
            )
        }
    }

    private var orders: [PurchaseOrder] {
        shop.twin.memory.storeRecords(.purchaseOrder).reversed().compactMap { _, record in
            if case .purchasing(.order(let order)) = record { order } else { nil }
        }
    }

    /// Applies random commands, of which many are refused, with a crash now and then.
    private mutating func trade(steps: Int) throws {
        for step in 0..<steps {
            let request = Request(
                id: RequestID(unchecked: "t\(step)"),
                actor: Actor(unchecked: "buyer"),
                command: command()
            )
            var entry = LedgerEntry.request(request, stamp: shop.now)
            entry.featureVersion = .newest
            try shop.twin.apply(entry)
            if random.once(in: 40) { try shop.twin.settle() }
            if random.once(in: 90) { try shop.twin.crash() }
        }
        try shop.twin.settle()
    }

    private mutating func command() -> Command {
        let (sku, quantity) = (random.pick(Self.skus), Quantity.random(in: 1...9, using: &random))
        let date = CalendarDate(days: .random(in: 100...120, using: &random))
        guard !orders.isEmpty, !random.once(in: 5) else {
            return CreatePurchaseOrder(
                supplier: random.pick(Self.suppliers),
                location: random.pick(Self.places),
                lines: Self.skus.filter { $0 == sku || random.once(in: 3) }.map {
                    PurchaseLine(sku: $0, quantity: quantity)
                },
                isPlaced: random.once(in: 2)
            ).command
        }
        let order = random.pick(Array(orders.prefix(4)))
        switch Int.random(in: 0..<5, using: &random) {
        case 0:
            return UpdatePurchaseOrder(
                order: order.id,
                action: random.pick(UpdatePurchaseOrder.Action.allCases)
            ).command
        case 1: return UpdatePurchaseOrder(order: order.id, expected: date).command
        case 2:
            return BookInvoice(
                key: InvoiceKey(unchecked: "key-\(Int.random(in: 0..<60, using: &random))"),
                supplier: order.supplier,
                location: order.location,
                order: random.once(in: 4) ? nil : order.id,
                expected: date,
                currency: "EUR",
                lines: [InvoiceLine(sku: sku, quantity: quantity, cost: 77, code: "c-\(sku)")],
                isFinal: random.once(in: 3)
            ).command
        default:
            let line = DeliveryLine(
                sku: random.pick(order.lines).sku,
                ok: quantity / 2,
                rejected: 1
            )
            return ReceivePurchase(
                order: order.id,
                location: order.location,
                lines: [line],
                closes: random.once(in: 6)
            ).command
        }
    }

    @Test mutating func `a placed order is late from the next day at its own location`() throws {
        let yesterday = CalendarDate(shop.now)
        shop.day += 1
        for (place, isPlaced) in [(0, true), (0, false), (1, true)] {
            var order = CreatePurchaseOrder(
                supplier: Self.suppliers[0],
                location: Self.places[place],
                lines: [PurchaseLine(sku: Self.skus[0], quantity: 6)],
                isPlaced: isPlaced
            )
            order.expected = yesterday
            try shop.send(order.command)
        }
        try shop.twin.settle()
        // The south's clock is so far behind that yesterday has not ended there.
        let list = LatePurchaseOrderList { place, _ in place.name == "South" ? -86_399 : 0 }
        #expect(try shop.reader.all(list).map(\.order.id.number) == [1])
        let inUTC = LatePurchaseOrderList { _, _ in 0 }
        #expect(try shop.reader.all(inUTC).map(\.order.id.number) == [1, 3])
        let south = PageRequest(scope: [Self.places[1]], size: 3)
        #expect(try shop.reader.all(inUTC, south).map(\.order.id.number) == [3])
    }

    @Test
    mutating func
        `random purchasing keeps every invariant, and each list pages through what is stored`()
        throws
    {
        try trade(steps: 300)
        try shop.verify()
        #expect(LedgerAudit.check(shop.twin.memory) == [])
        #expect(Set(orders.map(\.state)) == Set(PurchaseOrder.State.allCases))
        let (reader, orders) = (shop.reader, orders)
        let south = PageRequest(scope: [Self.places[1]], size: 3)
        for state in PurchaseOrderFilter.allCases {
            #expect(
                try reader.all(PurchaseOrderList(state: state), PageRequest(size: 3)).map(\.order)
                    == orders.filter(state.selects)
            )
            let query = PurchaseOrderList(state: state, supplier: Self.suppliers[0])
            #expect(
                try reader.all(query, south, limits: ListLimits(scanned: 9, decoded: 4)).map(
                    \.order
                )
                    == orders.filter {
                        state.selects($0) && $0.location == Self.places[1]
                            && $0.supplier == Self.suppliers[0]
                    }
            )
        }
        for order in orders {
            #expect(
                try reader.all(PurchaseOrderList(id: order.id), south).count
                    == (order.location == Self.places[1] ? 1 : 0)
            )
            #expect(
                try reader.all(InvoiceList(order: order.id)).map(\.key) == order.invoices.reversed()
            )
        }
        #expect(
            try reader.all(InvoiceList(), south).map(\.key).sorted()
                == orders.filter { $0.location == Self.places[1] }.flatMap(\.invoices).sorted()
        )
    }

    @Test mutating func `suppliers, their items and reorder points are listed page by page`() throws
    {
        let points = Self.places.flatMap { place in
            Self.skus.map { ReorderPoint(sku: $0, location: place, minimum: 1, maximum: 5) }
        }
        try shop.send(SetReorderPoints(points: points).command)
        try shop.send(SetSupplier(supplier: Self.suppliers[0], taxID: "9").command)
        try shop.twin.settle()
        let (reader, small) = (shop.reader, PageRequest(size: 2))
        #expect(try reader.all(SupplierList(), small).map(\.id) == Self.suppliers)
        #expect(try reader.all(SupplierList(taxID: "9")).map(\.id) == [Self.suppliers[0]])
        #expect(try reader.all(SupplierList(taxID: "0")) == [])
        #expect(try reader.all(SupplierItemList(), small).count == 15)
        #expect(
            try reader.all(SupplierItemList(supplier: Self.suppliers[1]), small).map(\.item.sku)
                == Self.skus
        )
        #expect(try reader.all(ReorderPointList(), small).map(\.point) == points)
        #expect(
            try reader.all(ReorderPointList(sku: Self.skus[2]), PageRequest(size: 1)).map(\.point)
                == [points[2], points[7]]
        )
        #expect(
            try reader.all(ReorderPointList(), PageRequest(scope: [Self.places[1]], size: 2)).map(
                \.point
            ) == Array(points[5...])
        )
    }

    @Test mutating func `a page of open orders doesn't read the closed ones`() throws {
        let create = CreatePurchaseOrder(
            supplier: Self.suppliers[0],
            location: OrderShop.place,
            lines: [PurchaseLine(sku: Self.skus[0], quantity: 1)]
        )
        for number in UInt32(1)...20 {
            try shop.send(create.command)
            if number > 1 {
                try shop.send(
                    UpdatePurchaseOrder(order: PurchaseOrderID(number: number), action: .cancel)
                        .command
                )
            }
        }
        try shop.twin.settle()
        let limits = ListLimits(scanned: 3, decoded: 3)
        let page = try shop.reader.page(
            of: PurchaseOrderList(),
            PageRequest(size: 5),
            limits: limits
        ).page
        #expect(page.rows.map(\.order.id.number) == [1] && page.nextPageToken == nil)
    }

    @Test(arguments: [1, 99] as [Quantity])
    mutating func `invariant 16: verification finds an order whose open units are wrong`(
        received: Quantity
    ) throws {
        let lines = [PurchaseLine(sku: Self.skus[0], quantity: 5)]
        try shop.send(
            CreatePurchaseOrder(
                supplier: Self.suppliers[0],
                location: OrderShop.place,
                lines: lines,
                isPlaced: true
            ).command
        )
        try shop.twin.settle()
        var order = orders[0]
        order.lines[0].received = received
        var bytes: [UInt8] = []
        StoreRecord.purchasing(.order(order)).encode(into: &bytes)
        let hex = bytes.map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
        try shop.twin.writer.connection.execute(
            "UPDATE store_record SET body = x'\(hex)' WHERE kind = 20"
        )
        #expect(
            Set(try shop.reader.verify().violations.map(\.invariant))
                == (received > 5 ? [5, 16] : [5])
        )
    }
}
