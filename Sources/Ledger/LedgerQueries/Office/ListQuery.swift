package import Ledger
package import LedgerDatabase

/// A list for staff, which is limited to some locations and read page by page.
///
/// The work for a page is bounded by ``ListLimits``, so a short or empty page is not necessarily the last. A page's
/// token is bound to the query's stored properties.
package protocol ListQuery: Sendable {
    associatedtype Row: Sendable

    /// Whether the query uses the ``CatalogueIndex``, which only some readers keep in memory.
    var needsSearchIndex: Bool { get }

    /// Reads one page; ``DatabaseReader/page(of:_:limits:now:refreshing:)`` calls it within a read transaction.
    func page(in context: ListContext) throws -> ListPage<Row>
}

extension ListQuery {
    package var needsSearchIndex: Bool { false }
}

/// Selects a page of a ``ListQuery``, and the locations that it covers.
package struct PageRequest: Sendable {
    /// The locations that the caller may see, which needn't exist, or nil for all.
    package var scope: [LocationID]?
    /// One location, which must exist, to which the list is narrowed.
    package var location: LocationID?
    package var size: Int
    /// The token from the previous page, or nil for the first page.
    package var token: String?

    package init(
        scope: [LocationID]? = nil,
        location: LocationID? = nil,
        size: Int,
        token: String? = nil
    ) {
        self.scope = scope
        self.location = location
        self.size = size
        self.token = token
    }
}

/// One page of a ``ListQuery``.
package struct ListPage<Row: Sendable>: Sendable {
    package var rows: [Row]
    /// The token for the next page, or nil if this is the last page.
    package var nextPageToken: String?
    /// The ledger's current time.
    package var time: LogTime
}

/// The bounds on the work for one page of a ``ListQuery``.
package struct ListLimits: Sendable {
    /// The maximum number of rows that are skipped without being decoded, which is enough for one large store.
    package var scannedMax = 131_072
    /// The maximum number of records that are decoded, where each line of a document counts as a record.
    package var decodedMax = 16_384

    package init() {}
}

extension DatabaseReader {
    /// Returns a page of a list, and the log position at which it was read.
    ///
    /// `now` maps the last entry's time to the current time. `refreshing` updates an agent's record, read at the given
    /// position, with heartbeats that are not in the log.
    package func page<Query: ListQuery>(
        of query: Query,
        _ request: PageRequest,
        limits: ListLimits = ListLimits(),
        now: (LogTime) -> LogTime = { $0 },
        refreshing: @escaping (StoreAgent, Position) -> StoreAgent = { agent, _ in agent }
    ) throws(LedgerQueryError) -> (page: ListPage<Query.Row>, position: Position) {
        try LedgerQueryError.checkPageSize(request.size, max: ItemSearch.pageSizeMax)
        var hash = QueryFingerprint(kind: 6)
        hash.add(String(describing: query))
        hash.add(request.location?.text ?? "")
        return try runQuery {
            let header = try header().ledger
            let context = try ListContext(
                self,
                header,
                request,
                limits,
                fingerprint: hash.value,
                now: now(header.logTime)
            ) { refreshing($0, header.position) }
            return (try query.page(in: context), header.position)
        }
    }
}
