import Raft

/// What is applied goes to the state's disk in transactions, each once the log has it, too (rule 29).
extension ReplicaCore {
    /// A closed transaction.
    public struct Sealed {
        public let transaction: Machine.Transaction
        public let index: LogIndex
        /// A boundary has closed it, whose digest is wanted.
        public let isBoundary: Bool
        public let completeAsOf: NodeInstant?
    }

    /// How many entries were applied since the last transaction was closed.
    public var unsealedEntries: Int { sealedIndex.distance(to: applied) }

    /// How many entries are applied that only the disks of others have yet.
    public var entriesAheadOfLog: Int { min(raft.durableIndex, applied).distance(to: applied) }

    /// Every boundary up to here has been taken.
    public var takenThrough: LogIndex {
        sealed.first.map { LogIndex($0.index.rawValue - 1) } ?? applied
    }

    /// Closes a transaction of the state's here, if anything was applied since the last.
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

    /// The closed transactions that may be written, in order.
    public mutating func takeSealed() -> [Sealed] {
        let logged = settings.raft.has(.storesAheadOfLog) ? applied : raft.durableIndex
        let taken = Array(sealed.prefix { $0.index <= logged })
        sealed.removeFirst(taken.count)
        return taken
    }
}
