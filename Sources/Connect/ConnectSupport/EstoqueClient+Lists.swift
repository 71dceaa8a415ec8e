package import Ledger
package import LedgerClient

extension EstoqueClient {
    /// Returns a position that includes every write that was acknowledged before the call.
    package func currentPosition() async throws(EstoqueError) -> Position {
        // Only the read's position matters, so the item need not exist.
        try await availability([SKU(unchecked: "-")], .linearizable).position
    }
}

/// Reads a whole list from a database that has reached `position`, and passes each page's rows to `body`.
package func forEachPage<Row>(
    from position: Position,
    of list: (PageRequest) async throws -> ReadResult<Page<Row>>,
    body: ([Row]) async throws -> Void
) async throws {
    var request = PageRequest(size: 1_000, minPosition: position)
    repeat {
        let page = try await list(request).value
        try await body(page.rows)
        request.token = page.nextPageToken
    } while request.token != nil
}
