package import Raft

/// The size limits and intervals of the log on disk.
package struct LogLimits: Hashable, Sendable {
    /// The size of a segment file; a single write that is larger makes its segment longer.
    package var segmentBytes: Int
    /// The fill level of a segment, in bytes, at which the next segment is preallocated in the background.
    package var prepareAheadBytes: Int
    /// The maximum bytes of queued batches that are combined into one write; a larger batch is written alone.
    package var groupBytesMax: Int
    /// The maximum size of a batch; a larger batch is a programming error and stops the log.
    package var batchBytesMax: Int
    /// The interval at which the writer retries a write on a full disk.
    package var spaceRetryInterval: Duration
    /// The idle time after which the writer syncs the `SyncWatermark`.
    package var idleInterval: Duration
    #if KNOWN_BUGS
    /// The bug that a test has switched on.
    package var knownBug: KnownBug?
    #endif

    /// Creates limits whose defaults suit production; tests choose smaller segments.
    package init(
        segmentBytes: Int = 16 << 20,
        prepareAheadBytes: Int? = nil,
        groupBytesMax: Int = 4 << 20,
        batchBytesMax: Int = 256 << 20,
        spaceRetryInterval: Duration = .milliseconds(200),
        idleInterval: Duration = .milliseconds(100)
    ) {
        precondition((512...1 << 30).contains(segmentBytes))
        precondition((1...1 << 30).contains(batchBytesMax) && groupBytesMax > 0)
        self.segmentBytes = segmentBytes
        self.prepareAheadBytes = prepareAheadBytes ?? segmentBytes / 8
        self.groupBytesMax = groupBytesMax
        self.batchBytesMax = batchBytesMax
        self.spaceRetryInterval = spaceRetryInterval
        self.idleInterval = idleInterval
    }
}

extension LogLimits {
    /// Returns whether a test has switched this bug on; always false in a release build.
    @inline(__always)
    package func has(_ bug: KnownBug) -> Bool {
        #if KNOWN_BUGS
        knownBug == bug
        #else
        false
        #endif
    }
}
