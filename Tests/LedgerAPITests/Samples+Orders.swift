import Ledger
import LedgerAPI

/// Samples of the commands, outcomes and refusals about prices, refunds and recipients.
extension Samples {
    static let euros = Money(amount: 2_560, currency: "EUR")
    static let recipient = Recipient(name: "Adá", contact: "ada@example.com", address: "Rua 1")
    static let linePrices = [
        LinePrice(sku: sku, location: store, price: euros),
        LinePrice(sku: SKU(unchecked: "MUG"), location: store, price: nil),
    ]
    static let tillPayment = Payment(
        receipt: Reference(unchecked: "store-7-270104-3"),
        currency: "EUR",
        tenders: [Payment.Part(label: Payment.cash, amount: 3_000)],
        change: 500,
        discounts: [Payment.Part(label: Reference(unchecked: "DENT"), amount: 60)]
    )
    static let refunds = [
        Refund(id: document, payment: tillPayment, version: 2),
        Refund(id: Reference(unchecked: "r-2"), payment: nil, version: 3),
        Refund(id: nil, payment: tillPayment, version: 4),
    ]

    static func goodsBack(refund: Payment?) -> Command {
        .returnGoods(
            ReturnGoods(
                origin: .reservation(reservation),
                lines: [ReturnLine(sku: sku, soldAt: store, quantity: 1)],
                returnID: document,
                refund: refund
            )
        )
    }

    static let orderCommands: [Command] = [
        .confirm(
            Confirm(reservation: reservation, recipient: recipient, expectedPrices: linePrices)
        ),
        .fulfill(Fulfill(reservation: reservation, lines: lines, releasesRest: true)),
        .release(Release(reservation: reservation, ifOverdue: true)),
        goodsBack(refund: tillPayment),
        .bookPaidOrder(
            BookPaidOrder(
                source: Reference(unchecked: "market"),
                number: Reference(unchecked: "702-118"),
                lines: [OrderLine(sku: sku, location: store, quantity: 2, price: euros)],
                payment: document,
                recipient: recipient
            )
        ),
        .setOrderPolicy(SetOrderPolicy(unpaidMinutes: 90, recipientDays: 30)),
        .eraseRecipients(EraseRecipients(orders: [reservation], reason: document)),
    ]

    /// Orders and sales that each have only one of the optional parts, so that no encoder can overlook it.
    static let orderOutcomes: [Outcome] = {
        func order(_ change: (inout Reservation) -> Void) -> Outcome {
            var order = held(.confirmed)
            change(&order)
            return .reservation(order)
        }
        func sale(_ change: (inout Sale) -> Void) -> Outcome {
            var sale = Sale(
                id: saleID,
                lines: [SaleLine(sku: sku, location: store, sold: 1)],
                version: 4
            )
            change(&sale)
            return .sale(sale)
        }
        let payBy = LogTime(microseconds: 99)
        return [
            order { $0.terms = OrderTerms(prices: [nil, nil], total: []) },
            order {
                $0.terms = OrderTerms(
                    prices: [nil, euros],
                    total: [euros],
                    payBy: payBy,
                    isExpired: true
                )
            },
            order {
                $0.tillPayments = [TillPayment(receipt: document, amount: euros, listAmount: 2_600)]
            },
            order {
                $0.terms = OrderTerms(prices: [euros, euros], total: [euros])
                $0.terms?.decimals = [3, 0]
            },
            order { $0.refunds = refunds },
            sale { $0.receipt = SaleReceipt(prices: [euros], payment: nil) },
            sale { $0.receipt = SaleReceipt(prices: [], payment: tillPayment) },
            sale { $0.receipt = SaleReceipt(prices: [euros], payment: nil, totals: [0]) },
            sale { $0.refunds = refunds },
            .erased([reservation]),
        ]
    }()
}

extension RefusalCase {
    static let orders: [RefusalCase] = [
        .init(
            refusal: .priceChanged(Samples.reservation, Samples.linePrices),
            code: 10,
            reason: "PRICE_CHANGED",
            metadata: ["reservation_id": Samples.reservation.text]
        ),
        .init(
            refusal: .notOverdue(Samples.reservation),
            code: 9,
            reason: "NOT_OVERDUE",
            metadata: ["reservation_id": Samples.reservation.text]
        ),
        .init(
            refusal: .orderWaiting(Samples.reservation),
            code: 9,
            reason: "ORDER_WAITING",
            metadata: ["reservation_id": Samples.reservation.text]
        ),
        .init(
            refusal: .exceedsPayment(remaining: Samples.euros),
            code: 9,
            reason: "EXCEEDS_PAYMENT",
            metadata: ["remaining": "2560", "currency": "EUR"]
        ),
        .init(
            refusal: .orderNumberTaken(Samples.document),
            code: 6,
            reason: "ORDER_NUMBER_TAKEN",
            metadata: ["order_reference": "note-12"]
        ),
        .init(
            refusal: .returnExists(Samples.document),
            code: 6,
            reason: "RETURN_EXISTS",
            metadata: ["return_id": "note-12"]
        ),
        .init(
            refusal: .measuredItem(Samples.sku),
            code: 9,
            reason: "MEASURED_ITEM",
            metadata: ["sku": Samples.sku.text]
        ),
        .init(
            refusal: .unitFixed(Samples.sku),
            code: 9,
            reason: "UNIT_FIXED",
            metadata: ["sku": Samples.sku.text]
        ),
    ]
}
