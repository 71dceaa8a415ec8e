import AgentCore
import AgentTesting
import Ledger
import Testing

struct SharedNumberTests {
    @Test func `a return by the number of two handed-over orders is refused, and lists their ids`()
        throws
    {
        var shop = Shop.withCheckedReturns()
        let number = Reference(unchecked: "A-1")
        let price = Money(amount: 250, currency: "EUR")
        let line = OrderLine(sku: Shop.tea, location: Shop.location, quantity: 1, price: price)
        for source in ["bazaar", "market"].map(Reference.init(unchecked:)) {
            let order = BookPaidOrder(
                source: source,
                number: number,
                lines: [line],
                payment: number
            )
            shop.cluster.apply(.bookPaidOrder(order))
            shop.settle()
            let handOver = Fulfill(reservation: order.reservation, lines: [Shop.line(1)])
            try #require(shop.submit(.fulfill(handOver)).receipt != nil)
        }
        let violation = FieldViolation(
            field: "number",
            description: "is the number of 2 orders; use one of these ids: bazaar:A-1, market:A-1"
        )
        #expect(shop.core.purchase(numbered: number) == nil)
        #expect(
            shop.refund(.sale(SaleID(unchecked: "A-1")), 1, 250) == .refused(.malformed(violation))
        )
        #expect(shop.refund(.sale(SaleID(unchecked: "market:A-1")), 1, 250).receipt != nil)
    }
}
