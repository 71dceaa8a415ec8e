import HTTPCommon
import JSON
import Ledger
import LedgerQueries
import Shapes

extension RequestBody<Command> {
    static let markPaid = Self("MarkPaidRequest") { body in
        .markPaid(MarkPaid(reservation: body.subject(), payment: body.identifier("payment")))
    }

    static let paidOrder = Self("PaidOrderRequest") { body in
        let about =
            "Where the order was placed, such as a marketplace's name. It must not contain a colon."
        body.require("lines", isGiven: body.isSet("lines"))
        return .bookPaidOrder(
            BookPaidOrder(
                source: body.identifier("source", OpenAPI.typed("string", about)),
                number: body.identifier("number"),
                lines: body.objects("lines", BodyMembers.nonEmptyList).map { line in
                    OrderLine(
                        sku: line.identifier("sku"),
                        location: line.identifier("location"),
                        quantity: line.integer("quantity", OpenAPI.fromOne),
                        price: line.price("price")
                    )
                },
                payment: body.identifier("payment"),
                recipient: body.recipient()
            )
        )
    }

    /// Both members are required, so that neither is reset by mistake.
    static let orderPolicy = Self("OrderPolicy") { body in
        func period(_ name: String, _ about: String) -> UInt32 {
            let value = body.integer(name, OpenAPI.count(about))
            body.check(value >= 0, name, "must be 0 or more")
            // The command's own validation states the upper limit.
            return UInt32(clamping: value)
        }
        let minutes = period(
            "unpaidMinutes",
            "The minutes after which a new order expires if it isn't paid. With 0, only visitors' orders expire, after 3 days."
        )
        let days = period(
            "recipientDays",
            "The days after which a closed order's recipient is erased. 0 means never."
        )
        return .setOrderPolicy(SetOrderPolicy(unpaidMinutes: minutes, recipientDays: days))
    }
}

extension RequestBody<CustomerKey> {
    static let customer = Self("CustomerRequest") { body in
        let order = body.text(
            ifAny: "order",
            OpenAPI.typed("string", "The number of one order. Give either `order` or `contact`.")
        )
        let about =
            "An e-mail address or a phone number. Case and a phone number's punctuation are ignored."
        let contact = body.text(ifAny: "contact", OpenAPI.typed("string", about))
        body.check(
            (order == nil) != (contact == nil),
            "order",
            "or contact is required, and not both"
        )
        return order.map { .order($0) } ?? .contact(contact ?? "")
    }
}
