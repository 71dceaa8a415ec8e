package import Ledger

/// A sale or an order as a till needs it for a return.
package struct FoundBasket: Equatable, Sendable {
    package var origin: ReturnGoods.Origin
    package var orderNumber: Reference?
    package var basket: Basket
    /// The payment on the sale's receipt.
    package var payment: Payment?
    /// The store's own receipt, if the goods left this store.
    package var receipt: TillReceipt?
    /// Whether the ledger supplied `basket`, which otherwise lacks the returns at other places.
    package var isChecked = false

    /// The sale's or the order's id, by which the ledger finds it.
    package var id: Reference { origin.id }

    /// Returns the refund for some units, which is nil if their prices are unknown or have several currencies.
    package func quote(_ lines: [ReturnLine]) -> RefundQuote {
        let excesses = basket.excesses(lines)
        guard excesses.isEmpty else { return .refused(.exceedsSoldQuantity(excesses)) }
        let amounts = basket.refund(for: basket.matching(lines))
        return .refund(amounts.count == 1 ? amounts.first : nil)
    }
}

extension FoundBasket {
    /// Converts a document from the ledger, or returns nil for a transfer.
    init?(_ document: Document) {
        switch document {
        case .sale(let sale):
            self.init(origin: .sale(sale.id), basket: sale.basket)
            payment = sale.receipt?.payment
        case .reservation(let order):
            self.init(origin: .reservation(order.id), basket: order.basket)
            orderNumber = order.orderReference
        case .transfer: return nil
        }
        isChecked = true
    }
}

/// The refund for some units of a basket, or the reason why they can't be returned.
package enum RefundQuote: Equatable, Sendable {
    case refund(Money?)
    case refused(Refusal)
}

/// The result of looking for a sale or an order by its number.
package enum BasketLookup: Equatable, Sendable {
    indirect case found(FoundBasket)
    /// The store has no such receipt; `isChecked` says whether the ledger has confirmed that nobody has.
    case unknown(isChecked: Bool)
    /// The number is that of several orders or receipts, whose ids the violation lists.
    case ambiguous(FieldViolation)

    /// Combines the store's own receipt with the ledger's answer, which is nil if the ledger wasn't asked.
    package init(own: FoundBasket?, ledger answer: ClusterAnswer?) {
        if case .ambiguous(let violation)? = answer {
            self = .ambiguous(violation)
            return
        }
        guard case .found(let document?)? = answer, var found = FoundBasket(document) else {
            self = own.map { .found($0) } ?? .unknown(isChecked: answer == .found(nil))
            return
        }
        if let own {
            // The ledger may still lack the store's latest hand-over or return, which is then in the outbox.
            guard found.origin == own.origin, found.basket.includes(own.basket) else {
                self = .found(own)
                return
            }
            found.receipt = own.receipt
            found.payment = found.payment ?? own.payment
        }
        self = .found(found)
    }
}

extension ReturnGoods.Origin {
    package var id: Reference {
        switch self {
        case .sale(let id): Reference(unchecked: id.text)
        case .reservation(let id): Reference(unchecked: id.text)
        }
    }
}

extension Basket {
    private var linesByItem: [SKU: [Line]] { Dictionary(grouping: lines, by: \.sku) }

    /// Returns the requested lines that exceed the units that can still be returned, wherever those were sold.
    func excesses(_ requested: [ReturnLine]) -> [Shortage] {
        let sold = linesByItem
        return requested.compactMap { line in
            let left = (sold[line.sku] ?? []).reduce(0) { $0 + max(0, $1.units - $1.returned) }
            guard line.quantity > left else { return nil }
            return Shortage(
                sku: line.sku,
                location: line.location ?? line.soldAt,
                requested: line.quantity,
                available: left
            )
        }
    }

    /// Gives each requested line the location that sold it, which a till need not know.
    ///
    /// An item that several locations handed over is split among them, beginning with the line's own `soldAt`. Units
    /// that match nothing stay in the result, so that the ledger refuses them.
    func matching(_ requested: [ReturnLine]) -> [ReturnLine] {
        let sold = linesByItem
        var matched: [ReturnLine] = []
        for line in requested {
            let all = (sold[line.sku] ?? []).filter { $0.units > 0 }
            let candidates =
                all.filter { $0.location == line.soldAt }
                + all.filter { $0.location != line.soldAt }
            if candidates.isEmpty { matched.append(line) }
            var wanted = line.quantity
            for (index, candidate) in candidates.enumerated() {
                let isLast = index == candidates.count - 1
                var part = line
                part.soldAt = candidate.location
                part.quantity = isLast ? wanted : min(wanted, candidate.units - candidate.returned)
                guard part.quantity > 0 else { continue }
                matched.append(part)
                wanted -= part.quantity
            }
        }
        return matched
    }

    /// Whether this basket has at least the sold and the returned units of `other`.
    fileprivate func includes(_ other: Basket) -> Bool {
        let sold = linesByItem
        return other.lines.allSatisfy { line in
            let same = sold[line.sku] ?? []
            return same.reduce(0) { $0 + $1.units } >= line.units
                && same.reduce(0) { $0 + $1.returned } >= line.returned
        }
    }
}
