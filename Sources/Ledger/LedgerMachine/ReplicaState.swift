import Ledger
import Replica

/// The ledger's state as a replica keeps it: the rules' rows, closed into transactions.
public protocol ReplicaState: LedgerState {
    /// What changed between two positions, to be written as one (rule 20).
    associatedtype Transaction: Sendable

    /// Closes the transaction being filled, at the header's position.
    ///
    /// - Parameters:
    ///   - term: The term of the entry there.
    ///   - membership: The configuration as of there, encoded.
    /// - Returns: What the owner hands to the disk, in the order of the calls.
    mutating func seal(term: UInt64, membership: [UInt8]) -> Transaction

    /// Says how a node must stop after this failure.
    static func halt(for failure: Failure) -> ReplicaHalt

    /// What is read until `endReads` may be read at once, as of its beginning; nothing is reported as
    /// committed meanwhile.
    mutating func beginReads() throws(Failure)

    /// Ends what `beginReads` began.
    mutating func endReads()

    /// Names a request that will be applied soon; a hint, which changes no answer.
    mutating func beginPrefetch(for request: Request)

    /// All of them have been named: what they will read may be fetched together.
    mutating func finishPrefetches()

    /// The item's levels that were ever written.
    mutating func levels(
        ofItem key: ItemKey
    ) throws(Failure) -> [(key: LevelKey, level: StockLevel)]
}

/// A state in memory reads from nothing that has a beginning, and takes no hints.
extension ReplicaState {
    public static func halt(for failure: Failure) -> ReplicaHalt { .state("\(failure)") }
    public mutating func beginReads() {}
    public mutating func endReads() {}
    public mutating func beginPrefetch(for request: Request) {}
    public mutating func finishPrefetches() {}
}
