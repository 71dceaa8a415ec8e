import Ledger
import LedgerDatabase
import LedgerQueries
import Testing

extension DatabaseReader {
    /// Reads all pages of a list, and checks that none is too long.
    func all<Query: ListQuery>(
        _ query: Query,
        _ request: PageRequest = PageRequest(size: 100),
        limits: ListLimits = ListLimits()
    ) throws -> [Query.Row] {
        var request = request
        var rows: [Query.Row] = []
        repeat {
            let page = try page(of: query, request, limits: limits).page
            #expect(page.rows.count <= request.size)
            try #require(
                page.nextPageToken == nil || page.nextPageToken != request.token,
                "the list doesn't advance"
            )
            rows += page.rows
            request.token = page.nextPageToken
        } while request.token != nil
        return rows
    }
}

extension ListLimits {
    init(scanned: Int, decoded: Int) {
        self.init()
        (scannedMax, decodedMax) = (scanned, decoded)
    }
}
