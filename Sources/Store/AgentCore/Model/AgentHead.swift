package import Ledger

/// The row that holds the agent's identity and progress, saved by the commits that change them.
///
/// Invariant: `firstRetained − 1 ≤ acknowledged ≤ sequence`.
package struct AgentHead: Equatable, Sendable {
    /// The reason why the agent has stopped selling until an operator reprovisions the store.
    package enum Frozen: UInt8, Sendable {
        /// The ledger has facts from this instance that this database lacks, so the database is an old copy or a clone.
        case oldCopy = 1
        /// The ledger has a different fact at one of this database's sequences, so the database was cloned.
        case forked = 2
        /// Another agent has taken over the store.
        case taken = 3
        /// The ledger has frozen the store, because two databases submitted facts for it.
        case storeFrozen = 4
        /// A restored ledger lacks facts that this database has already deleted.
        case ledgerLost = 5
    }

    /// Records that facts up to `sequence` were acknowledged by a given ledger time.
    package struct Acknowledgement: Equatable, Sendable {
        package var sequence: UInt64
        package var time: LogTime
    }

    /// How far the mirror, the agent's local copy of its location's rows, has followed the log.
    package struct Mirror: Equatable, Sendable {
        /// The mirror includes every log entry up to this position.
        package var position: Position
        /// The mirror includes the agent's own facts up to this sequence.
        package var known: UInt64
    }

    package var location: LocationID
    /// The id of this database, which is generated when it is created and has at most 32 bytes.
    package var instance: Reference
    /// The epoch that the ledger assigned, or 0 before the first registration.
    package var epoch: UInt32 = 0
    /// The first epoch that this database had.
    package var firstEpoch: UInt32 = 0
    /// The reason why the agent has stopped selling, or nil if it hasn't.
    package var frozen: Frozen?
    /// The id of the cluster that holds the ledger, once it is known.
    package var cluster: Reference?
    /// Whether the cluster's id has changed, which indicates a restore, and the agent hasn't registered since.
    package var isRestored = false
    /// The sequence of the last fact, or 0 if there is none yet.
    package var sequence: UInt64 = 0
    /// The chain's hash at the last fact.
    package var hash = FactHash.start
    /// The sequence of the last fact that the ledger has acknowledged.
    package var acknowledged: UInt64 = 0
    /// The chain's hash at the last acknowledged fact.
    package var acknowledgedHash = FactHash.start
    /// The sequence of the oldest fact whose row is still stored.
    package var firstRetained: UInt64 = 1
    /// The latest ledger time that the agent has received.
    package var lastSeenTime = LogTime(microseconds: 0)
    /// Past acknowledgements, oldest first and about one per hour, which decide when facts may be deleted.
    package var acknowledgements: [Acknowledgement] = []
    /// The mirror's progress, or nil until the first download is complete.
    package var mirror: Mirror?
    /// The sequence of the last fact that must be sent again to a restored ledger, or nil in normal operation.
    ///
    /// Until the ledger has that fact, the agent's allotments are unknown. A change of unit can have the same effect.
    package var allotmentsUnknownThrough: UInt64?
    /// The number of the last price edit.
    package var lastEdit: UInt64 = 0
    /// The number of the last stored answer that has no fact.
    package var lastAnswer: UInt64 = 0

    /// Creates the head of a new database.
    package init(location: LocationID, instance: Reference) {
        self.location = location
        self.instance = instance
    }

    /// The number of unacknowledged facts.
    package var outboxDepth: UInt64 { sequence - acknowledged }
}
