import Ledger
import LedgerQueries
import NIOCore
import NetSupport
import NodeInterface

/// How rows of the journal become records.
extension FeedSource {
    /// What came of an attempt to convert a row.
    enum Conversion {
        case done
        /// Something that it needs has been fetched, or a part of it is done.
        case again
        /// Something is being fetched, after which `continueBatch` goes on.
        case waits
    }

    /// Converts the remaining rows of the batch in the run queue, until they are done or one has to wait for a fetch.
    func continueBatch() { group.add { [self] in convertNextRow() } }

    func fetch(_ skus: [SKU]) -> Conversion {
        wanted = skus
        return fetchWanted()
    }

    /// The unknown items of the next row, and of some behind it, so that few questions fetch them.
    private func unknownAhead() -> [SKU] {
        var unknown = Set<SKU>()
        for change in rows {
            unknown.formUnion(change.entry.skus.lazy.filter { !self.items.contains($0) })
            if unknown.count >= Self.itemsPerFetch { break }
        }
        return Array(unknown)
    }

    /// Runs one step of ``continueBatch()``, and returns true if no further step can run now.
    private func convertNextRow() -> Bool {
        guard !isStopped, case .again = fetchWanted() else { return true }
        guard let change = rows.first else {
            finishBatch()
            return true
        }
        switch convert(change.entry) {
        case .done: finishRow(change.entry)
        case .again: break
        case .waits: return true
        }
        return false
    }

    /// An item's row has a record for each of its locations, so a batch may have more than the ring keeps: it is told in parts.
    private func finishRow(_ entry: HistoryEntry) {
        rows.removeFirst()
        items.evictIfFull()
        guard records.count >= Self.recordsPerPart, let next = rows.first?.entry else { return }
        if next.row.position > entry.row.position { publish(through: entry.row.position) }
    }

    private static let recordsPerPart = 256

    private func convert(_ entry: HistoryEntry) -> Conversion {
        let position = entry.row.position
        // Before refusals are skipped, because the one that freezes a store also disconnects it.
        if let id = entry.row.relinkedStore {
            return convert(edited: id, isLinkOnly: true, at: position)
        }
        guard !entry.isRefusal else { return .done }
        guard entry.skus.allSatisfy(items.contains) else { return fetch(unknownAhead()) }
        if let sku = entry.editedItem { return convert(edited: sku, at: position) }
        if let id = entry.editedLocation { return convert(edited: id, at: position) }
        if let offer = entry.row.offer { return convert(offer, at: position) }
        // First all, then the records: such an entry is converted whole or not at all.
        for named in entry.movements {
            let movesHold = entry.row.reservation != nil
            guard
                items.apply(
                    named.movement,
                    movesHold: movesHold,
                    of: named.sku,
                    at: named.location,
                    position
                )
            else {
                // Its first stock at this location, or a change that the row doesn't explain: the item is read anew.
                return fetch([named.sku])
            }
        }
        for named in entry.movements {
            append(stockOf: named.sku, overall: true, at: named.location, position)
        }
        return .done
    }

    func append(
        stockOf sku: SKU,
        overall: Bool,
        at location: LocationID?,
        _ position: Position
    ) {
        let stock = StockChange(
            sku,
            items[sku]?.view,
            overall: overall,
            at: location,
            watermark: watermark(at: position)
        )
        records.append(FeedRecord(.stock(stock), at: position))
    }

    private func convert(edited sku: SKU, at position: Position) -> Conversion {
        let cached = items[sku]
        guard let cached, cached.asOf >= position else {
            priceBefore = cached.map { (sku, $0.view?.item.money) }
            return fetch([sku])
        }
        let before = priceBefore
        priceBefore = nil
        guard let view = cached.view else { return .done }
        let item = view.item
        records.append(FeedRecord(.item(item), at: position))
        // What it was is known, and it is still that: no change. Else it is told, which does no harm.
        if before?.sku != sku || before?.price != item.money {
            records.append(FeedRecord(.price(sku, item.money, version: item.version), at: position))
        }
        append(stockOf: sku, overall: true, at: view.levels.first?.place.location, position)
        for level in view.levels.dropFirst() {
            append(stockOf: sku, overall: false, at: level.place.location, position)
        }
        return .done
    }

    private func convert(_ offer: Offer, at position: Position) -> Conversion {
        guard let cached = items[offer.sku], cached.asOf >= position else {
            return fetch([offer.sku])
        }
        records.append(FeedRecord(.offer(offer), at: position))
        append(stockOf: offer.sku, overall: true, at: offer.location, position)
        return .done
    }

    // MARK: - Items

    static let itemsPerFetch = 64

    /// Reads what is wanted at a state that has every row that was published.
    private func fetchWanted() -> Conversion {
        let part = missing()
        guard !part.isEmpty else { return .again }
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        node.items(part, consistency: .stale, deadline: .now() + .seconds(5)) {
            [eventLoop] result in
            eventLoop.execute {
                switch result {
                case .failure(let failure):
                    bound.value.wanted += part
                    bound.value.retryBatch("\(failure)")
                case .success(let found): bound.value.take(found, part)
                }
            }
        }
        return .waits
    }

    /// Takes what the readers' view has; of the others, some that the node's loop has to fetch.
    private func missing() -> [SKU] {
        var missing: [SKU] = []
        while let sku = wanted.popLast() {
            if let found = node.itemsInView([sku]) {
                cache(found, [sku])
            } else {
                missing.append(sku)
                if missing.count == Self.itemsPerFetch { break }
            }
        }
        return missing
    }

    private func take(_ found: Stamped<[ItemView?]>, _ skus: [SKU]) {
        cache(found, skus)
        continueBatch()
    }

    private func cache(_ found: Stamped<[ItemView?]>, _ skus: [SKU]) {
        for (sku, view) in zip(skus, found.value) {
            items.set(FeedItemCache.Entry(view: view, asOf: found.stamp.position), for: sku)
        }
    }
}

extension HistoryEntry {
    /// Nothing came of it.
    fileprivate var isRefusal: Bool { row.outcome?.isRefusal == true }

    /// The items that its records show.
    fileprivate var skus: [SKU] {
        guard !isRefusal else { return [] }
        return (editedItem ?? row.offer?.sku).map { [$0] } ?? movements.map(\.sku)
    }

    /// The item that the row has created or replaced.
    fileprivate var editedItem: SKU? {
        row.kind == .upsertItem ? row.document.map { SKU(unchecked: $0.text) } : nil
    }

    /// The location that the row has created or replaced.
    fileprivate var editedLocation: LocationID? {
        row.kind == .upsertLocation ? row.document.map { LocationID(unchecked: $0.text) } : nil
    }
}
