import HTTPCommon
import Ledger
import NIOCore
import NodeInterface
import Synchronization

/// The current state of everything in a watcher's filter, as events at one position.
struct FeedSnapshot: Sendable {
    typealias Completion = @Sendable (Result<FeedSnapshot, ReadFailure>) -> Void

    var events: [FeedEvent] = []
    var position: Position
    var freshness: Freshness

    /// Reads a snapshot, and calls the completion once, on any thread; `eventLoop` must not be the node's loop.
    static func take(
        _ filter: FeedFilter,
        of node: any LedgerNode,
        on eventLoop: any EventLoop,
        deadline: NIODeadline,
        _ completion: @escaping Completion
    ) {
        // The stamp is taken after this moment, so ageing it from here can't understate the staleness.
        let requested = NIODeadline.now()
        let withItems = { @Sendable (found: Stamped<[ItemView?]>) in
            let snapshot = FeedSnapshot(found, filter, requested: requested)
            LocationLoader(snapshot, node, deadline, completion).add(filter.locations[...])
        }
        if let found = node.itemsInView(filter.skus) { return withItems(found) }
        node.items(filter.skus, consistency: .stale, deadline: deadline) { result in
            switch result {
            case .failure(let failure): completion(.failure(failure))
            case .success(let found): eventLoop.execute { withItems(found) }
            }
        }
    }

    private init(_ found: Stamped<[ItemView?]>, _ filter: FeedFilter, requested: NIODeadline) {
        position = found.stamp.position
        freshness = Freshness(stamp: found.stamp, since: requested)
        let watermark = found.stamp.watermark
        for (sku, view) in zip(filter.skus, found.value) {
            if filter.locations.isEmpty {
                let stock = StockChange(sku, view, overall: true, at: nil, watermark: watermark)
                add(.stock(stock), .overall)
            }
            for id in filter.locations {
                let stock = StockChange(sku, view, overall: false, at: id, watermark: watermark)
                add(.stock(stock), .atLocation)
            }
        }
    }

    fileprivate mutating func add(_ content: FeedRecord.Content, _ scope: FeedRecord.Scope) {
        events.append(FeedEvent(record: FeedRecord(content, at: position), scope: scope))
    }
}

/// Adds locations to a snapshot, one after the other.
///
/// The locations may be slightly newer than the items, which is harmless because later changes are sent again.
/// The stack does not grow with their number, because the node queues a lookup that is made from a completion.
private final class LocationLoader: Sendable {
    private let snapshot: Mutex<FeedSnapshot>
    private let node: any LedgerNode
    private let deadline: NIODeadline
    private let completion: FeedSnapshot.Completion

    init(
        _ snapshot: FeedSnapshot,
        _ node: any LedgerNode,
        _ deadline: NIODeadline,
        _ completion: @escaping FeedSnapshot.Completion
    ) {
        self.snapshot = Mutex(snapshot)
        self.node = node
        self.deadline = deadline
        self.completion = completion
    }

    func add(_ locations: ArraySlice<LocationID>) {
        guard let locationID = locations.first else {
            return completion(.success(snapshot.withLock { $0 }))
        }
        node.find(.location(locationID), consistency: .stale, deadline: deadline) { [self] result in
            switch result {
            case .failure(let failure): completion(.failure(failure))
            case .success(let found):
                if let location = found.value {
                    snapshot.withLock { $0.add(.location(location), .overall) }
                }
                add(locations.dropFirst())
            }
        }
    }
}
