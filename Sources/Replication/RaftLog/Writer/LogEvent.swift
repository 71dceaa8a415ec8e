package import Raft

/// An event that `LogWriter` reports on its own thread.
package enum LogEvent: Hashable, Sendable {
    /// Every batch up to this ticket is durable.
    case durable(through: Ticket)
    /// The log now starts after this position, and older segments have been dropped.
    case compacted(to: LogPosition)
    /// No file of the log contains an entry up to this index.
    case purged(through: LogIndex)
    /// The log was emptied and begins after this position.
    case reset(to: LogPosition)
    /// The disk is full, so the writer keeps its commands and retries until there is space.
    ///
    /// This is reported only once until a write succeeds.
    case waitingForSpace(LogError)
    /// Writing has stopped permanently (rule 17), and no more events follow.
    ///
    /// `firstTicket` is the first batch that is not known to be durable, if a batch was being written.
    case failed(LogError, firstTicket: Ticket?)
}
