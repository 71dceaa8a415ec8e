import Ledger
import LedgerAPI
import NodeInterface
import Reports
import Testing

@Suite struct ReorderTests {
    private static let depot = LocationID(unchecked: "depot")

    private func setPoint(
        _ sku: SKU,
        _ minimum: Quantity,
        _ maximum: Quantity,
        at location: LocationID = .lisbon,
        in chain: Chain
    ) throws {
        let point = ReorderPoint(sku: sku, location: location, minimum: minimum, maximum: maximum)
        try chain.send(.setReorderPoints(SetReorderPoints(points: [point])))
    }

    private func addSupplier(
        _ name: String,
        leadDays: UInt32,
        packCost: Int64,
        fraction: Int64 = 0,
        currency: String = "EUR",
        to chain: Chain
    )
        throws
    {
        var tea = SupplierItem(sku: .tea, code: "", packSize: 12, packCost: packCost)
        tea.packCostFraction = fraction
        let supplier = SetSupplier(
            supplier: SupplierID(unchecked: name),
            name: name,
            currency: currency,
            leadDays: leadDays,
            items: [tea]
        )
        try chain.send(.setSupplier(supplier))
    }

    private func addDepot(tea units: Quantity, to chain: Chain) throws {
        var depot = UpsertLocation(id: Self.depot, name: "Depot")
        depot.kind = .warehouse
        try chain.send(.upsertLocation(depot))
        try chain.send(.receive(Receive(lines: [line(.tea, units, at: Self.depot)])))
    }

    /// Lets days pass, on each of which Lisbon sells this much tea.
    private func pass(days: Int, selling units: Quantity = 0, in chain: Chain) throws {
        for _ in 0..<days {
            if units > 0 { try chain.sell([(.tea, units, 650)]) }
            chain.now = LogTime(seconds: chain.now.seconds + Day.seconds)
        }
    }

    @Test func `a refill comes from the warehouse and then in packs from the cheapest supplier`()
        async throws
    {
        let chain = try Chain(units: 3)
        try addDepot(tea: 4, to: chain)
        try addSupplier("dear", leadDays: 1, packCost: 900, to: chain)
        try addSupplier("cheap", leadDays: 9, packCost: 800, to: chain)
        #expect(try await chain.suggestions().isEmpty)
        try setPoint(.tea, 10, 30, in: chain)
        #expect(
            try await chain.suggestions().map(\.reason) == [
                "With 3 for sale, stock has reached the minimum of 10, so transfer 4 from Depot and buy 24 from cheap."
            ]
        )
    }

    @Test func `a supplier in another currency than the costs is never suggested`() async throws {
        let chain = try Chain(units: 3)
        try addSupplier("near", leadDays: 1, packCost: 900, to: chain)
        try addSupplier("far", leadDays: 1, packCost: 100, currency: "USD", to: chain)
        let cost = Money(amount: 75, currency: "EUR")
        try chain.send(
            .setOpeningCost(
                SetOpeningCost(
                    lines: [.init(sku: .tea, location: .lisbon, cost: cost, per: 1)],
                    revalues: false
                )
            )
        )
        try setPoint(.tea, 10, 30, in: chain)
        #expect(try await chain.suggestions().map(\.supplier?.text) == ["near"])
    }

    @Test func `a cost of 0 is never the cheapest, and a fraction of a cent decides`() async throws
    {
        let chain = try Chain(units: 3)
        try addSupplier("unknown", leadDays: 1, packCost: 0, to: chain)
        try addSupplier("dear", leadDays: 2, packCost: 0, fraction: 4_900, to: chain)
        try addSupplier("cheap", leadDays: 3, packCost: 0, fraction: 4_000, to: chain)
        try setPoint(.tea, 10, 30, in: chain)
        #expect(try await chain.suggestions().map(\.supplier?.text) == ["cheap"])
    }

    @Test(arguments: [true, false])
    func `an order silences a suggestion only while it is due soon`(isPlaced: Bool) async throws {
        let chain = try Chain(units: 3)
        try addSupplier("acme", leadDays: 2, packCost: 900, to: chain)
        try setPoint(.tea, 10, 30, in: chain)
        let order = CreatePurchaseOrder(
            supplier: SupplierID(unchecked: "acme"),
            location: .lisbon,
            lines: [PurchaseLine(sku: .tea, quantity: 48)],
            expected: CalendarDate(chain.now).adding(days: 10),
            isPlaced: isPlaced
        )
        try chain.send(.createPurchaseOrder(order))
        let why = """
            With 3 for sale, stock has reached the minimum of 10, so buy 36 from acme. Not counted from purchase \
            orders: 48
            """
        #expect(try await chain.suggestions().map(\.reason) == ["\(why) not due soon."])
        for days in [1, 9] {
            try pass(days: days, in: chain)
            #expect(try await chain.suggestions().isEmpty)
        }
        try pass(days: 1, in: chain)
        #expect(
            try await chain.suggestions().map(\.reason) == (isPlaced ? ["\(why) overdue."] : [])
        )
    }

    @Test func `one sale of the only unit suggests three, and says why`() async throws {
        let chain = try Chain(units: 1)
        try pass(days: 1, selling: 1, in: chain)
        try pass(days: 8, in: chain)
        #expect(
            try await chain.suggestions().map(\.reason) == [
                """
                With 0 for sale, stock has reached the suggested minimum of 2 (1 sold in 1 day with stock, counted as \
                31 days because so few sales say little, and a lead time of 7 days), so buy 3 once it has a supplier.
                """
            ]
        )
    }

    @Test(arguments: [(0, LocationID.lisbon), (20, .lisbon), (20, .tokyo), (50, .tokyo)])
    func `a returned sale is no demand, wherever and whenever it comes back`(
        daysLater: Int,
        location: LocationID
    ) async throws {
        let chain = try Chain()
        try pass(days: 3, selling: 2, in: chain)
        let atTill = try chain.sell([(.tea, 200, 650)])
        let order = try chain.order([line(.tea, 100)])
        try chain.send(.fulfill(Fulfill(reservation: order)))
        try pass(days: daysLater, selling: 2, in: chain)
        func back(_ units: Quantity) -> [ReturnLine] {
            [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: units, location: location)]
        }
        try chain.send(.returnGoods(ReturnGoods(origin: .sale(atTill), lines: back(200))))
        try chain.send(.returnGoods(ReturnGoods(origin: .reservation(order), lines: back(100))))
        // In the last case, the sales leave the window before their returns do.
        try pass(days: 10, selling: 2, in: chain)
        let row = try #require(try await chain.suggestions(.all, at: .lisbon, of: .tea).first)
        #expect(row.sold == 2 * row.daysInStock)
        #expect(row.suggested == .init(minimum: 16, maximum: 44))
    }

    @Test func `a return that names no sale is taken from a day that sold as much`() async throws {
        let chain = try Chain()
        try chain.sell([(.tea, 200, 650)])
        try pass(days: 10, selling: 2, in: chain)
        let back = Adjust(lines: [line(.tea, 200)], reason: .sourceReturn)
        try chain.report(Fact(command: .adjust(back)), at: .lisbon)
        let row = try #require(try await chain.suggestions(.all, at: .lisbon, of: .tea).first)
        #expect(row.suggested == .init(minimum: 16, maximum: 44))
    }

    @Test func `drafts count until they ship or are ordered, and then count as incoming`()
        async throws
    {
        let chain = try Chain(units: 3)
        try addDepot(tea: 4, to: chain)
        try addSupplier("acme", leadDays: 2, packCost: 900, to: chain)
        try setPoint(.tea, 10, 30, in: chain)
        func coming() async throws -> [[Quantity]] {
            try await chain.suggestions(.all, of: .tea)
                .filter { [.lisbon, Self.depot].contains($0.location) }
                .map { [$0.drafted, $0.incoming, $0.purchase] }
        }
        let (id, lines) = (TransferID(unchecked: "t"), [ItemLine(sku: .tea, quantity: 4)])
        try chain.send(
            .createTransfer(.init(transfer: id, from: Self.depot, to: .lisbon, lines: lines))
        )
        #expect(try await coming() == [[4, 0, 24], [-4, 0, 0]])
        let order = CreatePurchaseOrder(
            supplier: SupplierID(unchecked: "acme"),
            location: .lisbon,
            lines: [PurchaseLine(sku: .tea, quantity: 24)]
        )
        try chain.send(.createPurchaseOrder(order))
        #expect(try await coming() == [[28, 0, 0], [-4, 0, 0]])
        try chain.send(.shipTransfer(ShipTransfer(transfer: id, lines: lines)))
        let number = PurchaseOrderID(number: 1)
        try chain.send(.updatePurchaseOrder(UpdatePurchaseOrder(order: number, action: .place)))
        #expect(try await coming() == [[0, 28, 0], [0, 0, 0]])
        try chain.send(.updatePurchaseOrder(UpdatePurchaseOrder(order: number, action: .cancel)))
        #expect(try await coming() == [[0, 4, 24], [0, 0, 0]])
    }

    @Test func `allotted units are on the shelf, and promised ones are not`() async throws {
        let chain = try Chain(units: 12)
        try setPoint(.tea, 10, 30, in: chain)
        let lines = [ItemLine(sku: .tea, quantity: 8)]
        try chain.send(.grantAllotment(GrantAllotment(location: .lisbon, epoch: 1, lines: lines)))
        #expect(try await chain.suggestions().isEmpty)
        _ = try chain.order([line(.tea, 2)])
        #expect(try await chain.suggestions().map { [$0.sellable, $0.purchase] } == [[10, 20]])
    }

    @Test
    func `neither the days before the first delivery nor those without stock lower the demand`()
        async throws
    {
        let chain = try Chain(units: 0)
        try pass(days: 20, in: chain)
        for _ in 0..<2 {
            try chain.send(.receive(Receive(lines: [line(.tea, 20)])))
            try pass(days: 5, selling: 4, in: chain)
            try pass(days: 8, in: chain)
        }
        let row = try #require(try await chain.suggestions().first)
        #expect(row.suggested == .init(minimum: 32, maximum: 88))
        #expect(
            row.reason == """
                With 0 for sale, stock has reached the suggested minimum of 32 (40 sold in 10 days with stock and a \
                lead time of 7 days), so buy 88 once it has a supplier.
                """
        )
    }

    @Test func `sales leave the forecast after eight weeks, and today's are not in it yet`()
        async throws
    {
        let chain = try Chain()
        try pass(days: 4, selling: 100, in: chain)
        try pass(days: 56, selling: 1, in: chain)
        try chain.sell([(.tea, 50, 650)])
        let row = try #require(try await chain.suggestions(.changed).first)
        #expect((row.sold, row.daysInStock) == (56, 56))
        try setPoint(.tea, 8, 22, in: chain)
        #expect(try await chain.suggestions(.changed).isEmpty)
    }

    @Test func `idle stock refills a store that has never had the item`() async throws {
        let chain = try Chain(units: 0)
        try chain.send(.receive(Receive(lines: [line(.pot, 5, at: .tokyo)])))
        try setPoint(.pot, 1, 3, in: chain)
        #expect(try await chain.suggestions().map(\.purchase) == [3])
        try pass(days: 58, in: chain)
        #expect(
            try await chain.suggestions().map(\.transfers) == [[.init(from: .tokyo, quantity: 3)]]
        )
    }

    @Test func `archived items get nothing, and a draining location gives everything`() async throws
    {
        let chain = try Chain(units: 0)
        try chain.send(.receive(Receive(lines: [line(.tea, 2, at: .tokyo)])))
        for sku in [SKU.tea, .pot] {
            for location in [LocationID.lisbon, .tokyo] {
                try setPoint(sku, 5, 9, at: location, in: chain)
            }
        }
        var pot = UpsertItem(sku: .pot, title: "Pot", price: 1, currency: "EUR")
        pot.state = .archived
        var tokyo = UpsertLocation(id: .tokyo, name: "Tokyo")
        tokyo.state = .draining
        try chain.send(.batch(Batch(commands: [.upsertItem(pot), .upsertLocation(tokyo)])))
        let rows = try await chain.suggestions()
        #expect(rows.map(\.sku) == [.tea])
        #expect(rows.map(\.transfers) == [[.init(from: .tokyo, quantity: 2)]])
    }

    @Test func `pages of any size and for any location give the same rows`() async throws {
        let chain = try Chain(units: 2)
        try addDepot(tea: 10, to: chain)
        for sku in [SKU.tea, .pot, .cup] {
            for location in [LocationID.lisbon, .tokyo, .santiago] {
                try setPoint(sku, 5, 9, at: location, in: chain)
            }
        }
        let all = try await chain.suggestions()
        #expect(all.count == 9)
        for size in 1...4 {
            #expect(try await chain.suggestions(size: size) == all)
            #expect(
                try await chain.suggestions(at: .tokyo, size: size)
                    == all.filter { $0.location == .tokyo }
            )
            #expect(
                try await chain.suggestions(of: .pot, size: size) == all.filter { $0.sku == .pot }
            )
        }
    }
}

extension Chain {
    /// Returns the suggestions of all pages.
    fileprivate func suggestions(
        _ filter: ReorderSuggestion.Filter = .needed,
        at location: LocationID? = nil,
        of sku: SKU? = nil,
        size: Int = 100
    ) async throws -> [ReorderSuggestion] {
        var page = ReorderPage?.none
        var rows: [ReorderSuggestion] = []
        repeat {
            let query = try ReorderQuery(
                filter,
                serviceLevel: nil,
                coverDays: nil,
                size: size,
                token: page?.nextPageToken
            )
            page = try await run(
                { ($0.locations, $0.sku) = (location.map { [$0] }, sku) },
                { try $0.suggestions(query) }
            ).value
            rows += page?.rows ?? []
        } while page?.nextPageToken != nil
        return rows
    }
}
