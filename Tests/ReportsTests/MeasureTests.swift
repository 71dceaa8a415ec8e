import Ledger
import Reports
import Testing

/// How the reports count and value goods that are sold by weight.
@Suite struct MeasureTests {
    private static let ham = SKU(unchecked: "ham")
    private let chain: Chain

    init() throws {
        chain = try Chain(units: 10)
        var edit = UpsertItem(sku: Self.ham, title: "Ham", price: 2_490, currency: "EUR")
        edit.measure = Measure(unit: "kg", decimals: 3)
        try chain.send(.upsertItem(edit))
        try chain.send(.receive(Receive(lines: [line(Self.ham, 4_000)])))
    }

    @Test func `a weighed line counts as one unit, and at the total on its label`() async throws {
        let lines = [line(Self.ham, 350), line(.tea, 2)]
        var fact = Fact(
            command: .sell(Sell(lines: lines, sale: SaleID(unchecked: "deli"))),
            prices: [2_490, 650].map { Money(amount: $0, currency: "EUR") },
            payment: chain.payment(870 + 1_300)
        )
        (fact.handlesMeasured, fact.totals) = (true, [870, 1_300])
        try chain.report(fact, at: .lisbon)
        #expect(try await chain.total().units == 3)
        let report = try await chain.run { _ in
        } _: {
            try $0.salesByProduct(rankedBy: nil)
        }
        let rows = try await chain.named(report.value).map {
            "\($0) \($1.units) \($1.quantity) \($1["EUR"].gross)"
        }
        #expect(rows == ["tea 2 2 1300", "ham 1 350 870"])
    }

    @Test func `the parts of a weighed line add up to its total, which is rounded once`()
        async throws
    {
        let order = try chain.order([line(Self.ham, 700)])
        // Each half is worth 8.715, and would round up.
        for _ in 0..<2 {
            try chain.send(.fulfill(Fulfill(reservation: order, lines: [line(Self.ham, 350)])))
        }
        #expect(try await chain.total()["EUR"].gross == 1_743)
        for _ in 0..<2 {
            let back = [ReturnLine(sku: Self.ham, soldAt: .lisbon, quantity: 350)]
            try chain.send(.returnGoods(ReturnGoods(origin: .reservation(order), lines: back)))
        }
        let total = try await chain.total(of: Self.ham)
        #expect((total["EUR"].net, total.returnedUnits, total.returnedQuantity) == (0, 2, 700))
    }

    @Test func `refused demand and idle stock add no grams to pieces`() async throws {
        try chain.send(
            .sell(Sell(lines: [line(Self.ham, 4_500), line(.tea, 12)])),
            isRefused: true
        )
        let refused = try await chain.run { _ in
        } _: {
            try $0.refusedDemand()
        }
        #expect(refused.value.days.last?.missingUnits == 3)
        let rows = try await chain.named(refused.value.rows).map { "\($0) \($1.missingQuantity)" }
        #expect(rows == ["tea@lisbon 2", "ham@lisbon 500"])
        chain.now = time("2026-05-01T12:00:00Z")
        let idle = try await chain.run {
            $0.locations = [.lisbon]
        } _: {
            try $0.idleStock()
        }
        #expect(idle.value.map(\.value.units) == [10, 10, 10, 1])
        #expect(idle.value.last?.value.onHand == 4_000)
    }
}
