package import Raft

/// The state that recovery found when the log was opened.
package struct RecoveredLog: Hashable, Sendable {
    /// The term and vote as last written.
    package var hardState: HardState
    /// The position just before the log's first entry.
    package var base: LogPosition
    /// The last index; `base.index` if the log is empty.
    package var lastIndex: LogIndex
    /// The terms of all entries, in index order.
    package var termRuns: [TermRun]
    /// The indexes of the log's configuration entries, in ascending order.
    package var configurationIndexes: [LogIndex]
    package var report: RecoveryReport
}

/// A summary of what recovery found and repaired, for the node's diagnostic output.
package struct RecoveryReport: Hashable, Sendable {
    /// The number of segments in the log.
    package var segments = 0
    /// The number of frames that were read.
    package var frames = 0
    /// The incomplete last write that recovery discarded, if a crash left one.
    package var tornTail: TornTail?
    /// The number of bytes at the end of the log that were rewritten, because nothing proved that they had been synced.
    package var rewrittenBytes = 0

    /// The location of an incomplete write that recovery discarded.
    ///
    /// It contained nothing that had been reported as durable.
    package struct TornTail: Hashable, Sendable {
        package var file: String
        package var offset: Int
        package var byteCount: Int
    }
}
