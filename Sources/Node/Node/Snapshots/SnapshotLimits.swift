/// The limits for building, sending and receiving snapshots.
package struct SnapshotLimits: Sendable {
    /// The size of the chunks in which a snapshot is sent.
    package var chunkBytes: UInt64 = 256 << 10
    /// The maximum rate at which snapshots are sent, to all peers together.
    package var bytesPerSecond: UInt64 = 64 << 20

    /// The maximum number of finished snapshots that are cached for other nodes.
    package var cachedSnapshotsMax = 2
    /// A cached snapshot is deleted when it hasn't been read for this long.
    package var snapshotIdleMilliseconds: UInt64 = 60_000
    /// The maximum age at which a cached snapshot is still offered to another node.
    package var snapshotReuseMilliseconds: UInt64 = 60_000
    /// The delay before another snapshot is built after a failure.
    package var snapshotRetryMilliseconds: UInt64 = 5_000

    /// The maximum size of a snapshot that this node accepts.
    package var incomingBytesMax: UInt64 = 1 << 40
    /// An incoming snapshot is synced after this many bytes, which limits how much a power cut can lose.
    package var incomingSyncBytes: UInt64 = 1 << 20
    /// The disk space that must stay free after a snapshot is received, mainly for the log.
    package var incomingReserveBytes: UInt64 = 64 << 20
    /// The time for which a partly received snapshot is retained after its last chunk, in case the transfer resumes.
    package var incomingIdleMilliseconds: UInt64 = 600_000
    /// A transfer is abandoned after this many invalid chunks in a row.
    package var badChunksMax = 10

    package init() {}
}
