import HTTPCommon
import HTTPSupport
import Ledger
import LedgerQueries

extension BookPaidOrder {
    /// Parses the body of `POST /v1/orders`.
    init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: ["source", "number", "lines", "payment", "recipient"]
        )
        guard
            let listed = try members.objects(
                ifAny: "lines",
                allowing: ["sku", "location", "quantity", "price"]
            )
        else { throw members.problem("lines", "is required") }
        let lines = try listed.map { line throws(HTTPProblem) in
            guard let price = try line.price() else { throw line.problem("price", "is required") }
            return OrderLine(
                sku: try line.identifier("sku"),
                location: try line.identifier("location"),
                quantity: try line.integer("quantity"),
                price: price
            )
        }
        self.init(
            source: try members.identifier("source"),
            number: try members.identifier("number"),
            lines: lines,
            payment: try members.identifier("payment"),
            recipient: try members.recipient()
        )
    }
}

extension SetOrderPolicy {
    /// Parses the body of `POST /v1/order-policy:set`; both members are required, so that neither is reset by mistake.
    init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["unpaidMinutes", "recipientDays"])
        func period(_ name: String) throws(HTTPProblem) -> UInt32 {
            let value = try members.integer(name)
            guard value >= 0 else { throw members.problem(name, "must be 0 or more") }
            // The command's own validation states the upper limit.
            return UInt32(clamping: value)
        }
        self.init(
            unpaidMinutes: try period("unpaidMinutes"),
            recipientDays: try period("recipientDays")
        )
    }
}

extension CustomerKey {
    /// Parses `{"order":…}` or `{"contact":…}`.
    init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["order", "contact"])
        switch (try members.text(ifAny: "order"), try members.text(ifAny: "contact")) {
        case (let order?, nil): self = .order(order)
        case (nil, let contact?): self = .contact(contact)
        default: throw members.problem("order", "or contact is required, and not both")
        }
    }
}
