import HTTPCommon
import Ledger
import LedgerAPI
import LedgerQueries

extension HistoryEntry {
    /// Returns false if the entry is only about items that the caller doesn't see.
    ///
    /// A refusal that names such an item is left out whole, because its message has the item's quantities.
    func isShown(in measures: MeasureView) -> Bool {
        guard measures.hidesItems else { return true }
        if case .refused(let refusal)? = row.outcome {
            return refusal.skus.allSatisfy(measures.shows)
        }
        let skus = subjects
        return skus.isEmpty || skus.contains(where: measures.shows)
    }

    /// The items that an accepted row has moved, or else those of the record that it has changed.
    private var subjects: [SKU] {
        if !movements.isEmpty { return movements.map(\.sku) }
        if let offer = row.offer { return [offer.sku] }
        if let reservation = row.reservation { return reservation.lines.map(\.sku) }
        if let transfer = row.transfer { return transfer.lines.map(\.sku) }
        if let sale = row.changedSale { return sale.lines.map(\.sku) }
        if case .levels(let levels)? = row.outcome { return levels.map(\.sku) }
        guard row.kind == .upsertItem, let document = row.document else { return [] }
        return [SKU(unchecked: document.text)]
    }
}

extension FactTrace {
    /// Returns the trace with the prices of only those lines that the caller sees; a line has one movement.
    func shown(in measures: MeasureView, for movements: [NamedMovement]) -> FactTrace {
        guard !measures.isOptedIn else { return self }
        var trace = self
        trace.totals = []
        guard !movements.allSatisfy({ measures.shows($0.sku) }) else { return trace }
        let lines = prices.count == movements.count ? Array(zip(prices, movements)) : []
        trace.prices = lines.filter { measures.shows($1.sku) }.map(\.0)
        return trace
    }
}

extension Refusal {
    /// The items that the refusal names.
    fileprivate var skus: [SKU] {
        switch self {
        case .insufficientStock(let lines), .exceedsOpenQuantity(let lines),
            .exceedsUnavailable(let lines), .exceedsSoldQuantity(let lines),
            .exceedsRequested(let lines), .exceedsInTransit(let lines):
            lines.map(\.sku)
        case .countOutdated(let levels): levels.map(\.sku)
        case .priceChanged(_, let prices): prices.map(\.sku)
        case .batchRefused(index: _, let refusal): refusal.skus
        default: Problem(self).metadata[MetadataName.sku].map { [SKU(unchecked: $0)] } ?? []
        }
    }
}
