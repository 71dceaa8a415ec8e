import Ledger
import TestSupport

extension Samples {
    mutating func amount() -> Money {
        Money(amount: quantity(), currency: random.pick(["EUR", "", "€"]))
    }

    mutating func tillPayment() -> Payment {
        Payment(
            receipt: identifier(),
            currency: "EUR",
            tenders: many { Payment.Part(label: Payment.cash, amount: $0.quantity()) },
            change: quantity()
        )
    }

    mutating func recipient() -> Recipient {
        let recipient = Recipient(
            name: "Ana",
            contact: "+351 1",
            address: random.pick(["", "Praça 1"])
        )
        return random.once(in: 2) ? recipient : recipient.redacted
    }

    mutating func refunds() -> [Refund] {
        maybe {
            [
                Refund(
                    id: $0.maybe { $0.identifier() },
                    payment: $0.maybe { $0.tillPayment() },
                    version: $0.number()
                )
            ]
        }
            ?? []
    }

    private mutating func linePrices() -> [LinePrice] {
        many {
            LinePrice(
                sku: $0.identifier(),
                location: $0.identifier(),
                price: $0.maybe { $0.amount() }
            )
        }
    }

    private mutating func addMoney(to order: inout Reservation) {
        let quantities = order.lines.map { _ in random.pick([0, 3] as [Quantity]) }
        order.terms?.lineTotals = quantities.map { $0 > 0 ? 1_000 : nil }
        order.terms?.lineQuantities = quantities
        order.terms?.shipping = maybe { $0.amount() }
        order.terms?.discount = maybe { $0.amount() }
        order.payment?.amount = maybe { $0.amount() }
        order.payments = many {
            OrderPayment(reference: $0.identifier(), time: $0.time(), amount: $0.amount())
        }
        order.adjustments = many {
            OrderAdjustment(kind: .waived, amount: $0.amount(), version: $0.number())
        }
        order.unsettled = maybe { $0.many { $0.amount() } }
        order.booking = maybe {
            OrderBooking(revision: $0.number(), lines: [.line(3)], uncovered: $0.many { $0.line() })
        }
        order.takenBack = many {
            TakenBackEntry(
                kind: .refund,
                reference: $0.identifier(),
                amounts: $0.many { $0.amount() },
                originalVersion: $0.number(),
                version: $0.number()
            )
        }
    }

    /// Gives a reservation random prices, payments, refunds and a recipient.
    mutating func makeOrder(_ order: inout Reservation) {
        order.recipient = maybe { $0.recipient() }
        order.payment = maybe { OrderPayment(reference: $0.identifier(), time: $0.time()) }
        order.terms = maybe { [lines = order.lines] samples in
            OrderTerms(
                prices: lines.map { _ in samples.maybe { $0.amount() } },
                total: samples.many { $0.amount() },
                payBy: samples.maybe { $0.time() },
                isExpired: samples.random.once(in: 2)
            )
        }
        if random.once(in: 2) {
            let decimals = order.lines.map { _ in random.pick(Array(0...Measure.decimalsMax)) }
            order.terms?.decimals = decimals
        }
        order.tillPayments =
            maybe {
                [
                    TillPayment(
                        receipt: $0.identifier(),
                        amount: $0.amount(),
                        listAmount: $0.quantity()
                    )
                ]
            } ?? []
        order.refunds = refunds()
        if random.once(in: 2) { addMoney(to: &order) }
        guard random.once(in: 3) else { return }
        if !order.lines.isEmpty { order.lines[0].waiting = order.lines[0].open / 2 }
        order.routing = OrderRouting(lastStep: random.pick([.requested, .moved, .notFound]))
        order.routing?.pickUp = maybe { $0.identifier() }
        order.routing?.wait = maybe {
            var wait = OrderWait(
                kind: .move,
                stores: $0.many { $0.identifier() },
                since: Position($0.number())
            )
            wait.backing = $0.many { $0.line() }
            return wait
        }
    }

    /// Returns a command that uses the fields for orders and refunds.
    mutating func orderCommand() -> Command {
        switch Int.random(in: 0..<14, using: &random) {
        case 13:
            .takeBackPayment(
                TakeBackPayment(
                    reservation: identifier(),
                    entry: maybe {
                        $0.random.once(in: 2) ? .payment($0.identifier()) : .refund($0.identifier())
                    } ?? .waiver,
                    reason: maybe { $0.identifier() }
                )
            )
        case 8:
            .moveOrder(
                MoveOrder(
                    reservation: identifier(),
                    destination: identifier(),
                    lines: many { $0.line() },
                    bringsGoods: random.once(in: 2),
                    force: random.once(in: 2)
                )
            )
        case 9: .decideOrder(DecideOrder(reservation: identifier(), ifOverdue: random.once(in: 2)))
        case 10: .reportMissing(ReportMissing(reservation: identifier(), lines: many { $0.line() }))
        case 0:
            .confirm(
                Confirm(
                    reservation: identifier(),
                    recipient: maybe { $0.recipient() },
                    expectedPrices: linePrices(),
                    lineTotals: many {
                        LineTotal(sku: .apple, location: .north, total: $0.amount())
                    },
                    shipping: maybe { $0.amount() }
                )
            )
        case 1:
            .fulfill(
                Fulfill(reservation: identifier(), lines: many { $0.line() }, releasesRest: true)
            )
        case 2: .release(Release(reservation: identifier(), ifOverdue: true))
        case 3:
            .markPaid(
                MarkPaid(
                    reservation: identifier(),
                    payment: identifier(),
                    amount: maybe { $0.amount() }
                )
            )
        case 11:
            .refundOrder(
                RefundOrder(
                    reservation: identifier(),
                    refundID: identifier(),
                    amount: maybe { $0.amount() },
                    reason: maybe { $0.identifier() }
                )
            )
        case 12:
            .waiveBalance(
                WaiveBalance(reservation: identifier(), reason: maybe { $0.identifier() })
            )
        case 4:
            .returnGoods(
                ReturnGoods(
                    origin: .sale(identifier()),
                    lines: [.back(quantity())],
                    returnID: maybe { $0.identifier() },
                    refund: maybe { $0.tillPayment() },
                    voids: random.once(in: 2)
                )
            )
        case 5:
            .bookPaidOrder(
                BookPaidOrder(
                    source: Reference(unchecked: "market"),
                    number: identifier(),
                    lines: many {
                        OrderLine(
                            sku: .apple,
                            location: .north,
                            quantity: $0.quantity(),
                            price: $0.amount()
                        )
                    },
                    payment: maybe { $0.identifier() },
                    recipient: maybe { $0.recipient() },
                    revision: maybe { $0.number() },
                    paid: maybe { $0.amount() },
                    isCancelled: random.once(in: 2),
                    refunds: many { ShopRefund(id: $0.identifier(), amount: $0.amount()) }
                )
            )
        case 6:
            .setOrderPolicy(
                SetOrderPolicy(
                    unpaidMinutes: UInt32(truncatingIfNeeded: number()),
                    recipientDays: UInt32(truncatingIfNeeded: number())
                )
            )
        default:
            .eraseRecipients(
                EraseRecipients(orders: many { $0.identifier() }, reason: maybe { $0.identifier() })
            )
        }
    }

    mutating func orderRefusal() -> Refusal {
        switch Int.random(in: 0..<10, using: &random) {
        case 9: .orderWaiting(identifier())
        case 0: .priceChanged(identifier(), linePrices())
        case 1: .notOverdue(identifier())
        case 2: .exceedsPayment(remaining: amount())
        case 3: .returnExists(identifier())
        case 4: .alreadyPaid(identifier(), identifier())
        case 5: .measuredItem(identifier())
        case 6: .unitFixed(identifier())
        case 7: .orderNumberTaken(identifier())
        default: .reservationNotConfirmed(identifier())
        }
    }
}
