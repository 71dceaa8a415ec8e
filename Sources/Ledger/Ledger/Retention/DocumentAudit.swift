/// Tracks reservations, sales, transfers and offers through the journal, and checks them against the movements.
struct DocumentAudit {
    struct OfferName: Hashable {
        let sku: SKU
        let location: LocationID
    }

    private(set) var sales: [SaleID: Sale] = [:]
    private(set) var transfers: [TransferID: Transfer] = [:]
    private(set) var offers: [OfferName: Offer] = [:]
    private(set) var purchaseOrders: [PurchaseOrderID: PurchaseOrder] = [:]
    private var reservations: [ReservationID: Reservation] = [:]
    private var replaced: Set<ReservationID> = []

    /// Records a journal row that is not a refusal, and returns its violations.
    mutating func follow(_ row: JournalRow) -> [LedgerViolation] {
        var found: [LedgerViolation] = []
        if let reservation = row.reservation {
            let before = reservations.updateValue(reservation, forKey: reservation.id)
            replaced.remove(reservation.id)
            if let before, row.kind != .reviseOrder, !reservation.keepsPrices(of: before) {
                found.append(LedgerViolation(invariant: 15, detail: "an agreed price has changed"))
            }
            let handedOver = reservation.sum(\.fulfilled) - (before?.sum(\.fulfilled) ?? 0)
            let returned = reservation.sum(\.returned) - (before?.sum(\.returned) ?? 0)
            if row.sum(\.onHand) != returned - handedOver {
                found.append(
                    LedgerViolation(
                        invariant: 6,
                        detail: "the stock movements don't match the reservation's lines"
                    )
                )
            }
        }
        if row.kind == .reserve, let document = row.document {
            replaced.insert(ReservationID(unchecked: document.text))
        }
        found += followSale(row)
        found += followTransfer(row)
        found += followPurchaseOrder(row)
        if let offer = row.offer {
            let name = OfferName(sku: offer.sku, location: offer.location)
            let before = offers.updateValue(offer, forKey: name)
            if offer.version != (before?.version ?? 0) + 1 {
                found.append(LedgerViolation(invariant: 10, detail: "the offer skipped a version"))
            }
        }
        return found
    }

    /// Whether the reservation matches its last state in the journal.
    func explains(_ reservation: Reservation) -> Bool {
        guard let known = reservations[reservation.id] else { return false }
        return known.redacted == reservation.redacted
            || replaced.contains(reservation.id) && known.releasedWhole() == reservation
    }

    private mutating func followSale(_ row: JournalRow) -> [LedgerViolation] {
        if row.kind == .sell {
            guard let sale = row.madeSale else {
                return [
                    LedgerViolation(invariant: 10, detail: "the sale can't be rebuilt from the row")
                ]
            }
            guard sales.updateValue(sale, forKey: sale.id) != nil else { return [] }
            return [LedgerViolation(invariant: 10, detail: "\(sale.id) was sold twice")]
        }
        guard let sale = row.changedSale else { return [] }
        let before = sales.updateValue(sale, forKey: sale.id)
        let returned = sale.returned - (before?.returned ?? 0)
        guard let before, row.sum(\.onHand) == returned, before.version + 1 == sale.version
        else {
            return [
                LedgerViolation(
                    invariant: 7,
                    detail: "the movements don't match the goods returned to sale \(sale.id)"
                )
            ]
        }
        return []
    }

    private mutating func followPurchaseOrder(_ row: JournalRow) -> [LedgerViolation] {
        guard let order = row.purchaseOrder else { return [] }
        let before = purchaseOrders.updateValue(order, forKey: order.id)
        func delta(_ part: (PurchaseOrder, PurchaseOrderLine) -> Quantity) -> Quantity {
            func sum(_ order: PurchaseOrder) -> Quantity {
                order.lines.reduce(0) { $0 + part(order, $1) }
            }
            return sum(order) - (before.map(sum) ?? 0)
        }
        // An invoice's new order may take over goods that are on hand, and any returned goods may be damaged.
        let adopted = row.kind == .bookInvoice && before == nil ? delta { $1.kept } : 0
        let isReturn = delta { $1.returned } > 0
        let isBooked =
            row.sum(\.incoming) == delta { $0.incoming($1) }
            && row.sum(\.onHand) == delta { $1.kept } - adopted
            && (isReturn || row.sum(\.unavailable) == delta { $1.rejected })
            && order.version == (before?.version ?? 0) + 1
        return isBooked
            ? [] : [LedgerViolation(invariant: 16, detail: "the movements don't match \(order.id)")]
    }

    private mutating func followTransfer(_ row: JournalRow) -> [LedgerViolation] {
        guard let transfer = row.transfer else { return [] }
        let before = transfers.updateValue(transfer, forKey: transfer.id)
        func delta(_ part: KeyPath<TransferLine, Quantity>) -> Quantity {
            transfer.sum(part) - (before?.sum(part) ?? 0)
        }
        let arrived = delta(\.received) + delta(\.rejected)
        let isBooked =
            row.sum(\.incoming) == delta(\.inTransit)
            && row.sum(\.unavailable) == delta(\.rejected)
            && row.sum(\.onHand) == (row.kind == .receiveTransfer ? arrived : -delta(\.shipped))
            && (row.kind == .createTransfer) == (before == nil)
        var found: [LedgerViolation] = []
        if !isBooked {
            found.append(
                LedgerViolation(
                    invariant: 5,
                    detail: "the movements don't match transfer \(transfer.id)"
                )
            )
        }
        if delta(\.lost) > 0, row.reason != .lostInTransit {
            found.append(
                LedgerViolation(
                    invariant: 10,
                    detail: "goods were lost in transit, but the row lacks that reason"
                )
            )
        }
        if transfer.version != (before?.version ?? 0) + 1 {
            found.append(LedgerViolation(invariant: 10, detail: "the transfer skipped a version"))
        }
        return found
    }
}

extension JournalRow {
    /// Returns the total change of one bucket over all of the row's movements.
    fileprivate func sum(_ bucket: KeyPath<Movement, Quantity>) -> Quantity {
        movements.reduce(0) { $0 + $1[keyPath: bucket] }
    }
}

extension Reservation {
    /// Whether each line has the price and the decimal places that it had, or that a line of its item had elsewhere.
    fileprivate func keepsPrices(of before: Reservation) -> Bool {
        guard let agreed = before.terms else { return true }
        guard let terms, terms.decimals.isEmpty == agreed.decimals.isEmpty else { return false }
        guard
            !agreed.hasAmounts
                || (terms.shipping, terms.discount) == (agreed.shipping, agreed.discount)
        else { return false }
        func isKept(_ index: Int, from old: Int) -> Bool {
            (agreed.prices[old] ?? terms.prices[index]) == terms.prices[index]
                && (agreed.lineTotals.isEmpty
                    || agreed.rate(ofLine: old) == terms.rate(ofLine: index))
                && (agreed.decimals.isEmpty || agreed.decimals[old] == terms.decimals[index])
        }
        if lineNames == before.lineNames {
            return lines.indices.allSatisfy { isKept($0, from: $0) }
        }
        return lines.indices.allSatisfy { index in
            before.lines.indices.contains {
                before.lines[$0].sku == lines[index].sku && isKept(index, from: $0)
            }
        }
    }

    fileprivate func sum(_ part: KeyPath<ReservationLine, Quantity>) -> Quantity {
        lines.reduce(0) { $0 + $1[keyPath: part] }
    }
}

extension Transfer {
    fileprivate func sum(_ part: KeyPath<TransferLine, Quantity>) -> Quantity {
        lines.reduce(0) { $0 + $1[keyPath: part] }
    }
}

extension Sale {
    fileprivate var returned: Quantity { lines.reduce(0) { $0 + $1.returned } }
}
