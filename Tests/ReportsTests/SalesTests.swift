import Ledger
import Reports
import Testing

/// What counts as a sale or a return, and for how much.
@Suite struct SalesTests {
    @Test func `a receipt's discount is divided among its lines without losing a cent`()
        async throws
    {
        let chain = try Chain()
        try chain.sell([(.tea, 1, 100), (.pot, 1, 100), (.cup, 1, 100)], discount: 100)
        let total = try await chain.total()
        #expect((total.sales, total.units) == (1, 3))
        #expect((total["EUR"].gross, total["EUR"].discounts, total["EUR"].net) == (300, 100, 200))
        let report = try await chain.run { _ in
        } _: {
            try $0.salesByProduct(rankedBy: nil)
        }
        #expect(report.value.map { $0.value["EUR"].discounts } == [33, 33, 34])
        #expect(report.value.map { $0.value["EUR"].gross } == [100, 100, 100])
    }

    @Test func `currencies are summed separately, and each ranks products in its own way`()
        async throws
    {
        let chain = try Chain()
        try chain.sell([(.tea, 5, 650), (.pot, 2, 2_000)])
        try chain.sell([(.cup, 3, 500), (.tea, 1, 900)], at: .tokyo, currency: "JPY")
        let total = try await chain.total()
        #expect(total.takings.map(\.currency) == ["EUR", "JPY"])
        #expect(total.takings.map(\.net) == [7_250, 2_400])
        for (currency, names) in [
            (nil, "tea cup pot"), ("EUR", "pot tea cup"), ("JPY", "cup tea pot"),
        ] {
            let report = try await chain.run { _ in
            } _: {
                try $0.salesByProduct(rankedBy: currency)
            }
            #expect(try await chain.named(report.value).map(\.name).joined(separator: " ") == names)
        }
    }

    @Test func `a sale without a recorded price counts its units, and no money`() async throws {
        let chain = try Chain()
        try chain.send(.sell(Sell(lines: [line(.tea, 4)])))
        try chain.send(.batch(Batch(commands: [.sell(Sell(lines: [line(.pot, 1)]))])))
        try chain.send(.sell(Sell(lines: [line(.tea, 5_000)])), isRefused: true)
        let total = try await chain.total()
        #expect((total.sales, total.units, total.unpricedUnits) == (2, 5, 5))
        #expect(total.takings.map(\.net) == [0])
    }

    @Test func `an order counts when it is handed over, at the prices of its confirmation`()
        async throws
    {
        let chain = try Chain()
        let order = try chain.order([line(.tea, 3), line(.pot, 1, at: .santiago)])
        let cancelled = try chain.order([line(.cup, 9)])
        try chain.send(.release(Release(reservation: cancelled)))
        try chain.send(
            .upsertItem(UpsertItem(sku: .tea, title: "Tea", price: 9_999, currency: "EUR"))
        )
        #expect(try await chain.days().isEmpty)
        chain.now = time("2026-03-03T12:00:00Z")
        try chain.send(.fulfill(Fulfill(reservation: order, lines: [line(.tea, 2)])))
        chain.now = time("2026-03-05T12:00:00Z")
        try chain.send(.fulfill(Fulfill(reservation: order)))
        let net = try await chain.days().mapValues { $0["EUR"].net }
        #expect(net == [day("2026-03-03"): 1_300, day("2026-03-05"): 2_650])
        #expect(try await chain.total(at: .santiago)["EUR"].net == 2_000)
    }

    @Test func `an order that was paid elsewhere counts at the marketplace's prices`() async throws
    {
        let chain = try Chain()
        let lines = [
            OrderLine(
                sku: .tea,
                location: .lisbon,
                quantity: 2,
                price: Money(amount: 555, currency: "GBP")
            )
        ]
        let name = Reference(unchecked: "market")
        let order = BookPaidOrder(source: name, number: name, lines: lines, payment: name)
        try chain.send(.bookPaidOrder(order))
        try chain.send(.fulfill(Fulfill(reservation: order.reservation)))
        #expect(try await chain.total().takings.map { "\($0.net) \($0.currency)" } == ["1110 GBP"])
    }

    @Test func `an order that is paid at the till counts once, with the till's discount`()
        async throws
    {
        let chain = try Chain()
        let order = try chain.order([line(.tea, 2), line(.pot, 1)])
        // The till lists the lines in another order than the reservation does.
        let handOver = Fact(
            command: .fulfill(Fulfill(reservation: order, lines: [line(.pot, 1), line(.tea, 2)])),
            prices: [2_000, 650].map { Money(amount: $0, currency: "EUR") },
            payment: chain.payment(2_970, discount: 330)
        )
        try chain.report(handOver, at: .lisbon)
        #expect(try await chain.total(of: .tea)["EUR"].net == 1_170)
        #expect(try await chain.total(of: .pot)["EUR"].net == 1_800)
        let back = [ReturnLine(sku: .pot, soldAt: .lisbon, quantity: 1)]
        try chain.send(.returnGoods(ReturnGoods(origin: .reservation(order), lines: back)))
        #expect(try await chain.total(of: .pot)["EUR"].net == 0)
    }

    @Test func `a return counts on its own day, at the store that took the goods back`()
        async throws
    {
        let chain = try Chain()
        let sale = try chain.sell([(.tea, 2, 650), (.pot, 1, 2_000)])
        chain.now = time("2026-03-04T12:00:00Z")
        let back = [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 1, location: .santiago)]
        try chain.send(
            .returnGoods(
                ReturnGoods(
                    origin: .sale(sale),
                    lines: back,
                    disposition: .damaged,
                    refund: chain.payment(600)
                )
            )
        )
        #expect(
            try await chain.days(at: .lisbon).mapValues { $0["EUR"].net } == [
                day("2026-03-01"): 3_300
            ]
        )
        let returned = try #require(try await chain.days(at: .santiago)[day("2026-03-04")])
        #expect((returned.sales, returned.returnedUnits, returned["EUR"].net) == (0, 1, -600))
    }

    @Test func `a return without a recorded refund takes back what the sale counted`() async throws
    {
        let chain = try Chain()
        let sale = try chain.sell([(.tea, 4, 650)], discount: 260)
        let back = [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 1)]
        try chain.send(.returnGoods(ReturnGoods(origin: .sale(sale), lines: back)))
        #expect(try await chain.total()["EUR"].refunds == 585)
    }

    @Test func `a return that arrives as a command and as a fact counts once`() async throws {
        let chain = try Chain()
        let sale = try chain.sell([(.tea, 4, 650)])
        let back = [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 1)]
        var goods = ReturnGoods(
            origin: .sale(sale),
            lines: back,
            returnID: Reference(unchecked: "r-1")
        )
        let fact = Fact(command: .returnGoods(goods), payment: chain.payment(650))
        goods.refund = fact.payment
        try chain.send(.returnGoods(goods))
        try chain.report(fact, at: .lisbon)
        let total = try await chain.total()
        #expect((total.returnedUnits, total["EUR"].refunds) == (1, 650))
    }

    @Test func `money that a till moved counts even if the ledger can't match its document`()
        async throws
    {
        let chain = try Chain()
        let order = try chain.order([line(.pot, 1)])
        try chain.send(.release(Release(reservation: order)))
        let handOver = Fact(
            command: .fulfill(Fulfill(reservation: order, lines: [line(.pot, 1)])),
            prices: [Money(amount: 2_000, currency: "EUR")],
            payment: chain.payment(2_000)
        )
        try chain.report(handOver, at: .lisbon)
        let back = [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 2)]
        let goods = ReturnGoods(origin: .sale(SaleID(unchecked: "unknown")), lines: back)
        try chain.report(
            Fact(command: .returnGoods(goods), payment: chain.payment(1_300)),
            at: .lisbon
        )
        let total = try await chain.total()
        #expect((total.units, total.returnedUnits, total["EUR"].net) == (1, 2, 700))
    }

    @Test
    func `a receipt with an unknown item counts its other lines, with their share of the discount`()
        async throws
    {
        let chain = try Chain()
        try chain.sell([(SKU(unchecked: "new"), 1, 3_000), (.tea, 2, 500)], discount: 400)
        let total = try await chain.total()
        #expect((total.units, total["EUR"].gross, total["EUR"].discounts) == (2, 1_000, 100))
    }

    @Test(arguments: [false, true])
    func `a sale of an unknown item counts on its own day once its conflict is applied`(
        isCounted: Bool
    ) async throws {
        let chain = try Chain()
        let new = SKU(unchecked: "new")
        try chain.sell([(new, 1, 3_000), (.tea, 2, 500)], discount: 400)
        chain.now = time("2026-03-04T12:00:00Z")
        try chain.send(.upsertItem(UpsertItem(sku: new, title: "New")))
        if isCounted {
            let counted = CountLine(sku: new, location: .lisbon, counted: 4, book: 0)
            try chain.send(.count(Count(lines: [counted])))
        }
        let conflict = StoreRecordKey.factConflict(LocationKey(1), 1, 1, line: 0)
        let reason = Reference(unchecked: "created")
        try chain.send(
            ResolveConflict(conflict: conflict, decision: .apply, reason: reason).command
        )
        let days = try await chain.days().values.filter { $0.units > 0 }
        #expect(days.map(\.units) == [3] && days.map { $0["EUR"].net } == [3_600])
    }

    @Test func `a store's own return of an unknown item counts once its conflict is applied`()
        async throws
    {
        let chain = try Chain()
        let new = SKU(unchecked: "new")
        var fact = Fact(command: .adjust(Adjust(lines: [line(new, 2)], reason: .sourceReturn)))
        fact.prices = [Money(amount: 250, currency: "EUR")]
        try chain.report(fact, at: .lisbon)
        try chain.send(.upsertItem(UpsertItem(sku: new, title: "New")))
        let conflict = StoreRecordKey.factConflict(LocationKey(1), 1, 1, line: 0)
        let reason = Reference(unchecked: "created")
        try chain.send(
            ResolveConflict(conflict: conflict, decision: .apply, reason: reason).command
        )
        let total = try await chain.total()
        #expect(total.returnedUnits == 2 && total["EUR"].net == -500)
    }

    @Test func `of all adjustments, only a return from a store's own system counts`() async throws {
        let chain = try Chain()
        for (units, reason) in [(Quantity(2), "RETURN"), (5, "FOUND"), (-7, "LOSS")] {
            let adjust = Adjust(lines: [line(.tea, units)], reason: Reference(unchecked: reason))
            try chain.report(Fact(command: .adjust(adjust)), at: .lisbon)
        }
        let total = try await chain.total()
        #expect((total.sales, total.units, total.returnedUnits) == (0, 0, 2))
    }

    @Test func `the rows that 0.2.0 wrote count, and its orders have no price`() async throws {
        let chain = try Chain()
        chain.featureVersion = .first
        let sale = try chain.sell([(.tea, 2, 650)])
        try chain.send(.fulfill(Fulfill(reservation: chain.order([line(.pot, 1)]))))
        let goods = ReturnGoods(
            origin: .sale(sale),
            lines: [ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 1)]
        )
        try chain.report(
            Fact(command: .returnGoods(goods), payment: chain.payment(650)),
            at: .lisbon
        )
        let total = try await chain.total()
        #expect((total.units, total.unpricedUnits, total["EUR"].net) == (3, 1, 650))
    }
}
