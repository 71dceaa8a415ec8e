import HTTPCommon
import JSON
import Ledger
import LedgerQueries
import Shapes

extension RequestBody<Command> {
    static let confirmation = Self("ConfirmRequest") { body in
        var confirm = Confirm(
            reservation: body.subject(),
            order: body.identifier(ifAny: "order"),
            recipient: body.recipient(),
            expectedPrices: body.expectedPrices()
        )
        (confirm.lineTotals, confirm.shipping, confirm.discount) = body.orderAmounts()
        return .confirm(confirm)
    }

    static let markPaid = Self("MarkPaidRequest") { body in
        .markPaid(
            MarkPaid(
                reservation: body.subject(),
                payment: body.identifier("payment"),
                amount: body.price(ifAny: "amount")
            )
        )
    }

    static let refundOrder = Self("RefundOrderRequest") { body in
        .refundOrder(
            RefundOrder(
                reservation: body.subject(),
                refundID: body.identifier("refundId"),
                amount: body.price(ifAny: "amount"),
                reason: body.reason()
            )
        )
    }

    static let waiveBalance = Self("WaiveBalanceRequest") { body in
        .waiveBalance(WaiveBalance(reservation: body.subject(), reason: body.reason()))
    }

    static let takeBackPayment = Self("TakeBackPaymentRequest") { body in
        let payment: Reference? = body.identifier(ifAny: "payment")
        let refund: Reference? = body.identifier(ifAny: "refund")
        let isWaiver = body.flag("waiver", "Takes back the order's latest waiver.")
        body.check(
            [payment != nil, refund != nil, isWaiver].count(where: { $0 }) == 1,
            "payment",
            "or refund or waiver is required, and only one of them"
        )
        return .takeBackPayment(
            TakeBackPayment(
                reservation: body.subject(),
                entry: payment.map { .payment($0) } ?? refund.map { .refund($0) } ?? .waiver,
                reason: body.reason()
            )
        )
    }

    static let cancelOrder = Self("CancelOrderRequest") { body in
        .release(
            Release(
                reservation: body.subject(),
                lines: body.someLines(to: "cancel"),
                reason: body.reason(),
                waitsForStore: body.flag(
                    "waitsForStore",
                    "Also waits for a connected store's agent, which takes a moment."
                ),
                force: body.force()
            )
        )
    }

    static let moveOrder = Self("MoveOrderRequest") { body in
        .moveOrder(
            MoveOrder(
                reservation: body.subject(),
                destination: body.identifier("destination"),
                lines: body.someLines(to: "move"),
                bringsGoods: body.flag(
                    "bringsGoods",
                    "The goods have arrived at the destination, so their stock moves with the order."
                ),
                force: body.force()
            )
        )
    }

    static let decideOrder = Self("DecideOrderRequest") { body in
        .decideOrder(DecideOrder(reservation: body.subject()))
    }

    static let reportMissing = Self("ReportMissingRequest") { body in
        let lines = body.objects("lines", BodyMembers.nonEmptyList).map { $0.orderUnits() }
        return .reportMissing(ReportMissing(reservation: body.subject(), lines: lines))
    }

    static let paidOrder = Self("PaidOrderRequest") { body in
        let about =
            "Where the order was placed, such as a marketplace's name. It must not contain a colon."
        body.require("lines", isGiven: body.isSet("lines"))
        var order = BookPaidOrder(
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
            payment: body.identifier(ifAny: "payment"),
            recipient: body.recipient()
        )
        (order.lineTotals, order.shipping, order.discount) = body.orderAmounts()
        order.revision = body.revision()
        let paid: JSONValue = [
            "description": "All that the shop has received. The default is the total."
        ]
        order.paid = body.price(ifAny: "paid", OpenAPI.ref("Price") + paid)
        order.isCancelled = body.flag(
            "cancelled",
            "Cancels the units that have not been handed over."
        )
        let refunds = body.objects(ifAny: "refunds", OpenAPI.typed("array", "All refunds so far."))
        order.refunds = (refunds ?? []).map {
            ShopRefund(id: $0.identifier("id"), amount: $0.price("amount"))
        }
        return .bookPaidOrder(order)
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

extension RequestBody<OrderSearch> {
    static let orderSearch = Self("OrderSearchRequest") { body in
        let about =
            "An order's number, the beginnings of words of a name, or part of a contact. Case, accents and a phone number's punctuation are ignored."
        let text = body.text("text", OpenAPI.typed("string", about))
        // The query checks this too, but HTTP reports a query's `text` as the parameter `q`.
        body.check(
            !text.allSatisfy(\.isWhitespace) && text.utf8.count <= LedgerLimits.titleBytesMax,
            "text",
            "must be 1 to \(LedgerLimits.titleBytesMax) bytes, and not blank"
        )
        return OrderSearch(text)
    }
}

extension BodyMembers {
    fileprivate func revision() -> UInt64? {
        let about =
            "Any number that rises with each change of the order in the shop. `cancelled` needs it."
        return integer(ifAny: "revision", OpenAPI.fromOne + ["description": .text(about)]).flatMap {
            UInt64(exactly: $0) ?? fail("revision", "must be 1 or more")
        }
    }

    fileprivate func orderUnits() -> StockLine {
        StockLine(
            sku: identifier("sku"),
            location: identifier("location"),
            quantity: integer("quantity", OpenAPI.fromOne)
        )
    }

    /// Returns the units that a change concerns, or an empty list for the whole order.
    fileprivate func someLines(to verb: String) -> [StockLine] {
        let lines = objects(ifAny: "lines", Self.nonEmptyList)?.map { $0.orderUnits() }
        // The command reads an empty list as "everything", which a client with an empty selection doesn't mean.
        check(
            lines?.isEmpty != true,
            "lines",
            "must not be empty; omit it to \(verb) the whole order"
        )
        return lines ?? []
    }

    fileprivate func force() -> Bool {
        flag(
            "force",
            "Waits for no store. If a till hands the goods over all the same, a conflict opens."
        )
    }
}
