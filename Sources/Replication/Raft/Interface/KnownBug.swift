/// Bugs that have caused data loss or outages in other systems, and that the tests must be able to detect.
///
/// A test switches one on with `RaftConfiguration.knownBug`. They exist only in debug builds; in a release build the
/// check is constantly false, so the faulty code is compiled out.
public enum KnownBug: String, CaseIterable, Hashable, Sendable {
    /// Acknowledges entries before they are durable (rule 1).
    case acknowledgesBeforeDurable = "acknowledges-before-durable"
    /// Grants a vote before that vote is durable (rule 1).
    case votesBeforeDurable = "votes-before-durable"
    /// Forgets its vote when it steps down in its own term (rule 2).
    case forgetsVoteOnSteppingDown = "forgets-vote-on-stepping-down"
    /// Votes for the first candidate even if its log is behind (Raft thesis, section 3.6.1).
    case votesForShorterLog = "votes-for-shorter-log"
    /// Commits entries of older terms by counting replicas (rule 5).
    case commitsOldTermByCounting = "commits-old-term-by-counting"
    /// Counts the leader towards the quorum for entries that are not yet durable on its disk (rule 6).
    case countsOwnUndurableEntries = "counts-own-undurable-entries"
    /// Ignores the outgoing voters of a joint configuration when computing a quorum (rule 6).
    case jointDecidedByIncoming = "joint-decided-by-incoming"
    /// Drops everything after an append's last entry, though nothing conflicts (rule 7).
    case truncatesWithoutConflict = "truncates-without-conflict"
    /// Adopts the leader's commit index even beyond the entries that the append has verified (rule 7).
    case commitsBeyondVerified = "commits-beyond-verified"
    /// Truncates committed entries when an append conflicts with them, instead of halting (rule 7).
    case truncatesBelowCommit = "truncates-below-commit"
    /// Changes the membership before the leader's first entry and the previous change have committed (rule 8).
    case changesMembersTooEarly = "changes-members-too-early"
    /// Activates a configuration when it is applied, instead of when it is appended (rule 9).
    case activatesConfigurationOnApply = "activates-configuration-on-apply"
    /// Keeps the old configuration when installing a snapshot (rule 11).
    case keepsConfigurationAfterSnapshot = "keeps-configuration-after-snapshot"
    /// Keeps log entries that conflict with the snapshot being installed (rule 12).
    case keepsConflictingSuffix = "keeps-conflicting-suffix"
    /// Treats an index as durable when its write completes, although the entry was overwritten meanwhile (rule 13).
    case completionIgnoresOverwriting = "completion-ignores-overwriting"
    /// Answers a linearizable read without confirming leadership with a quorum (rule 14).
    case readsWithoutRound = "reads-without-round"
    /// Answers a linearizable read before the leader has committed an entry of its own term (rule 14).
    case readsBeforeOwnCommit = "reads-before-own-commit"
    /// Treats damage in the middle of the log as a torn final write (rule 19).
    case takesDamageForTornTail = "takes-damage-for-torn-tail"
    /// Writes state to the database that is ahead of the node's own durable log (rule 29).
    case storesAheadOfLog = "stores-ahead-of-log"
    /// Answers a request when it is appended, not when it is applied.
    case answersBeforeCommit = "answers-before-commit"
    /// Resets the staleness bound merely because a message arrived from a leader.
    case certifiesByContact = "certifies-by-contact"
    /// Stamps entries with the leader's own clock, even if the other nodes' clocks disagree with it.
    case stampsOwnClock = "stamps-own-clock"
    /// The write scheduler lets a write overtake an earlier one of the same stream (rule 31).
    case overtakesStream = "overtakes-stream"
}

extension RaftConfiguration {
    /// Returns whether a test has switched this bug on; always false in a release build.
    @inlinable
    @inline(__always)
    package func has(_ bug: KnownBug) -> Bool {
        #if KNOWN_BUGS
        knownBug == bug
        #else
        false
        #endif
    }
}
