package import LedgerDatabase
package import NIOCore
import NetSupport
package import NodeInterface
package import Raft
package import RaftLog
package import RaftTransport
package import Replica

/// The configuration with which a node starts.
package struct NodeSettings: Sendable {
    package var id: NodeID
    /// The directory for the log, the database and marker files, which is created if it is missing.
    package var dataDirectory: String
    /// The address on which this node listens for its peers.
    package var peerListen: PeerAddress
    /// The address at which peers reach this node; nil means `peerListen`.
    package var peerAddress: PeerAddress?
    /// The cluster's initial voters, sorted by name, including this node unless it is joining.
    package var members: [(id: NodeID, address: PeerAddress)]
    /// The cluster's name, from which its identity is partly derived.
    package var clusterName: String
    /// An explicit cluster identity, needed when the name and members differ from the initial ones that it derives
    /// from.
    package var clusterID: ClusterID?
    /// Whether the node is waiting to be added to the cluster, in which case `members` lists nodes to contact.
    package var isJoining = false
    package var limits = NodeLimits()
    /// The storage for volumes, the files that hold old journal rows after they leave the database.
    package var volumeArchive: VolumeArchive
    /// The program's version, as reported to peers and clients.
    package var version = "unknown"
    /// This node's HTTP URL, to which the other nodes' web pages link.
    package var url: String?
    /// Whether an archiver collects this node's log entries with ``ReplicaNode/entriesToArchive(after:)``.
    package var isArchived = false
    /// The TLS settings for connections to other nodes; nil means plaintext.
    package var peerSecurity: PeerSecurity?
    /// Returns the current security status of the node's ports, which may change at run time.
    package var ports: @Sendable () -> PortStatus = { PortStatus() }
    /// The file system that holds the log, which tests replace.
    package var logFileSystem: any FileSystem = PosixFileSystem()

    package init(
        id: NodeID,
        dataDirectory: String,
        peerListen: PeerAddress,
        members: [(id: NodeID, address: PeerAddress)],
        clusterName: String
    ) {
        self.id = id
        self.dataDirectory = dataDirectory
        volumeArchive = VolumeArchive(beside: DataDirectory(path: dataDirectory).database)
        self.peerListen = peerListen
        self.members = members
        self.clusterName = clusterName
    }
}

/// A node's timeouts and size limits.
package struct NodeLimits: Sendable {
    /// The length of a tick in milliseconds.
    package var tickMilliseconds: Int64 = 10
    package var heartbeatTicks = 5
    /// The minimum election timeout; each actual timeout is between one and two times this value.
    package var electionTicks = 30
    /// The interval at which applied changes are written to SQLite, as one transaction.
    package var sealMilliseconds: Int64 = 200
    /// A transaction is written early once it holds this many entries.
    package var sealEntries = 16_384
    /// Applying pauses when this many entries are applied in memory but not yet written to SQLite.
    package var backlogMax = 65_536
    /// This many bytes of changed rows count as one entry towards `sealEntries` and `backlogMax`.
    ///
    /// One command may write hundreds of times as much as a sale, so counting entries alone isn't enough.
    package var entryWeightBytes = 2 << 10
    /// A node yields leadership if half of `backlogMax` is waiting and the database makes no progress for this long.
    package var databaseStallMilliseconds: UInt64 = 1_000
    /// The maximum number of items cached in `AvailabilityView`.
    package var viewItemsMax = 100_000
    /// The approximate memory limit of `AvailabilityView`.
    package var viewBytesMax = 128 << 20
    /// The maximum number of location ids cached for existence checks that bypass the node's loop.
    package var knownLocationsMax = 16_384
    /// The time that each kind of work gets between two polls of the sockets; tests shorten it.
    package var runQueueBudget: TimeAmount = RunQueue.budget
    package var writes = WriteSchedulerSettings()
    /// The maximum number of reads that may wait for items missing from the view; further reads are refused.
    package var itemFetchesMax = 4_096
    /// The maximum encoded size of all waiting dry runs, which take about four times as much memory once decoded.
    package var dryRunBytesMax = 64 << 20
    /// The timeout for a `session` read to wait until its position is applied.
    package var sessionWaitMilliseconds: Int64 = 250
    /// The number of recent state digests that are retained for comparison between nodes.
    package var digestsRetained = 64

    /// The number of threads that serve history and list queries.
    package var queryThreads = 2
    package var queuedQueriesMax = 256
    /// The number of bytes of recent changes that stay cached in memory after the database has stored them.
    package var changeBytesRetained = 8 << 20
    /// The maximum number of long polls that may wait for changes.
    package var changeWaitersMax = 65_536
    /// The timeout for a history or list query to wait until the database has stored a position.
    package var storedWaitMilliseconds: Int64 = 2_000

    /// The minimum interval between log entries that only record that an idle store agent is still connected.
    package var contactMilliseconds: UInt64 = 900_000

    /// A store that has been silent for this long, three of its heartbeats, is marked as disconnected.
    package var storeSilenceMilliseconds: UInt64 = 15_000
    /// The timeout for stores to return the allotments that a request needs.
    package var recallMilliseconds: Int64 = 1_500
    /// The sizes of the log's files and writes.
    package var log = LogLimits()
    /// The limits for the database's caches, backlog and checkpoints.
    package var database = DatabaseLimits()
    /// The limits for snapshot transfers between nodes.
    package var snapshots = SnapshotLimits()
    /// The number of log bytes that are retained, even if unneeded, so that a returning peer can catch up.
    ///
    /// Compaction removes whole segments, so this should be a few times `log.segmentBytes`.
    package var logBytesRetained = 64 << 20
    /// Above this size the log is compacted even if a peer still needs it, and that peer gets a snapshot.
    package var logBytesMax = 1 << 30
    /// The minimum interval between checks for log segments to compact.
    package var compactionMilliseconds: UInt64 = 1_000
    /// The delay between an erasure and the purge of the log, in which a restarting peer can still catch up from it.
    package var purgeDelayMilliseconds: UInt64 = 10_000
    /// The interval at which the leader searches for unpaid orders and recipients that have expired.
    package var sweepMilliseconds: Int64 = 5_000

    package init() {}

    /// Returns a batch's size in the unit of `sealEntries` and `backlogMax`.
    func weight(entries: Int, bytes: Int) -> Int { max(entries, bytes / entryWeightBytes) }
}
