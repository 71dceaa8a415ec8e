package import Ledger
import LedgerDatabase
package import LedgerQueries
package import NIOCore
package import NodeInterface

extension ReplicaNode: ListService {
    package func page<Query: ListQuery>(
        of query: Query,
        _ request: PageRequest,
        minPosition: Position?,
        deadline: NIODeadline
    ) async -> Result<Stamped<ListPage<Query.Row>>, QueryFailure> {
        let pool = query.needsSearchIndex ? database.visitors : nil
        return await withCheckedContinuation { continuation in
            read(minPosition, deadline, { continuation.resume(returning: $0) }, on: pool) {
                [shared] (reader) throws(LedgerQueryError) in
                let answer = try reader.page(
                    of: query,
                    request,
                    now: { shared.now(atLeast: $0) },
                    refreshing: { shared.contacts.refreshed($0, asOf: $1) }
                )
                return (answer.page, answer.position)
            }
        }
    }
}
