import JournalFeed
package import Ledger
package import NIOCore
package import NodeInterface

extension ReplicaNode {
    /// The maximum number of journal rows that one request may ask for.
    private static let changesMax = 5_000

    package func changes(
        after cursor: ChangeCursor,
        of location: LocationID?,
        limit: Int,
        timeout: TimeAmount,
        completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    ) {
        guard (1...Self.changesMax).contains(limit) else {
            let reason = "must be 1 to \(Self.changesMax)"
            completion(.failure(.malformed(field: "limit", reason: reason)))
            return
        }
        shared.changes.ask(
            ChangeQuery(
                cursor: cursor,
                location: location,
                limit: limit,
                deadline: .now() + timeout,
                completion: { [measures] result in
                    let shown = result.map { batch in location.map(batch.shown(at:)) ?? batch }
                    completion(shown.map { $0.withPresentSKUs(measures.renames) })
                }
            )
        )
    }
}
