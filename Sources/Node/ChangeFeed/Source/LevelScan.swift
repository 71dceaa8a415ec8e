import Ledger
import LedgerQueries
import NIOCore
import NodeInterface

/// Lists the items that a location has ever stocked, page by page on the reader threads.
///
/// It is needed only for the rare change of a location.
struct LevelScan: Sendable {
    enum Outcome: Sendable {
        case found([SKU])
        case tooMany
        case failed(QueryFailure)
    }

    let location: LocationID
    /// The position that the database must have reached.
    let position: Position
    let limits: FeedLimits
    private var found: [SKU] = []

    init(location: LocationID, position: Position, limits: FeedLimits) {
        self.location = location
        self.position = position
        self.limits = limits
    }

    /// Runs the scan, and calls the completion once, on any thread.
    func run(_ queries: any LedgerQueryService, _ completion: @escaping @Sendable (Outcome) -> Void)
    {
        read(from: nil, queries, completion)
    }

    private func read(
        from token: String?,
        _ queries: any LedgerQueryService,
        _ completion: @escaping @Sendable (Outcome) -> Void
    ) {
        queries.list(
            .levels(location),
            pageSize: HistoryQuery.pageSizeMax,
            pageToken: token,
            minPosition: position,
            deadline: .now() + .seconds(10)
        ) { result in
            switch result {
            case .failure(let failure): completion(.failed(failure))
            case .success(let page):
                var scan = self
                scan.take(page.value.rows)
                guard scan.found.count <= limits.itemsPerLocationMax else {
                    return completion(.tooMany)
                }
                guard let next = page.value.nextPageToken else {
                    return completion(.found(scan.found))
                }
                scan.read(from: next, queries, completion)
            }
        }
    }

    private mutating func take(_ rows: StoreRows) {
        if case .levels(let levels) = rows { found += levels.map(\.sku) }
    }
}
