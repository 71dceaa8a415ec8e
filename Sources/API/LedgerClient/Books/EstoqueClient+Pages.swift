package import Ledger
import LedgerAPI

extension EstoqueClient {
    /// Requests a page, and converts the `rows` of the response with `read`.
    func list<Query: PagedRequest, Proto, Row: Sendable>(
        _ query: Query,
        _ page: PageRequest,
        _ rows: KeyPath<Query.Response, [Proto]>,
        _ read: (Proto) -> Row?
    ) async throws(EstoqueError) -> ReadResult<Page<Row>> where Query.Response: PagedResponse {
        var query = query
        query.pageSize = UInt32(clamping: page.size ?? 0)
        query.pageToken = page.token ?? ""
        query.minPosition = page.minPosition?.rawValue ?? 0
        let answer = try await ask(query, timeout: page.timeout)
        let token = answer.nextPageToken.isEmpty ? nil : answer.nextPageToken
        let rows = try readable(answer[keyPath: rows].mapAll(read))
        return ReadResult(Page(rows: rows, nextPageToken: token), of: answer)
    }
}

extension PageRequest {
    /// Selects the first of the largest pages, from a database that has reached `position`.
    package static func large(from position: Position? = nil) -> PageRequest {
        PageRequest(size: 1_000, minPosition: position)
    }

    /// Reads a list from this page to its end, and passes each page's rows to `body`.
    package func forEachPage<Row>(
        of list: (PageRequest) async throws -> ReadResult<Page<Row>>,
        body: ([Row], Measures) async throws -> Void
    ) async throws {
        var request = self
        repeat {
            let page = try await list(request)
            try await body(page.value.rows, page.measures)
            request.token = page.value.nextPageToken
        } while request.token != nil
    }

    /// Returns the rows of a list from this page to its end.
    package func allRows<Row>(
        of list: (PageRequest) async throws -> ReadResult<Page<Row>>
    ) async throws -> [Row] {
        var all: [Row] = []
        try await forEachPage(of: list) { rows, _ in all += rows }
        return all
    }
}
