import Ledger
import LedgerQueries
import NIOCore
import NodeInterface

/// Converts a location's change into records; it affects the availability of every item stocked there.
///
/// The items are listed from the database and converted in chunks, because they may not all fit into the item cache.
extension FeedSource {
    /// Runs one step of converting a location's change; `isLinkOnly` means that only its agent's connection changed.
    func convert(
        edited id: LocationID,
        isLinkOnly: Bool = false,
        at position: Position
    ) -> Conversion {
        guard let location = fetched else {
            fetch(id)
            return .waits
        }
        // A newly created location has no stock yet.
        guard location.version > 1 || isLinkOnly else {
            records.append(FeedRecord(.location(location), at: position))
            fetched = nil
            return .done
        }
        guard let skus = remainingSKUs else {
            scan(for: location, at: position)
            return .waits
        }
        let part = skus.prefix(Self.itemsPerFetch)
        let outdated = part.filter { sku in
            (items[sku]?.asOf ?? Position(0)) < position || !items.isUsable(sku, at: position)
        }
        guard outdated.isEmpty else { return fetch(outdated) }
        for sku in part { append(stockOf: sku, overall: true, at: id, position) }
        guard part.endIndex < skus.endIndex else {
            fetched = nil
            remainingSKUs = nil
            return .done
        }
        remainingSKUs = skus[part.endIndex...]
        items.evictIfFull()
        return .again
    }

    private func fetch(_ id: LocationID) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        node.find(.location(id), consistency: .stale, deadline: .now() + .seconds(5)) {
            [eventLoop] result in
            eventLoop.execute {
                let source = bound.value
                switch result {
                case .failure(let failure): source.retryBatch("\(failure)")
                case .success(let found):
                    source.fetched = found.value
                    if found.value == nil {
                        source.retryBatch("location \(id) was not found")
                    } else {
                        source.continueBatch()
                    }
                }
            }
        }
    }

    private func scan(for location: Location, at position: Position) {
        let scan = LevelScan(location: location.id, position: position, limits: limits)
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        scan.run(queries) { [eventLoop] result in
            eventLoop.execute {
                let source = bound.value
                guard !source.isStopped else { return }
                switch result {
                case .found(let skus): source.reportChanges(of: skus, at: location, position)
                case .tooMany: source.reportWatchedItems(at: location, position)
                case .failed(let failure): source.retryBatch("\(failure)")
                }
            }
        }
    }

    private func reportChanges(of skus: [SKU], at location: Location, _ position: Position) {
        if rows.first?.entry.row.relinkedStore == nil {
            records.append(FeedRecord(.location(location), at: position))
        }
        remainingSKUs = skus.withFirstSKUs(node.measures.renames)[...]
        continueBatch()
    }

    /// Handles a location with too many items: reports only the watched SKUs, and records a gap for the rest.
    private func reportWatchedItems(at location: Location, _ position: Position) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        feed?.collectWatchedSKUs(max: limits.itemsPerLocationMax) { [eventLoop] skus in
            eventLoop.execute {
                let source = bound.value
                guard !source.isStopped else { return }
                guard let skus else {
                    source.restart(to: source.node.status.applied, "a large location changed")
                    return
                }
                // The other items that the feed has cached still show the location as it was.
                source.items.removeAll()
                source.gaps.append(
                    FeedGap(location: location.id, reportedSKUs: skus, position: position)
                )
                source.reportChanges(of: skus.sorted(), at: location, position)
            }
        }
    }
}
