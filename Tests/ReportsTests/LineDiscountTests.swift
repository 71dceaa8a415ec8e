import Ledger
import Reports
import Testing

@Suite struct LineDiscountTests {
    @Test(arguments: [true, false])
    func `a line's discount counts for its own item, also when both lines come back`(
        hasRefund: Bool
    ) async throws {
        let chain = try Chain()
        let id = SaleID(unchecked: "stained")
        var payment = chain.payment(540, discount: 60)
        var own = Payment.Part(label: Reference(unchecked: "STAINED"), amount: 600)
        own.sku = .pot
        payment.discounts.append(own)
        let sale = Fact(
            command: .sell(Sell(lines: [line(.tea, 2), line(.pot, 1)], sale: id)),
            prices: [100, 1_000].map { Money(amount: $0, currency: "EUR") },
            payment: payment
        )
        try chain.report(sale, at: .lisbon)
        let lines = [
            ReturnLine(sku: .tea, soldAt: .lisbon, quantity: 2),
            ReturnLine(sku: .pot, soldAt: .lisbon, quantity: 1),
        ]
        var goods = ReturnGoods(origin: .sale(id), lines: lines, disposition: .restock)
        if hasRefund { goods.refund = chain.payment(540) }
        try chain.send(.returnGoods(goods))
        let report = try await chain.run { _ in
        } _: {
            try $0.salesByProduct(rankedBy: nil)
        }
        let figures = report.value.map { $0.value["EUR"] }.sorted { $0.gross < $1.gross }
        #expect(
            figures.map { [$0.gross, $0.discounts, $0.refunds] } == [
                [200, 20, 180], [1_000, 640, 360],
            ]
        )
    }
}
