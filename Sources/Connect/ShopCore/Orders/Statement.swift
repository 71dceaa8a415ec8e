import Ledger

/// A shop's order in the ledger's terms, before its units have locations.
struct Statement {
    /// All lines of one item, which may have had different prices or SKUs.
    struct Goods {
        var item: LedgerItem
        var quantity: Quantity = 0
        var total: Int64 = 0
    }

    private let order: ShopOrder
    private let channel: Channel
    private(set) var goods: [Goods] = []
    /// The shop's SKUs whose lines can't be booked, and the reason for the first of them.
    private(set) var leftOut: [String] = []
    private(set) var problem: String?
    /// The shipping, with the amounts of all lines that aren't among the goods, so that the total is the shop's.
    private var charges: Int64
    private var discount: Int64

    init(_ order: ShopOrder, in channel: Channel, _ view: LedgerView) {
        (self.order, self.channel) = (order, channel)
        (charges, discount) = (order.shipping, order.discount)
        var slots: [SKU: Int] = [:]
        for line in order.lines {
            let total = max(0, line.total)
            discount += total - line.total
            guard let (item, quantity) = resolve(line, view) else {
                charges += total
                continue
            }
            let slot = slots[item.sku] ?? goods.count
            if slot == goods.count { goods.append(Goods(item: item)) }
            slots[item.sku] = slot
            goods[slot].quantity += quantity
            goods[slot].total += total
        }
        // The ledger takes a discount only off the goods.
        let excess = max(0, discount - goods.reduce(0) { $0 + $1.total })
        (discount, charges) = (discount - excess, max(0, charges - excess))
    }

    private mutating func resolve(
        _ line: ShopOrder.Line,
        _ view: LedgerView
    ) -> (LedgerItem, Quantity)? {
        guard let sku = line.sku, line.quantity != .zero, !channel.ignoredSKUs.contains(sku)
        else { return nil }
        let reason: String
        if let item = view.item(sku) {
            if let quantity = line.quantity.quantity(of: item.measure), quantity > 0 {
                return (item, quantity)
            }
            reason =
                "the item \(sku) can't be sold in a quantity of \(line.quantity.text): "
                + "correct the order, or the item's unit"
        } else if sku.isEmpty {
            reason = "a line has no SKU: give its product one, or replace the line"
        } else {
            reason = "the ledger has no item \(sku): create it, or add it to ignoreSKUs"
        }
        leftOut.append(sku)
        problem = problem ?? reason
        return nil
    }

    /// Returns a problem if the shop may only have changed an item's SKU, where a revision would free or sell units.
    func replacement(in existing: Reservation) -> String? {
        let (stated, booked) = (Set(goods.map(\.item.sku)), Set(existing.lines.map(\.sku)))
        let dropped = existing.lines.filter { !stated.contains($0.sku) }
        if let problem, let line = dropped.first(where: { $0.outstanding > 0 }) {
            return "\(line.sku) stays reserved for it, because \(problem)"
        }
        guard let line = dropped.first(where: { $0.fulfilled > $0.returned }),
            let added = stated.subtracting(booked).min()
        else { return nil }
        return "\(line.sku) was handed over, but the shop now has \(added) in its place: "
            + "book the return of \(line.sku) if it was exchanged, or skip the order"
    }

    /// Returns the command that states the order without its payment and refunds, and takes the units that it adds out of `stock`.
    ///
    /// Without goods, it cancels the order.
    func command(
        revision: UInt64,
        revising existing: Reservation?,
        _ stock: inout StockLeft
    ) -> BookPaidOrder {
        var command = BookPaidOrder(
            source: channel.name,
            number: channel.reference(ofOrder: order.number),
            lines: [],
            payment: nil,
            recipient: order.customer?.recipient,
            revision: revision,
            isCancelled: order.status == .cancelled || goods.isEmpty
        )
        guard !goods.isEmpty else { return command }
        if charges > 0 { command.shipping = money(charges) }
        if discount > 0 { command.discount = money(discount) }
        var unchanged = stock
        let before = existing?.booking?.lines ?? existing?.statedUnits ?? []
        let places =
            command.isCancelled
            ? unchanged.place(goods, after: before) : stock.place(goods, after: before)
        for (goods, parts) in zip(goods, places) { add(goods, from: parts, to: &command) }
        return command
    }

    /// Adds the payment and the refunds, with 0 for those of `record` that the ledger has and the shop no longer states.
    ///
    /// If `onlyRises` is set, it adds nothing but a payment that doesn't fall, which the ledger's refunds can't exceed.
    func addMoney(
        to command: inout BookPaidOrder,
        revising existing: Reservation?,
        withdrawing record: OrderRecord?,
        onlyRises: Bool
    ) {
        let payments = existing?.payments ?? []
        if let payment = order.payment {
            let recorded = payments.reduce(0) { $0 + ($1.amount?.amount ?? 0) }
            guard !onlyRises || payment.amount >= recorded else { return }
            (command.payment, command.paid) = (
                Reference(standingFor: payment.id), money(payment.amount)
            )
        }
        guard !onlyRises else { return }
        command.refunds = order.refunds.filter { $0.amount > 0 }.map {
            ShopRefund(id: Reference(standingFor: $0.id), amount: money($0.amount))
        }
        guard let record else { return }
        for payment in payments where command.payment == nil {
            guard record.paymentIDs.contains(payment.reference.text),
                payment.amount?.amount ?? 0 > 0
            else { continue }
            (command.payment, command.paid) = (payment.reference, money(0))
        }
        var stated = Set(command.refunds.map(\.id))
        for refund in existing?.refunds ?? [] where refund.payment != nil {
            guard let id = refund.id, record.refundIDs.contains(id.text), stated.insert(id).inserted
            else { continue }
            command.refunds.append(ShopRefund(id: id, amount: money(0)))
        }
    }

    private func add(_ goods: Goods, from parts: [StockLine], to command: inout BookPaidOrder) {
        let measure = goods.item.measure
        let price = money(goods.total.share(measure.one, of: goods.quantity, rounding: .nearest))
        var (units, amount) = (goods.quantity, goods.total)
        for part in parts {
            let total = amount.share(part.quantity, of: units, rounding: .nearest)
            (units, amount) = (units - part.quantity, amount - total)
            command.lines.append(
                OrderLine(
                    sku: part.sku,
                    location: part.location,
                    quantity: part.quantity,
                    price: price
                )
            )
            guard total != measure.total(of: part.quantity, at: price.amount) else { continue }
            command.lineTotals.append(
                LineTotal(sku: part.sku, location: part.location, total: money(total))
            )
        }
    }

    private func money(_ amount: Int64) -> Money {
        Money(amount: amount, currency: order.currency.isEmpty ? channel.currency : order.currency)
    }
}

extension Reservation {
    fileprivate var statedUnits: [StockLine] {
        lines.map { StockLine(sku: $0.sku, location: $0.location, quantity: $0.requested) }
    }
}

extension ShopOrder.Customer {
    /// The customer in a form that the ledger accepts, so that no odd text keeps an order from being booked.
    fileprivate var recipient: Recipient? {
        let (name, contact, address) = (Self.clean(name), Self.clean(contact), Self.clean(address))
        guard !(name + contact + address).isEmpty else { return nil }
        return Recipient(
            name: name.isEmpty ? "-" : name,
            contact: contact.isEmpty ? "-" : contact,
            address: address
        )
    }

    private static func clean(_ text: String) -> String {
        let words = text.unicodeScalars.split {
            $0.properties.isWhitespace || $0.properties.generalCategory == .control
        }
        var bytes = 0
        let scalars = words.joined(separator: [" "]).prefix {
            bytes += UTF8.width($0)
            return bytes <= LedgerLimits.titleBytesMax
        }
        return String(String.UnicodeScalarView(scalars))
    }
}
