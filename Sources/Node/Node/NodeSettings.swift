package import LedgerDatabase
package import NIOCore
import NetSupport
package import NodeInterface
package import Raft
package import RaftLog
package import RaftTransport
package import Replica

/// Everything a node must be told to start.
package struct NodeSettings: Sendable {
    package var id: NodeID
    /// Log, database and markers live here; created when it isn't there.
    package var dataDirectory: String
    /// Where this node listens for its peers.
    package var peerListen: PeerAddress
    /// Where they reach it; nil: where it listens.
    package var peerAddress: PeerAddress?
    /// The voters that the cluster began with, this node among them unless it joins, by name.
    package var members: [(id: NodeID, address: PeerAddress)]
    /// The cluster's name; part of its identity.
    package var clusterName: String
    /// The cluster's identity, when it is not to be computed from name and members: they are
    /// others than in the beginning.
    package var clusterID: ClusterID?
    /// The node is no member yet and waits to be added; `members` are some that it can reach.
    package var isJoining = false
    package var limits = NodeLimits()
    /// Where rows go that leave the database.
    package var volumeArchive: VolumeArchive
    /// Of the program, as others are told it.
    package var version = "unknown"
    /// Where it serves HTTP, for links from the other nodes' pages.
    package var url: String?
    /// Somebody takes its entries by ``ReplicaNode/entriesToArchive(after:)``.
    package var isArchived = false
    /// What secures the connections to other nodes; nil: nothing.
    package var peerSecurity: PeerSecurity?
    /// Tells how its ports are secured, which may change while it runs.
    package var ports: @Sendable () -> PortStatus = { PortStatus() }
    /// Where the log is; another one than the operating system's in tests.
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

/// Timers and bounds of a node.
package struct NodeLimits: Sendable {
    /// The length of a tick in milliseconds.
    package var tickMilliseconds: Int64 = 10
    package var heartbeatTicks = 5
    /// The minimum election timeout; deadlines lie between one and two of it.
    package var electionTicks = 30
    /// SQLite follows the answers by one transaction in this time.
    package var sealMilliseconds: Int64 = 200
    /// A transaction closes after so many entries even before that.
    package var sealEntries = 16_384
    /// Entries that may be applied in memory and not yet in SQLite; then apply waits.
    package var backlogMax = 65_536
    /// For both bounds so many bytes of rows count as an entry: one command may write hundreds of times as much as a sale.
    package var entryWeightBytes = 2 << 10
    /// With half of them waiting and the database taking nothing for so long, others should lead.
    package var databaseStallMilliseconds: UInt64 = 1_000
    /// Items that readers find in memory.
    package var viewItemsMax = 100_000
    /// About as many bytes as those may take.
    package var viewBytesMax = 128 << 20
    /// Locations that are known to exist without asking the loop.
    package var knownLocationsMax = 16_384
    /// The time that each kind of work gets between two polls of the sockets; tests shorten it.
    package var runQueueBudget: TimeAmount = RunQueue.budget
    package var writes = WriteSchedulerSettings()
    /// So many readers may wait for items that the view lacks; more are turned away.
    package var itemFetchesMax = 4_096
    /// So many bytes of requests that only ask may wait; decoded they take some four times as many.
    package var dryRunBytesMax = 64 << 20
    /// `session` reads wait so long at most for apply.
    package var sessionWaitMilliseconds: Int64 = 250
    /// Digests of boundaries that are kept for comparison.
    package var digestsRetained = 64

    /// Threads that read pages of the books, and how many reads wait for them at most.
    package var queryThreads = 2
    package var queuedQueriesMax = 256
    /// Bytes of applied changes that stay in memory although the database has them.
    package var changeBytesRetained = 8 << 20
    /// Those who wait for changes.
    package var changeWaitersMax = 65_536
    /// A read of the books waits so long at most for the database to reach a position.
    package var storedWaitMilliseconds: Int64 = 2_000

    /// That a store's agent has nothing to tell is written to the log so often at most.
    package var contactMilliseconds: UInt64 = 900_000

    /// A store that has been silent for this long, three of its heartbeats, is marked as disconnected.
    package var storeSilenceMilliseconds: UInt64 = 15_000
    /// The timeout for stores to return the allotments that a request needs.
    package var recallMilliseconds: Int64 = 1_500
    /// Sizes of the log's files and writes.
    package var log = LogLimits()
    /// The database's caches, backlog and checkpoints.
    package var database = DatabaseLimits()
    /// States on their way between nodes.
    package var snapshots = SnapshotLimits()
    /// So many bytes of log are kept for peers that come back, though nobody needs them now.
    ///
    /// Whole segments go, so it should be some of `log.segmentBytes`.
    package var logBytesRetained = 64 << 20
    /// From so many bytes on, a peer that needs the log gets a copy of the state instead.
    package var logBytesMax = 1 << 30
    /// The log is looked through for what may go so often at most.
    package var compactionMilliseconds: UInt64 = 1_000

    package init() {}

    /// What is held against `sealEntries` and `backlogMax`.
    func weight(entries: Int, bytes: Int) -> Int { max(entries, bytes / entryWeightBytes) }
}
