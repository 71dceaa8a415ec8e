import Ledger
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
