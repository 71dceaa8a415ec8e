import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeRoutes

/// The routes about orders and customers.
extension StaffHandler {
    private static let customerProblems =
        Reason.ofQueries + [.crossOrigin, .unsupportedMediaType, .bodyTooLarge]

    static let orders: [StaffHandler] = [
        Route(
            path: "/v1/orders/{number}",
            group: .orders,
            id: "getOrder",
            label: "order",
            summary: "An order with its prices, payment and recipient",
            description:
                "The number may be in any spelling, such as `1042` for `W1042`. A store sees the recipient only of its own orders.",
            example: "/v1/orders/W1042",
            content: .json("Reservation"),
            problems: [.reservationNotFound]
        ).served { call throws(HTTPProblem) in
            .json(try await call.order(numbered: try call.pathText("number")))
        },
        Route(
            path: "/v1/sales:find",
            group: .orders,
            id: "findSale",
            summary: "The sale or the order that has a number, with what was paid and refunded",
            example: "/v1/sales:find?number=receipt-881",
            parameters: ["number"],
            content: .json("FoundSale"),
            problems: [.saleNotFound]
        ).served { call throws(HTTPProblem) in
            .json(try await call.saleOrOrder(numbered: call.query.others["number"]))
        },
        Route(
            path: "/v1/order-policy",
            group: .orders,
            id: "getOrderPolicy",
            label: "order_policy",
            summary: "When unpaid orders expire, and when recipients are erased",
            content: .json("OrderPolicy")
        ).served { call throws(HTTPProblem) in .json(try await call.orderPolicy()) },
        Route(
            path: "/v1/customers:erase",
            method: .POST,
            group: .orders,
            id: "eraseCustomer",
            summary: "Erases a customer's name, contact and address from their orders",
            description:
                "For admins and managers. The orders and the stock history stay. The request is safe to repeat, and can't be undone.",
            body: "CustomerRequest",
            content: .json("Erasure"),
            problems: customerProblems + Reason.of(.eraseRecipients)
        ).served { call throws(HTTPProblem) in .json(try await call.eraseCustomer()) },
        Route(
            path: "/v1/customers:export",
            method: .POST,
            need: .operations,
            group: .orders,
            id: "exportCustomer",
            summary: "A customer's orders, with their personal data",
            description: "For admins and operators.",
            body: "CustomerRequest",
            content: .json("CustomerExport"),
            problems: customerProblems
        ).served { call throws(HTTPProblem) in .json(try await call.exportCustomer()) },
        documents,
    ]
}
