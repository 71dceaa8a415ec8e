package import JSON
package import Ledger
import LedgerAPI
import Shapes

/// JSON output for the prices, payments, refunds and recipients of orders and sales.
extension Reservation {
    /// The members that only an order has, each left out if there is nothing to say.
    func orderJSON(_ measures: Measures) -> JSONValue {
        var json: JSONValue = [:]
        if let recipient { json += ["recipient": recipient.json] }
        if let payment {
            let value: JSONValue = [
                "reference": .string(payment.reference.text), "time": .string(payment.time.text),
            ]
            json += ["payment": value]
        }
        if let terms {
            json += [
                "agreedTotal": .array(agreedTotal.map(\.json)),
                "currentTotal": .array(currentTotal.map(\.json)),
                "amountDue": .array(amountDue.map(\.json)),
                "payBy": .text(terms.payBy?.text),
                "expired": .bool(terms.isExpired),
            ]
        }
        if !tillPayments.isEmpty {
            let values: [JSONValue] = tillPayments.map {
                ["receipt": .string($0.receipt.text), "amount": $0.amount.json]
            }
            json += ["tillPayments": .array(values)]
        }
        if let booking {
            json += ["booking": OrderBooking.shape.json(booking, .commandLine(measures))]
        }
        return json + Self.moneyShape.json(self, .commandLine()) + refunds.json
    }

    /// Returns a sentence about the units that the stock didn't cover at the order's last booking, if there are any.
    func uncoveredNote(_ measures: Measures) -> String? {
        guard let lines = booking?.uncovered, !lines.isEmpty else { return nil }
        let units = lines.map {
            "\(measures[$0.sku].label($0.quantity)) of \($0.sku) at \($0.location)"
        }
        return """
            The order is booked, but the stock didn't cover \(units.joined(separator: ", ")). To see what is \
            missing now, run: estoque conflict list
            """
    }

    /// Returns the agreed unit price of the line at `index`, or nil if none is recorded.
    func price(at index: Int) -> Money? { terms?.prices.dropFirst(index).first ?? nil }
}

extension Sale {
    /// Returns the unit price of the line at `index`, or nil if none is recorded.
    func price(at index: Int) -> Money? { receipt?.prices.dropFirst(index).first }
}

extension Recipient {
    fileprivate var json: JSONValue {
        [
            "name": .string(name), "contact": .string(contact), "address": .string(address),
            "handover": .string(handover), "redacted": .bool(isRedacted),
        ]
    }

    fileprivate var handover: String { isDelivery ? "DELIVERY" : "PICKUP" }
}

extension [Refund] {
    /// The member `refunds`, or no member if the list is empty.
    var json: JSONValue {
        guard !isEmpty else { return [:] }
        let values: [JSONValue] = map {
            [
                "id": .text($0.id?.text), "receipt": .text($0.receipt?.text),
                "amount": $0.amount?.json ?? .null,
            ]
        }
        return ["refunds": .array(values)]
    }
}

extension OrderPolicy {
    package var json: JSONValue {
        [
            "unpaidMinutes": unpaidMinutes == 0 ? .null : .number(UInt64(unpaidMinutes)),
            "recipientDays": recipientDays == 0 ? .null : .number(UInt64(recipientDays)),
        ]
    }
}

/// Table output for orders and sales.
extension Table {
    /// Returns the tables that show a reservation, with its routing, prices, payments and recipient if it has any.
    package static func details(_ order: Reservation, _ measures: Measures) -> [Table] {
        var tables: [Table] = [.reservations([order]), .lines(of: order, measures)]
        tables += routing(of: order, measures)
        if order.terms != nil { tables.append(.totals(order)) }
        if order.balance.contains(where: { $0.paid != 0 }) || !order.adjustments.isEmpty {
            tables.append(.balance(order.balance))
        }
        var rows: [MoneyRow] = order.payments.compactMap { payment in
            payment.amount.map { ("PAID", payment.reference, $0) }
        }
        rows += order.tillPayments.map { ("PAID", $0.receipt, $0.amount) }
        // The lines' prices already show a revision.
        let adjustments = order.adjustments.filter { $0.kind != .repriced && $0.amount.amount != 0 }
        rows += adjustments.map { ($0.kind.word, nil, $0.amount) }
        tables += money(rows, order.refunds, takenBack: order.takenBack)
        if order.recipient != nil { tables.append(.recipients(of: [order])) }
        return tables
    }

    /// Returns the tables that show a sale, with its payment and refunds if it has any.
    package static func details(_ sale: Sale, _ measures: Measures) -> [Table] {
        var columns: [Column<Int>] = [
            .left("SALE") { _ in Cell(sale.id.text) },
            .left("SKU") { Cell(sale.lines[$0].sku.text) },
            .left("LOCATION") { Cell(sale.lines[$0].location.text) },
            .right("SOLD") { measures[sale.lines[$0].sku].cell(sale.lines[$0].sold) },
            .right("RETURNED") { measures[sale.lines[$0].sku].cell(sale.lines[$0].returned) },
        ]
        if sale.price(at: 0) != nil {
            columns.append(
                .right("PRICE") {
                    Cell(sale.price(at: $0)?.text(per: measures[sale.lines[$0].sku]) ?? "")
                }
            )
        }
        var paid: [MoneyRow] = []
        if let payment = sale.receipt?.payment {
            paid = payment.discounts.map {
                let amount = Money(amount: $0.amount, currency: payment.currency)
                let item = $0.sku.map { " on \($0)" } ?? ""
                return ("DISCOUNT \($0.label)\(item)", payment.receipt, amount)
            }
            paid.append(("PAID", payment.receipt, payment.amount))
        }
        return [Table(of: Array(sale.lines.indices), columns: columns)] + money(paid, sale.refunds)
    }

    package static func recipients(of orders: [Reservation]) -> Table {
        Table(
            of: orders,
            .left("ORDER") { Cell($0.orderReference?.text ?? $0.id.text) },
            .left("HANDOVER") { Cell($0.recipient?.handover ?? "") },
            .left("NAME") {
                Cell(
                    $0.recipient?.isRedacted == true
                        ? "(erased or hidden)" : $0.recipient?.name ?? ""
                )
            },
            .left("CONTACT") { Cell($0.recipient?.contact ?? "") },
            .left("ADDRESS") { Cell($0.recipient?.address ?? "") }
        )
    }

    package static func policy(_ policy: OrderPolicy) -> Table {
        Table(
            of: [policy],
            .left("UNPAID ORDERS ARE RELEASED") {
                $0.unpaidMinutes == 0
                    ? "only visitors', after \(OrderPolicy.visitorUnpaidMinutes / 1_440) d"
                    : "after \($0.unpaidMinutes) min"
            },
            .left("RECIPIENTS ARE ERASED") {
                $0.recipientDays == 0
                    ? "on request" : "\($0.recipientDays) d after the order closes"
            }
        )
    }

    private static func lines(of order: Reservation, _ measures: Measures) -> Table {
        let lines = order.lines
        var columns: [Column<Int>] = [
            .left("SKU") { Cell(lines[$0].sku.text) },
            .left("LOCATION") { Cell(lines[$0].location.text) },
            .right("REQUESTED") { measures[lines[$0].sku].cell(lines[$0].requested) },
            .right("OPEN") { measures[lines[$0].sku].cell(lines[$0].open) },
            .right("FULFILLED") { measures[lines[$0].sku].cell(lines[$0].fulfilled) },
            .right("RELEASED") { measures[lines[$0].sku].cell(lines[$0].released) },
            .right("RETURNED") {
                measures[lines[$0].sku].cell(
                    lines[$0].returned,
                    lines[$0].returned > 0 ? .warning : .plain
                )
            },
        ]
        if lines.contains(where: { $0.waiting > 0 }) {
            columns.append(
                .right("WAITING") {
                    measures[lines[$0].sku].cell(
                        lines[$0].waiting,
                        lines[$0].waiting > 0 ? .warning : .plain
                    )
                }
            )
        }
        if order.terms != nil || order.orderReference != nil {
            columns.append(
                .right("PRICE") {
                    Cell(order.price(at: $0)?.text(per: measures[lines[$0].sku]) ?? "not recorded")
                }
            )
        }
        if order.terms != nil {
            columns.append(.right("TOTAL") { Cell(order.lineTotal($0)?.text ?? "") })
        }
        return Table(of: Array(lines.indices), columns: columns)
    }

    private static func totals(_ order: Reservation) -> Table {
        var columns: [Column<Reservation>] = []
        for (title, amount) in [
            ("SHIPPING", order.terms?.shipping), ("DISCOUNT", order.terms?.discount),
        ] {
            if let amount { columns.append(.right(title) { _ in Cell(amount.text) }) }
        }
        columns += [
            .right("AGREED TOTAL") { Cell($0.agreedTotal.text) },
            .right("CURRENT TOTAL") { Cell($0.currentTotal.text) },
            .right("TO PAY") {
                $0.isPaid && $0.amountDue.isEmpty ? "paid" : Cell($0.amountDue.text, .warning)
            },
        ]
        if let terms = order.terms, let payBy = terms.payBy, order.payment == nil {
            columns.append(
                .left(terms.isExpired ? "EXPIRED UNPAID" : "PAY BY") { _ in Cell(payBy.text) }
            )
        }
        return Table(of: [order], columns: columns)
    }

    private static func balance(_ balance: [OrderBalance]) -> Table {
        Table(
            of: balance,
            .right("TOTAL") { $0.cell(\.total) },
            .right("PAID") { $0.cell(\.paid) },
            .right("REFUNDED") { $0.cell(\.refunded) },
            .right("DUE") { $0.cell(\.due, $0.due > 0 ? .warning : .plain) },
            .right("OWED") { $0.cell(\.owed, $0.owed > 0 ? .warning : .plain) }
        )
    }

    /// Returns a list of orders with what their customers have yet to pay or to get back.
    package static func balances(of orders: [Reservation]) -> Table {
        func amounts(_ order: Reservation, _ part: KeyPath<OrderBalance, Int64>) -> Cell {
            let open = order.balance.filter { $0[keyPath: part] > 0 }
            return Cell(
                open.map { Money(amount: $0[keyPath: part], currency: $0.currency) }.text,
                .warning
            )
        }
        return Table(
            of: orders,
            .left("ORDER") { Cell($0.orderReference?.text ?? $0.id.text) },
            .right("DUE") { amounts($0, \.due) },
            .right("OWED") { amounts($0, \.owed) }
        )
    }

    private typealias MoneyRow = (what: String, receipt: Reference?, amount: Money)

    /// Returns a table of the payments and refunds, or no table if there are none.
    private static func money(
        _ paid: [MoneyRow],
        _ refunds: [Refund],
        takenBack: [TakenBackEntry] = []
    ) -> [Table] {
        let refunded: [MoneyRow] = refunds.compactMap(\.payment).map {
            ("REFUNDED", $0.receipt, $0.amount)
        }
        let undone: [MoneyRow] = takenBack.flatMap { entry in
            entry.amounts.map { ("\(entry.kind.word) TAKEN BACK", entry.reference, $0) }
        }
        let rows = paid + refunded + undone
        guard !rows.isEmpty else { return [] }
        return [
            Table(
                of: rows,
                .left("RECEIPT") { Cell($0.receipt?.text ?? "") },
                .left("WHAT") { Cell($0.what) },
                .right("AMOUNT") { Cell($0.amount.text) }
            )
        ]
    }
}

extension OrderBalance {
    fileprivate func cell(_ part: KeyPath<Self, Int64>, _ tone: Table.Tone = .plain) -> Table.Cell {
        Table.Cell(Money(amount: self[keyPath: part], currency: currency).text, tone)
    }
}
