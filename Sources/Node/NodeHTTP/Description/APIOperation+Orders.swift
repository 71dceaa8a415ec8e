import Ledger
import LedgerAPI

/// Describes the routes of the ``OrderResponder``.
extension APIOperation {
    private static let queryProblems: [Reason] = [
        .malformed, .staffOnly, .noQuorum, .notReady, .overloaded, .storeFailed, .volumeMissing,
        .notKept,
    ]
    private static let customerProblems =
        queryProblems + [.crossOrigin, .unsupportedMediaType, .bodyTooLarge]

    static let orders: [APIOperation] = [
        APIOperation(
            route: .order,
            path: "/v1/orders/{number}",
            group: .orders,
            id: "getOrder",
            summary: "An order with its prices, payment and recipient",
            description:
                "A store sees the recipient only if the order has a line at one of its locations.",
            example: "/v1/orders/W1042",
            content: .json("Reservation"),
            problems: queryProblems + [.reservationNotFound, .notFound]
        ),
        APIOperation(
            route: .findSale,
            path: "/v1/sales:find",
            group: .orders,
            id: "findSale",
            summary: "The sale or the order that has a number, with what was paid and refunded",
            example: "/v1/sales:find?number=receipt-881",
            content: .json("FoundSale"),
            problems: queryProblems + [.saleNotFound]
        ),
        APIOperation(
            route: .orderPolicy,
            path: "/v1/order-policy",
            group: .orders,
            id: "getOrderPolicy",
            summary: "When unpaid orders expire, and when recipients are erased",
            example: "/v1/order-policy",
            content: .json("OrderPolicy"),
            problems: [.malformed, .staffOnly, .noQuorum, .notReady, .overloaded]
        ),
        APIOperation(
            route: .eraseCustomer,
            path: "/v1/customers:erase",
            method: "post",
            group: .orders,
            id: "eraseCustomer",
            summary: "Erases a customer's name, contact and address from their orders",
            description:
                "For admins. The orders and the stock history stay. The request is safe to repeat, and can't be undone.",
            example: "/v1/customers:erase",
            content: .json("Erasure"),
            body: "CustomerRequest",
            problems: customerProblems + problems(of: .eraseRecipients)
        ),
        APIOperation(
            route: .exportCustomer,
            path: "/v1/customers:export",
            method: "post",
            group: .orders,
            id: "exportCustomer",
            summary: "A customer's orders, with their personal data",
            description: "For admins and operators.",
            example: "/v1/customers:export",
            content: .json("CustomerExport"),
            body: "CustomerRequest",
            problems: customerProblems
        ),
    ]
}
