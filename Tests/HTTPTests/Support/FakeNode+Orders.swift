import Ledger
import LedgerQueries
import NIOCore
import NodeInterface

extension FakeNode {
    private static func euros(_ amount: Int64) -> Money { Money(amount: amount, currency: "EUR") }

    static let refund = Payment(
        receipt: "s2-261226-4",
        currency: "EUR",
        tenders: [Payment.Part(label: "CASH", amount: 350)]
    )

    /// The order W7 at `s1`: of five units at €4.00, two were paid at a till, one was cancelled and one came back.
    static var order: Reservation {
        var line = ReservationLine(sku: "tea", location: "s1", requested: 5)
        (line.fulfilled, line.released, line.returned) = (2, 1, 1)
        var order = Reservation(
            id: "r/7",
            owner: Owner(kind: .customer, reference: "web:1"),
            state: .confirmed,
            lines: [line],
            expireTime: LogTime(microseconds: 0),
            maxExpireTime: LogTime(microseconds: 0),
            orderReference: "W7",
            version: 5
        )
        order.recipient = Recipient(name: "Ana Lima", contact: "ana@example.com", address: "Rua 1")
        order.terms = OrderTerms(
            prices: [euros(400)],
            total: [euros(2_000)],
            payBy: LogTime(microseconds: 60_000_000)
        )
        order.tillPayments = [
            TillPayment(receipt: "s1-261225-1", amount: euros(700), listAmount: 800)
        ]
        order.refunds = [Refund(id: "back-1", payment: refund, version: 5)]
        return order
    }

    /// A sale with the receipt number `s1-261225-2`, of which one unit was refunded.
    static var paidSale: Sale {
        var sale = Sale(
            id: "till-2",
            lines: [SaleLine(sku: "tea", location: "s1", sold: 2, returned: 1)],
            version: 2
        )
        let tenders = [Payment.Part(label: "CARD", amount: 700)]
        sale.receipt = SaleReceipt(
            prices: [euros(350)],
            payment: Payment(receipt: "s1-261225-2", currency: "EUR", tenders: tenders)
        )
        sale.refunds = [Refund(id: nil, payment: refund, version: 2)]
        return sale
    }

    /// Returns a node that finds `order` and `paidSale` by their numbers, and the order by its contact.
    static func withOrders() -> FakeNode {
        let node = FakeNode()
        node.with {
            $0.books.numbered = ["W7": .order(order), "s1-261225-2": .sale(paidSale)]
            $0.books.customerOrders = .success([order])
            $0.books.orderPolicy = OrderPolicy(unpaidMinutes: 90, recipientDays: 30)
            $0.submitResult = .answered(HoldTests.answer(.erased([order.id])))
        }
        return node
    }

    func findSale(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<FoundSale?>, QueryFailure>) -> Void
    ) {
        with { $0.lookups.append(consistency) }
        finish(.success(with { $0.books.numbered[number] }), completion)
    }

    func orders(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[Reservation]>, QueryFailure>) -> Void
    ) {
        with { $0.books.customers.append(customer) }
        finish(with { $0.books.customerOrders }, completion)
    }

    func orderIDs(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ReservationID]>, QueryFailure>) -> Void
    ) {
        with { $0.books.customers.append(customer) }
        finish(with { $0.books.customerOrders }.map { $0.map(\.id) }, completion)
    }
}
