package import Ledger

/// The sales and hand-overs of this store with the returns that it accepted, which is all that an offline agent knows.
extension AgentCore {
    /// Finds a basket at this store by its receipt number, sale id, order number or reservation id.
    package mutating func basket(numbered name: Reference) throws(Rows.Failure) -> FoundBasket? {
        var receipt = try self.receipt(named: SaleID(unchecked: name.text))
        if receipt == nil, try ambiguity(of: name) == nil {
            let handed = try handOvers(of: name.text)
            receipt = handed.last { $0.origin?.id == name } ?? handed.last
        }
        guard let receipt, let origin = receipt.origin, var found = try ownBasket(origin) else {
            return nil
        }
        (found.receipt, found.payment) = (receipt, receipt.payment)
        return found
    }

    /// Returns why `name` can't be used if it is the number of several orders that this store has handed over.
    package mutating func ambiguity(of name: Reference) throws(Rows.Failure) -> FieldViolation? {
        let ids = Set(try handOvers(of: name.text).compactMap(\.origin?.id))
        guard ids.count > 1, !ids.contains(name),
            try receipt(named: SaleID(unchecked: name.text)) == nil
        else { return nil }
        let listed = ids.map(\.text).sorted().joined(separator: ", ")
        return FieldViolation(
            field: "number",
            description: "is the number of \(ids.count) orders; use one of these ids: \(listed)"
        )
    }

    mutating func ownBasket(_ origin: ReturnGoods.Origin) throws(Rows.Failure) -> FoundBasket? {
        let receipts: [TillReceipt] =
            switch origin {
            case .sale(let id): try staged.fact(selling: id)?.till?.receipt.map { [$0] } ?? []
            case .reservation(let id): try handOvers(of: id.text).filter { $0.origin == origin }
            }
        guard let last = receipts.last else { return nil }
        let sold = receipts.flatMap(\.lines)
        let prices = Dictionary(sold.map { ($0.sku, $0.price) }) { $0 ?? $1 }
        let totals = Dictionary(sold.map { ($0.sku, $0.total) }) { first, second in
            first.flatMap { first in second.map(first.clampedSum) }
        }
        var lines: [Basket.Line] = []
        for (sku, units) in MergedItems(sold.map { ($0.sku, $0.quantity) }).lines {
            var line = Basket.Line(
                sku: sku,
                location: head.location,
                units: units,
                returned: try number(.returned(origin, sku)),
                price: prices[sku] ?? nil
            )
            line.total = totals[sku] ?? nil
            line.discount = Int64(clamping: last.payment?.discount(on: sku) ?? 0)
            lines.append(line)
        }
        var found = FoundBasket(
            origin: origin,
            basket: Basket(lines: lines, paid: nil, refunds: [])
        )
        if case .handOver(_, let number)? = last.detail { found.orderNumber = number }
        let payments = receipts.compactMap(\.payment)
        // The payment for an order that was partly paid elsewhere is not the limit of its refunds.
        let charged = payments.reduce(0) { $0 + Int128($1.amount.amount) + $1.discount }
        let worth = lines.reduce(Int128(0)) { sum, line in
            sum + (line.price.map { line.value(of: line.units, at: $0) } ?? 0)
        }
        if var sum = payments.first, payments.count == receipts.count, charged >= worth,
            payments.allSatisfy({ $0.currency == sum.currency })
        {
            let paid = payments.reduce(Int64(0)) { $0.clampedSum($1.amount.amount) }
            found.basket.paid = [Money(amount: paid, currency: sum.currency)]
            // Only the sum of the refunds is stored.
            sum.tenders = [Payment.Part(label: Payment.cash, amount: try number(.refunded(origin)))]
            sum.change = 0
            found.basket.refunds = [Refund(id: nil, payment: sum, version: 0)]
        }
        return found
    }

    /// Checks a return against the store's own receipt, and replaces a receipt's or an order's number by the id.
    mutating func plan(_ command: ReturnGoods, refund: Payment?) throws(Rows.Failure) -> Planned {
        // A till that is offline couldn't tell whether the order still exists, and would allot its units again.
        guard !command.voids else {
            return .refuse(.malformed("voids", "is not for tills: send the command to a node"))
        }
        guard Set(command.lines.map(\.sku)).count == command.lines.count else {
            return .refuse(.malformed("lines", "must not contain the same item twice"))
        }
        if case .sale = command.origin, let violation = try ambiguity(of: command.origin.id) {
            return .refuse(.malformed(violation))
        }
        var goods = command
        for index in goods.lines.indices { goods.lines[index].location = head.location }
        let own =
            switch command.origin {
            case .sale: try basket(numbered: command.origin.id)
            case .reservation: try ownBasket(command.origin)
            }
        if var own {
            goods.origin = own.origin
            returns.include(in: &own)
            if let refusal = own.refusal(of: goods.lines, refund: refund ?? goods.refund) {
                return .refuse(refusal)
            }
        }
        return .accept(FactPlan(command: .returnGoods(goods), lines: [], returned: goods))
    }

    /// Adds an accepted return to the store's own receipt, if it has one.
    mutating func noteReturn(_ goods: ReturnGoods, refund: Payment?) throws(Rows.Failure) {
        guard let own = try ownBasket(goods.origin)?.basket else { return }
        let sold = Set(own.lines.map(\.sku))
        var changes = goods.lines.filter { sold.contains($0.sku) }.map {
            (AgentKey.returned(goods.origin, $0.sku), $0.quantity)
        }
        if let refund, own.paid?.first?.currency == refund.currency {
            changes.append((.refunded(goods.origin), refund.amount.amount))
        }
        for (key, change) in changes {
            staged.set(.number(try number(key).clampedSum(change)), key)
        }
    }

    // MARK: Hand-overs

    /// Returns the receipts of an order's hand-overs at this store, by the order's id or number.
    private mutating func handOvers(of name: String) throws(Rows.Failure) -> [TillReceipt] {
        guard case .name(let list)? = try staged.record(AgentKey(.handOvers, name)) else {
            return []
        }
        var receipts: [TillReceipt] = []
        for sequence in list.split(separator: " ").compactMap({ Int64($0) }) {
            if let receipt = try receipt(at: sequence) { receipts.append(receipt) }
        }
        return receipts
    }

    /// Makes the receipt of a hand-over findable by its order's id and number.
    mutating func noteHandOver(_ receipt: TillReceipt) throws(Rows.Failure) {
        for key in receipt.handOverKeys {
            var list = "\(receipt.sequence)"
            if case .name(let earlier)? = try staged.record(key) { list = "\(earlier) \(list)" }
            staged.set(.name(list), key)
        }
    }

    /// Deletes the rows that belong to a receipt whose fact is being deleted.
    mutating func forgetPurchase(_ receipt: TillReceipt) {
        guard let origin = receipt.origin else { return }
        for line in receipt.lines { staged.set(nil, .returned(origin, line.sku)) }
        for key in receipt.handOverKeys + [.refunded(origin)] { staged.set(nil, key) }
    }
}

extension FoundBasket {
    /// Returns the refusal of a return that exceeds what the store knows of this basket.
    fileprivate func refusal(of lines: [ReturnLine], refund: Payment?) -> Refusal? {
        // Other locations may have handed over more of an order, so only a second return of it is refused here.
        if case .reservation = origin, basket.lines.allSatisfy({ $0.returned == 0 }) {
            return nil
        }
        let excesses = basket.excesses(lines)
        guard excesses.isEmpty else { return .exceedsSoldQuantity(excesses) }
        guard let refund, let left = basket.refundable(in: refund.currency) else { return nil }
        let tendered = refund.tenders.reduce(0) { $0 + Int128($1.amount) } - Int128(refund.change)
        return tendered > left.amount ? .exceedsPayment(remaining: left) : nil
    }
}

extension TillReceipt {
    fileprivate var handOverKeys: [AgentKey] {
        guard case .handOver(let id, let number)? = detail else { return [] }
        let names = [id.text] + (number.map { $0.text == id.text ? [] : [$0.text] } ?? [])
        return names.map { AgentKey(.handOvers, $0) }
    }
}

extension AgentKey {
    /// Returns the key under which the returned units of one item of a sale or an order are counted.
    static func returned(_ origin: ReturnGoods.Origin, _ sku: SKU) -> AgentKey {
        AgentKey(.returned, refunded(origin).name + sku.text)
    }

    /// Returns the key of the sum of the refunds, where a leading space sets orders apart from sales.
    fileprivate static func refunded(_ origin: ReturnGoods.Origin) -> AgentKey {
        switch origin {
        case .sale(let id): AgentKey(.returned, "\(id.text) ")
        case .reservation(let id): AgentKey(.returned, " \(id.text) ")
        }
    }
}
