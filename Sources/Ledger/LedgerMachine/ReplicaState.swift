import Ledger
import Replica

/// A `LedgerState` whose changes a replica groups into database transactions.
public protocol ReplicaState: LedgerState {
    /// The changes between two log positions, which must be written atomically (rule 20).
    associatedtype Transaction: Sendable

    /// Ends the current transaction at the header's position.
    /// - Parameters:
    ///   - term: The Raft term of the entry at that position.
    ///   - membership: The encoded cluster configuration at that position.
    /// - Returns: The transaction, which the caller must write to disk after all earlier ones.
    mutating func seal(term: UInt64, membership: [UInt8]) -> Transaction

    /// Converts a storage failure into the reason with which the node halts.
    static func halt(for failure: Failure) -> ReplicaHalt

    /// Lets all reads until `endReads` share one database read transaction.
    ///
    /// The caller must not report any write batch as committed in the meantime.
    mutating func beginReads() throws(Failure)

    /// Ends the read transaction that `beginReads` started.
    mutating func endReads()

    /// Hints that a request will be applied soon; prefetching never changes an answer.
    mutating func beginPrefetch(for request: Request)

    /// Fetches together the rows that the requests passed to `beginPrefetch(for:)` will read.
    mutating func finishPrefetches()

    /// Returns every level of the item that was ever written.
    mutating func levels(
        ofItem key: ItemKey
    ) throws(Failure) -> [(key: LevelKey, level: StockLevel)]
}

/// Defaults for an in-memory state, which needs neither read transactions nor prefetching.
extension ReplicaState {
    public static func halt(for failure: Failure) -> ReplicaHalt { .state("\(failure)") }
    public mutating func beginReads() {}
    public mutating func endReads() {}
    public mutating func beginPrefetch(for request: Request) {}
    public mutating func finishPrefetches() {}
}
