import Ledger
import Reports
import Testing

/// The day on which a sale counts.
@Suite struct StoreDayTests {
    private let shop = LocationID(unchecked: "shop")

    /// Returns a chain with a new shop that has sold one tea at 21:30 on 2 March in São Paulo.
    private func eveningSale(zone: String = "", creatorZone: String = "") throws -> Chain {
        let chain = try Chain()
        var edit = UpsertLocation(id: shop, name: "Shop")
        (edit.timeZone, edit.defaultTimeZone) = (zone, creatorZone)
        try chain.send(.upsertLocation(edit))
        try chain.send(.receive(Receive(lines: [line(.tea, 5, at: shop)])))
        chain.now = time("2026-03-03T00:30:00Z")
        try chain.send(.sell(Sell(lines: [line(.tea, 1, at: shop)])))
        return chain
    }

    @Test func `a store that was created in São Paulo counts its evening on that day`() async throws
    {
        let chain = try eveningSale(creatorZone: "America/Sao_Paulo")
        #expect(try await Array(chain.days(at: shop).keys) == [day("2026-03-02")])
    }

    @Test(arguments: ["", "America/Sao_Paolo"])
    func `a store without a real zone follows the ledger's, for past days too`(
        zone: String
    ) async throws {
        let chain = try eveningSale(zone: zone)
        #expect(try await Array(chain.days(at: shop).keys) == [day("2026-03-03")])
        try chain.send(.setSettings(SetSettings(timeZone: "America/Sao_Paulo")))
        #expect(try await Array(chain.days(at: shop).keys) == [day("2026-03-02")])
    }

    @Test(arguments: [
        ("lisbon-260227-4", "2026-02-27"), ("lisbon-260227-4.2", "2026-02-27"),
        ("other-260227-4", "2026-03-01"), ("lisbon-260231-4", "2026-03-01"),
        ("lisbon-700101-4", "2026-03-01"),
    ])
    func `a receipt and a refund count on the day that is printed on them`(
        number: String,
        counted: String
    ) async throws {
        let chain = try Chain()
        var payment = chain.payment(650)
        payment.receipt = Reference(unchecked: number)
        let sale = SaleID(unchecked: "sale")
        let fact = Fact(
            command: .sell(Sell(lines: [line(.tea, 1)], sale: sale)),
            prices: [Money(amount: 650, currency: "EUR")],
            payment: payment
        )
        try chain.report(fact, at: .lisbon)
        let back = ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 1)
        try chain.send(
            .returnGoods(ReturnGoods(origin: .sale(sale), lines: [back], refund: payment))
        )
        let days = try await chain.days(at: .lisbon)
        #expect(Array(days.keys) == [day(counted)])
        #expect(days.values.map { [$0.units, $0.returnedUnits] } == [[1, 1]])
    }
}
