import Ledger
import LedgerQueries
import NIOCore
import NetSupport
import NodeInterface

/// Converts journal rows into feed records.
extension FeedSource {
    /// The result of one attempt to convert a row.
    enum Conversion {
        case done
        /// The attempt made progress, and the same row must be converted again.
        case again
        /// A fetch is in flight, and its completion calls `continueBatch`.
        case waits
    }

    /// Converts the remaining rows of the batch in the run queue, until they are done or one has to wait for a fetch.
    func continueBatch() { group.add { [self] in convertNextRow() } }

    func fetch(_ skus: [SKU]) -> Conversion {
        wanted = skus
        return fetchWanted()
    }

    /// Returns the uncached items of the next rows, so that one query can fetch many of them.
    private func unknownAhead(at position: Position) -> [SKU] {
        var unknown = Set<SKU>()
        for change in rows {
            unknown.formUnion(
                change.entry.skus.lazy.filter { !self.items.isUsable($0, at: position) }
            )
            if unknown.count >= Self.itemsPerFetch { break }
        }
        return Array(unknown)
    }

    /// Runs one step of ``continueBatch()``, and returns true if no further step can run now.
    private func convertNextRow() -> Bool {
        guard !isStopped, case .again = fetchWanted(), case .again = cacheReadItems() else {
            return true
        }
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

    /// Moves on to the next row, first publishing the records so far if there are many and a position is complete.
    ///
    /// An item's edit yields a record for each of its locations, so a whole batch could overflow the ring.
    private func finishRow(_ entry: HistoryEntry) {
        rows.removeFirst()
        items.evictIfFull()
        guard records.count >= Self.recordsPerPart, let next = rows.first?.entry else { return }
        if next.row.position > entry.row.position { publish(through: entry.row.position) }
    }

    private static let recordsPerPart = 256

    private func convert(_ entry: HistoryEntry) -> Conversion {
        let position = entry.row.position
        // This comes before refusals are skipped, because a refusal that freezes a store also disconnects it.
        if let id = entry.row.relinkedStore {
            return convert(edited: id, isLinkOnly: true, at: position)
        }
        guard !entry.isRefusal else { return .done }
        guard entry.skus.allSatisfy({ items.isUsable($0, at: position) }) else {
            return fetch(unknownAhead(at: position))
        }
        if let sku = entry.editedItem {
            // A change of unit also moves stock, so the item is read again instead of being edited in the cache.
            if entry.row.kind == .changeUnit, items[sku]?.asOf ?? position < position {
                return fetch([sku])
            }
            return convert(edited: sku, at: position)
        }
        if let id = entry.editedLocation { return convert(edited: id, at: position) }
        if let offer = entry.row.offer { return convert(offer, at: position) }
        // Applies all movements before adding any record, so that an interrupted row can be converted again.
        let movesHold = entry.row.reservation != nil
        let outdated = entry.movements.filter {
            !items.apply($0.movement, movesHold: movesHold, of: $0.sku, at: $0.location, position)
        }
        // These items are new at the location, or the row doesn't fully describe their change. They are read together,
        // because each read starts the row again.
        guard outdated.isEmpty else { return fetch(outdated.map(\.sku)) }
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
        let cached = items[sku]
        var stock = StockChange(
            sku,
            cached?.view,
            overall: overall,
            at: location,
            watermark: watermark(at: position)
        )
        stock.isLater = (cached?.asOf ?? position) > position
        records.append(FeedRecord(.stock(stock), at: position))
    }

    private func convert(edited sku: SKU, at position: Position) -> Conversion {
        guard items.applyEdit(of: sku, position), let cached = items[sku] else {
            priceBefore = items[sku].map { (sku, $0.view?.item.money) }
            return fetch([sku])
        }
        let before = priceBefore
        priceBefore = nil
        guard let view = cached.view else { return .done }
        let item = cached.laterItem ?? view.item
        records.append(FeedRecord(.item(item), at: position))
        // Skips the price event only if the old price is known and unchanged; a redundant event is harmless.
        if before?.sku != sku || before?.price != item.money {
            let price = FeedRecord.Content.price(
                sku,
                item.money,
                item.measure,
                version: item.version
            )
            records.append(FeedRecord(price, at: position))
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
        let measure = cached.view?.item.measure ?? .piece
        records.append(FeedRecord(.offer(offer, measure), at: position))
        append(stockOf: offer.sku, overall: true, at: offer.location, position)
        return .done
    }

    // MARK: - Items

    static let itemsPerFetch = 64

    /// Reads the `wanted` items into `read`, from a state that includes every published row.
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

    /// Takes the wanted items that are in the readers' view, and returns a chunk of those that the node must fetch.
    private func missing() -> [SKU] {
        var missing: [SKU] = []
        while let sku = wanted.popLast() {
            if let found = node.itemsInView([sku]) {
                note(found, [sku])
            } else {
                missing.append(sku)
                if missing.count == Self.itemsPerFetch { break }
            }
        }
        return missing
    }

    private func take(_ found: Stamped<[ItemView?]>, _ skus: [SKU]) {
        note(found, skus)
        continueBatch()
    }

    private func note(_ found: Stamped<[ItemView?]>, _ skus: [SKU]) {
        for (sku, view) in zip(skus, found.value) {
            read.append((sku, view, found.stamp.position))
        }
    }
}

extension HistoryEntry {
    /// Whether the row records a refusal, which changed no stock.
    var isRefusal: Bool { row.outcome?.isRefusal == true }

    /// The items whose state is needed to convert this row.
    fileprivate var skus: [SKU] {
        guard !isRefusal else { return [] }
        return (editedItem ?? row.offer?.sku).map { [$0] } ?? movements.map(\.sku)
    }

    /// The item that the row created or edited, if any.
    var editedItem: SKU? { row.editedSKU }

    /// The location that the row created or edited, if any.
    var editedLocation: LocationID? {
        row.kind == .upsertLocation ? row.document.map { LocationID(unchecked: $0.text) } : nil
    }
}
