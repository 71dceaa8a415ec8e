import Raft

/// Groups applied entries into database transactions, each released once the local log has its entries durably (rule
/// 29).
extension ReplicaCore {
    /// A database transaction that accepts no more entries and is waiting to be written.
    public struct Sealed {
        public let transaction: Machine.Transaction
        public let index: LogIndex
        /// Whether the transaction ends at a boundary entry, where a digest of the state must be computed.
        public let isBoundary: Bool
        public let completeAsOf: NodeInstant?
    }

    /// The number of entries applied since the last transaction was sealed.
    public var unsealedEntries: Int { sealedIndex.distance(to: applied) }

    /// The number of applied entries that are durable on other nodes but not yet in this node's log.
    public var entriesAheadOfLog: Int { min(raft.durableIndex, applied).distance(to: applied) }

    /// The index up to which the driver has collected every sealed transaction with `takeSealed`.
    public var takenThrough: LogIndex {
        sealed.first.map { LogIndex($0.index.rawValue - 1) } ?? applied
    }

    /// Seals a database transaction at the applied index, if any entry was applied since the last one.
    public mutating func seal() {
        guard applied > sealedIndex else { return }
        seal(isBoundary: false)
    }

    mutating func seal(isBoundary: Bool) {
        sealedIndex = applied
        let transaction = machine.seal(
            term: appliedTerm.rawValue,
            membership: Membership.encode(configuration)
        )
        sealed.append(
            Sealed(
                transaction: transaction,
                index: applied,
                isBoundary: isBoundary,
                completeAsOf: completeAsOf
            )
        )
    }

    /// Removes and returns, in order, the sealed transactions whose entries are durable in this node's log.
    public mutating func takeSealed() -> [Sealed] {
        let logged = settings.raft.has(.storesAheadOfLog) ? applied : raft.durableIndex
        let taken = Array(sealed.prefix { $0.index <= logged })
        sealed.removeFirst(taken.count)
        return taken
    }
}
