/// The counters that a node's loop maintains for `/metrics`.
struct NodeCounters {
    var malformedFrames: UInt64 = 0
    var elections: UInt64 = 0
    var leaderChanges: UInt64 = 0
    var handovers: UInt64 = 0
    var damages: UInt64 = 0
    var itemsFetched: UInt64 = 0
    var scrubs: UInt64 = 0
    var snapshotsTaken: UInt64 = 0
    var snapshotsFailed: UInt64 = 0
    var snapshotsInstalled: UInt64 = 0
    var snapshotBytesCopied: UInt64 = 0
    var snapshotBytesSent: UInt64 = 0
    var snapshotBytesReceived: UInt64 = 0
    /// The number of times that the status has been published.
    var publications: UInt64 = 0
}
