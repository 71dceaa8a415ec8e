import Ledger
import Reports
import Testing

/// The revenue of orders with line totals, discounts, shipping and refunds.
@Suite struct OrderMoneyTests {
    private static func euros(_ cents: Int64) -> Money { Money(amount: cents, currency: "EUR") }

    @Test func `an order's net sales and margin follow its total without the shipping`()
        async throws
    {
        let chain = try Chain(units: 0)
        let stock = [line(.cup, 10), line(.pot, 10)]
        try chain.send(.receive(Receive(lines: stock, costs: [1_000, 5_000].map(Self.euros))))
        let id = ReservationID(unchecked: "order")
        func refund(_ cents: Int64?) throws {
            let name = Reference(unchecked: chain.newID())
            try chain.send(
                .refundOrder(
                    RefundOrder(reservation: id, refundID: name, amount: cents.map(Self.euros))
                )
            )
        }
        func expect(
            net: Int64,
            cost: Int64,
            at source: SourceLocation = #_sourceLocation
        )
            async throws
        {
            #expect(try await chain.total()["EUR"].net == net, sourceLocation: source)
            let costs = try await chain.run { _ in
            } _: {
                try $0.costs(by: .store, onlyShrinkage: false)
            }
            #expect(costs.value.ranking.total.margin == net - cost, sourceLocation: source)
        }
        try chain.send(chain.reserve([line(.cup, 3), line(.pot, 1)], id: id))
        let offer = LineTotal(sku: .cup, location: .lisbon, total: Self.euros(900))
        try chain.send(
            .confirm(
                Confirm(
                    reservation: id,
                    lineTotals: [offer],
                    shipping: Self.euros(490),
                    discount: Self.euros(290)
                )
            )
        )
        try chain.send(.markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi"))))
        try chain.send(
            .fulfill(Fulfill(reservation: id, lines: [line(.cup, 3)], releasesRest: true))
        )
        #expect(try await chain.total()["EUR"].discounts == 90)
        try refund(nil)
        try await expect(net: 810, cost: 300)
        try refund(100)
        try await expect(net: 710, cost: 300)
        let back = ReturnLine(sku: .cup, soldAt: .lisbon, quantity: 1)
        try chain.send(.returnGoods(ReturnGoods(origin: .reservation(id), lines: [back])))
        try await expect(net: 440, cost: 200)
        try chain.send(.waiveBalance(WaiveBalance(reservation: id)))
        try await expect(net: 710, cost: 200)
        // The shipping was never revenue, so paying it back lowers none.
        try refund(710 + 490)
        try await expect(net: 0, cost: 200)
    }

    @Test func `an unpriced line of an old order takes no share of a refund`() async throws {
        let chain = try Chain()
        chain.featureVersion = .thirdRelease
        try chain.send(.upsertItem(UpsertItem(sku: .cup, title: "Cup")))
        let id = try chain.order([line(.pot, 1), line(.cup, 1)])
        try chain.send(.markPaid(MarkPaid(reservation: id, payment: Reference(unchecked: "pi"))))
        try chain.send(.fulfill(Fulfill(reservation: id)))
        let lines = [SKU.pot, .cup].map { ReturnLine(sku: $0, soldAt: .lisbon, quantity: 1) }
        try chain.send(
            .returnGoods(
                ReturnGoods(origin: .reservation(id), lines: lines, refund: chain.payment(2_000))
            )
        )
        #expect(try await chain.total(of: .pot)["EUR"].refunds == 2_000)
    }
}
