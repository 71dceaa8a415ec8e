import AgentCore
import AgentTesting
import Ledger
import Testing

/// Tests returns by the number A-1, which an order from each of two marketplaces has.
struct SharedNumberTests {
    private var shop = Shop.withCheckedReturns()
    private let number = Reference(unchecked: "A-1")

    init() {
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
        }
        shop.settle()
    }

    private mutating func handOver(_ id: String) {
        let command = Fulfill(reservation: ReservationID(unchecked: id), lines: [Shop.line(1)])
        let answer = shop.submit(.fulfill(command))
        #expect(answer.receipt != nil)
    }

    private mutating func refund(_ name: String) -> TillAnswer? {
        shop.refund(.sale(SaleID(unchecked: name)), 1, 250)
    }

    @Test mutating func `an offline store that handed over both orders lists their ids`() {
        handOver("bazaar:A-1")
        handOver("market:A-1")
        shop.cut()
        let violation = FieldViolation(
            field: "number",
            description: "is the number of 2 orders; use one of these ids: bazaar:A-1, market:A-1"
        )
        #expect(shop.core.basket(numbered: number) == nil)
        #expect(refund("A-1") == .refused(.malformed(violation)))
        #expect(refund("market:A-1").receipt != nil)
    }

    @Test mutating func `a store that handed over one order learns of the other from the ledger`() {
        handOver("market:A-1")
        #expect(refund("A-1").refusal?.reason == .malformed)
        #expect(refund("market:A-1").receipt != nil)
    }
}
