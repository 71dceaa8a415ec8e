extension LevelView: NamesOneItem {}
extension Shortage: NamesOneItem {}
extension AllotmentView: NamesOneItem {}
extension Offer: NamesOneItem {}
extension ReservationLine: NamesOneItem {}
extension SaleLine: NamesOneItem {}
extension TransferLine: NamesOneItem {}
extension PurchaseOrderLine: NamesOneItem {}
extension Basket.Line: NamesOneItem {}
extension Basket: NamesItemsInLines {}
extension Transfer: NamesItemsInLines {}
extension PurchaseOrder: NamesItemsInLines {}

extension Sale: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        lines.replaceSKUs(name)
        receipt?.payment.replaceSKUs(name)
    }
}

extension Reservation: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        lines.replaceSKUs(name)
        if booking != nil {
            booking?.lines.replaceSKUs(name)
            booking?.uncovered.replaceSKUs(name)
        }
        guard wait != nil else { return }
        routing?.wait?.lines.replaceSKUs(name)
        routing?.wait?.backing.replaceSKUs(name)
    }
}

extension Document: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        switch self {
        case .reservation(let reservation): self = .reservation(reservation.replacingSKUs(name))
        case .sale(let sale): self = .sale(sale.replacingSKUs(name))
        case .transfer(let transfer): self = .transfer(transfer.replacingSKUs(name))
        }
    }
}

extension Conflict: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { sku.replaceSKUs(name) }
}

extension ListedSupplierItem: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { item.replaceSKUs(name) }
}

extension ListedReorderPoint: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) { point.replaceSKUs(name) }
}

extension Answer: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        outcome.replaceSKUs(name)
        for (sku, measure) in measures.bySKU { measures[name(sku)] = measure }
    }
}

extension Outcome: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        self =
            switch self {
            case .levels(let views): .levels(views.replacingSKUs(name))
            case .reservation(let reservation): .reservation(reservation.replacingSKUs(name))
            case .counted(let applied, let outdated):
                .counted(
                    applied: applied.replacingSKUs(name),
                    outdated: outdated.replacingSKUs(name)
                )
            case .sale(let sale): .sale(sale.replacingSKUs(name))
            case .transfer(let transfer): .transfer(transfer.replacingSKUs(name))
            case .offer(let offer): .offer(offer.replacingSKUs(name))
            case .allotments(let epoch, let views):
                .allotments(epoch: epoch, views.replacingSKUs(name))
            case .purchaseOrder(let order): .purchaseOrder(order.replacingSKUs(name))
            case .batch(let outcomes): .batch(outcomes.replacingSKUs(name))
            case .refused(let refusal): .refused(refusal.replacingSKUs(name))
            case .version, .store, .facts, .erased, .supplier, .done: self
            }
    }
}

extension Refusal: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        self =
            switch self {
            case .insufficientStock(let lines): .insufficientStock(lines.replacingSKUs(name))
            case .exceedsOpenQuantity(let lines): .exceedsOpenQuantity(lines.replacingSKUs(name))
            case .exceedsUnavailable(let lines): .exceedsUnavailable(lines.replacingSKUs(name))
            case .exceedsSoldQuantity(let lines): .exceedsSoldQuantity(lines.replacingSKUs(name))
            case .exceedsRequested(let lines): .exceedsRequested(lines.replacingSKUs(name))
            case .exceedsInTransit(let lines): .exceedsInTransit(lines.replacingSKUs(name))
            case .countOutdated(let views): .countOutdated(views.replacingSKUs(name))
            case .priceChanged(let id, let lines): .priceChanged(id, lines.replacingSKUs(name))
            case .itemArchived(let sku): .itemArchived(name(sku))
            case .itemNotPriced(let sku): .itemNotPriced(name(sku))
            case .measuredItem(let sku): .measuredItem(name(sku))
            case .unitFixed(let sku): .unitFixed(name(sku))
            case .unitKept(let sku, let obstacle, let location):
                .unitKept(name(sku), obstacle, at: location)
            case .quantityOverflow(let sku, let location): .quantityOverflow(name(sku), location)
            case .quantityUnusual(let sku, let location, let bound):
                .quantityUnusual(name(sku), location, bound: bound)
            case .exceedsOrdered(let sku, let allowed, let measure):
                .exceedsOrdered(name(sku), allowed: allowed, measure)
            case .exceedsDelivered(let sku, let allowed, let measure):
                .exceedsDelivered(name(sku), allowed: allowed, measure)
            case .stockRemains(let sku, let location): .stockRemains(sku.map(name), location)
            case .barcodeTaken(let code, let holder): .barcodeTaken(code, by: name(holder))
            case .skuTaken(let sku, let holder): .skuTaken(sku, by: name(holder))
            case .batchRefused(let index, let cause):
                .batchRefused(index: index, cause.replacingSKUs(name))
            default: self
            }
    }
}

extension JournalRow: NamesItems {
    /// The item that the row edits or that a refused edit names.
    package var editedSKU: SKU? {
        kind.effect == .setsItem ? document.map { SKU(unchecked: $0.text) } : nil
    }

    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        if let editedSKU { document = Reference(to: name(editedSKU)) }
        switch cause {
        case .expiry(let hold): cause = .expiry(hold.replacingSKUs(name))
        case .cure(let hold, let mark): cause = .cure(hold.replacingSKUs(name), mark)
        case .fact(var trace, let actor, let outcome):
            trace.payment.replaceSKUs(name)
            cause = .fact(trace, actor: actor, outcome: outcome.replacingSKUs(name))
        case .request, .part: replaceOutcome { $0.replacingSKUs(name) }
        }
    }

    package mutating func replaceOutcome(_ new: (Outcome) -> Outcome) {
        switch cause {
        case .request(let id, let digest, let actor, let outcome):
            cause = .request(id, digest: digest, actor: actor, outcome: new(outcome))
        case .part(let id, let index, let actor, let outcome):
            cause = .part(of: id, index: index, actor: actor, outcome: new(outcome))
        case .fact(let trace, let actor, let outcome):
            cause = .fact(trace, actor: actor, outcome: new(outcome))
        case .expiry, .cure: break
        }
    }
}
