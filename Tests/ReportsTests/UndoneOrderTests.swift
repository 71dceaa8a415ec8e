import Ledger
import Reports
import Testing

/// The figures of orders after a void, a revision, or an entry that is taken back.
@Suite struct UndoneOrderTests {
    private let chain: Chain
    private let id = ReservationID(unchecked: "shop:7")

    private static func euros(_ cents: Int64) -> Money { Money(amount: cents, currency: "EUR") }

    /// Stocks cups that cost 1.00 and pots that cost 5.00.
    init() throws {
        chain = try Chain(units: 0)
        let stock = [line(.cup, 10), line(.pot, 10)]
        try chain.send(.receive(Receive(lines: stock, costs: [1_000, 5_000].map(Self.euros))))
    }

    /// States an order of three cups and a pot for 20.00.
    private func book(
        revision: UInt64 = 1,
        cupPrice: Int64 = 300,
        discount: Int64? = nil,
        paid: Int64? = nil
    ) throws {
        let order = BookPaidOrder(
            source: Reference(unchecked: "shop"),
            number: Reference(unchecked: "7"),
            lines: [
                OrderLine(sku: .cup, location: .lisbon, quantity: 3, price: Self.euros(cupPrice)),
                OrderLine(sku: .pot, location: .lisbon, quantity: 1, price: Self.euros(2_000)),
            ],
            payment: paid == nil ? nil : Reference(unchecked: "pi"),
            discount: discount.map(Self.euros),
            revision: revision,
            paid: paid.map(Self.euros)
        )
        try chain.send(order.command)
    }

    private func void(_ units: [(sku: SKU, quantity: Quantity)]) throws {
        let lines = units.map { ReturnLine(sku: $0.sku, soldAt: .lisbon, quantity: $0.quantity) }
        try chain.send(ReturnGoods(origin: .reservation(id), lines: lines, voids: true).command)
    }

    private func expect(
        net: Int64,
        cost: Int64,
        at source: SourceLocation = #_sourceLocation
    ) async throws {
        #expect(try await chain.total()["EUR"].net == net, sourceLocation: source)
        let costs = try await chain.run { _ in
        } _: {
            try $0.costs(by: .store, onlyShrinkage: false)
        }
        #expect(costs.value.ranking.total.margin == net - cost, sourceLocation: source)
    }

    @Test(arguments: [nil, 290] as [Int64?])
    func `a voided hand-over leaves the day on which it was counted, and is no return`(
        discount: Int64?
    ) async throws {
        try book(discount: discount)
        try chain.send(Fulfill(reservation: id).command)
        let whole = try await chain.total()["EUR"]
        chain.now = time("2026-03-03T12:00:00Z")
        try void([(.cup, 1)])
        try await expect(net: whole.net - (discount == nil ? 300 : 270), cost: 700)
        #expect(try await chain.total().units == 3)
        #expect(try await chain.total().sales == 1)
        try void([(.cup, 2), (.pot, 1)])
        try await expect(net: 0, cost: 0)
        for sku in [nil, SKU.cup, .pot] {
            let days = try await chain.days(of: sku).mapValues { $0["EUR"] }
            #expect(days == [day("2026-03-01"): Takings(currency: "EUR")])
        }
        try chain.send(Fulfill(reservation: id).command)
        #expect(try await chain.days()[day("2026-03-03")]?["EUR"] == whole)
        try await expect(net: whole.net, cost: 800)
    }

    @Test func `a revision changes the revenue only of the units that have left`() async throws {
        try book()
        try chain.send(Fulfill(reservation: id, lines: [line(.cup, 2)]).command)
        try book(revision: 2, cupPrice: 350)
        try await expect(net: 700, cost: 200)
        #expect(try await chain.total(of: .cup)["EUR"].gross == 700)
        try chain.send(Fulfill(reservation: id).command)
        try await expect(net: 3_050, cost: 800)
        try book(revision: 3, cupPrice: 350, discount: 50)
        try await expect(net: 3_000, cost: 800)
    }

    @Test
    func `taking back a waiver, a refund and a payment restores the net sales and the margin`()
        async throws
    {
        func takeBack(_ entry: TakeBackPayment.Entry) throws {
            try chain.send(TakeBackPayment(reservation: id, entry: entry).command)
        }
        let refund = Reference(unchecked: "re")
        try book(paid: 2_800)
        try chain.send(Fulfill(reservation: id).command)
        try chain.send(WaiveBalance(reservation: id).command)
        try chain.send(
            RefundOrder(reservation: id, refundID: refund, amount: Self.euros(500)).command
        )
        try await expect(net: 2_300, cost: 800)
        try takeBack(.refund(refund))
        try await expect(net: 2_800, cost: 800)
        try takeBack(.waiver)
        try await expect(net: 2_900, cost: 800)
        try takeBack(.payment(Reference(unchecked: "pi")))
        try await expect(net: 2_900, cost: 800)
        #expect(try await chain.total(of: .cup)["EUR"].net == 900)
    }
}
