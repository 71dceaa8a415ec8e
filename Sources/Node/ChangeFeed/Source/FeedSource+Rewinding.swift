import Ledger
import LedgerQueries
import NIOCore
import NodeInterface

/// Takes the items that were read from the node back to the position of the row that is being converted.
extension FeedSource {
    /// Moves the items in `read` into the cache, first reading the journal up to the position at which they were read.
    func cacheReadItems() -> Conversion {
        guard let position = rows.first?.entry.row.position,
            let newest = read.lazy.map(\.readAt).max()
        else { return .again }
        if newest > position {
            if later == nil {
                later = LaterChanges(start: position)
                later?.add(rows, through: batchEnd, next: batchNext)
            }
            if let later, later.through < newest {
                readLaterChanges(after: later.next, until: newest)
                return .waits
            }
        }
        for (sku, view, readAt) in read {
            items.set(entry(view, of: sku, readAt: readAt, at: position), for: sku)
        }
        read = []
        return .again
    }

    private func entry(
        _ view: ItemView?,
        of sku: SKU,
        readAt: Position,
        at position: Position
    ) -> FeedItemCache.Entry {
        var entry = FeedItemCache.Entry(view: view, asOf: readAt)
        guard readAt > position, let later else { return entry }
        guard let view else { return FeedItemCache.Entry(view: nil, asOf: position) }
        let earlier = items[sku].flatMap { $0.asOf <= position ? $0.view : nil }
        switch later.rewind(view, readAt: readAt, to: position, earlier: earlier) {
        case .exact(let rewound):
            (entry.view, entry.asOf) = (rewound, position)
            if rewound.item != view.item { entry.laterItem = view.item }
        case .unknown(let until): entry.unknownUntil = until
        }
        return entry
    }

    private func readLaterChanges(after sequence: UInt64, until position: Position) {
        guard position.rawValue <= ring.progress.position.rawValue + limits.lagMax else {
            return restart(to: position, "the feed fell too far behind")
        }
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        queries.changes(
            after: .sequence(sequence),
            of: nil,
            limit: limits.rowsPerRead,
            timeout: .zero
        ) { [eventLoop] result in
            eventLoop.execute { bound.value.takeLater(result) }
        }
    }

    private func takeLater(_ result: Result<ChangeBatch, QueryFailure>) {
        guard !isStopped else { return }
        switch result {
        case .failure(.notKept):
            restart(to: node.status.applied, "the journal rows are no longer in the database")
        case .failure(let failure): retryBatch("\(failure)")
        case .success(let batch):
            let hasAdvanced = batch.position != later?.through
            let changes = batch.withFirstSKUs(node.measures.renames).changes
            later?.add(changes, through: batch.position, next: batch.next)
            guard !hasAdvanced else { return continueBatch() }
            let bound = NIOLoopBound(self, eventLoop: eventLoop)
            eventLoop.scheduleTask(in: limits.pace) { bound.value.continueBatch() }
        }
    }
}
