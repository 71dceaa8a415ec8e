package import Ledger
package import LedgerQueries
package import NIOCore

/// Answers the lists for staff from a node's database, on a reader thread.
package protocol ListService: AnyObject, Sendable {
    /// Reads a page of a list that includes everything up to `minPosition`.
    func page<Query: ListQuery>(
        of query: Query,
        _ request: PageRequest,
        minPosition: Position?,
        deadline: NIODeadline
    ) async -> Result<Stamped<ListPage<Query.Row>>, QueryFailure>
}
