/// A broken safety invariant or a disk failure, after which the node must stop and send no more messages.
public enum FatalViolation: Error, Hashable, Sendable {
    /// A log write failed, so the contents of the disk are unknown (rule 17).
    case storageFailed(Ticket)
    /// A leader's log conflicts with an entry that this node has committed (rule 7).
    case truncationBelowCommit(LogIndex, commit: LogIndex)
    /// Two nodes lead in one term.
    case twoLeaders(term: Term, NodeID, NodeID)
    /// A configuration entry's payload can't be decoded.
    case unreadableConfiguration(LogIndex)
    /// The driver reported something impossible, such as the completion of a ticket that was never issued.
    case driverContract(DriverFault)
}

/// The ways in which the driver can break its contract with the Raft core.
public enum DriverFault: Hashable, Sendable {
    /// The driver completed a ticket that the core never issued.
    case ticketNeverIssued(Ticket)
    /// The driver applied entries that the core had not passed to it.
    case appliedTooMuch(LogIndex)
    /// The driver compacted entries that had not been applied.
    case compactedTooMuch(LogIndex)
    /// The driver loaded entries whose indexes or terms don't match the log.
    case loadedForeignEntries(LogIndex)
}

/// The state found on disk contradicts itself; the node must not start with it.
public enum RestoreError: Error, Hashable, Sendable {
    /// The entries of `RestoredState.tail` are not contiguous up to the last index, or their terms decrease.
    case tailBroken(LogIndex)
    /// The term of some entry is unknown, or the terms decrease.
    case termsBroken(LogIndex)
    /// The applied index is past the end of the log, or before its start.
    case appliedOutsideLog(LogIndex)
    /// The durable term is lower than that of the last entry.
    case termBehindLog(Term)
    /// A configuration entry can't be decoded, or the configurations are out of order.
    case unreadableConfiguration(LogIndex)
    /// The settings contradict each other.
    case badSettings
}
