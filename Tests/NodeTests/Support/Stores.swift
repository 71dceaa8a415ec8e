import Ledger
import LedgerDatabase
import Raft
import RaftLog
import RaftTransport
import Replica
import Testing

@testable import Node

/// Builds databases and logs like a node's, without running a node.
enum Stores {
    static let clusterID = ClusterID("00112233445566778899aabbccddeeff")

    static var limits: DatabaseLimits {
        var limits = DatabaseLimits()
        limits.pageBytes = 512
        limits.snapshotCopyReserveBytes = 0
        return limits
    }

    static func configuration(_ voters: [NodeID] = ["n1", "n2"]) throws -> LoggedConfiguration {
        LoggedConfiguration(
            index: 1,
            configuration: try #require(Configuration(voters: voters))
        )
    }

    static func file(_ path: String) throws -> DatabaseFile {
        DatabaseFile(
            path: path,
            cluster: try #require(clusterID).description,
            limits: limits
        )
    }

    /// Returns the entry at `position` in a deterministic history named `history`.
    static func entry(_ position: UInt64, of history: String) -> LedgerEntry {
        let command: Command =
            switch position {
            case 1: .item("tea")
            case 2: .place("s1")
            default: .receive(Quantity(position), "tea", at: "s1")
            }
        return .request(
            Request("\(history)-\(position)", command),
            stamp: LogTime(microseconds: 1_000 * position)
        )
    }

    /// Applies a history through `last`, in transactions of ten entries, and returns the digest and the open writer.
    ///
    /// As long as the writer is alive, some of the data is only in the WAL.
    static func fill(
        _ file: DatabaseFile,
        through last: LogPosition,
        of history: String = "a"
    ) throws -> (digest: LedgerDigest, writer: TransactionWriter) {
        var state = try file.openState()
        let writer = try file.openWriter()
        let membership = Membership.encode(try configuration())
        let first = state.header.position.rawValue + 1
        for position in first...last.index.rawValue {
            var changes = LedgerChanges()
            _ = try LedgerRules.apply(
                entry(position, of: history),
                at: Position(position),
                to: &state,
                changes: &changes
            )
            if position % 10 == 0 || position == last.index.rawValue {
                let generation = state.seal(term: last.term.rawValue, membership: membership)
                try writer.write([generation])
                state.committed(through: generation.number)
            }
        }
        return (try file.openReader().digest(), writer)
    }

    static func node(
        _ directory: String,
        log: any FileSystem,
        segmentBytes: Int = 1_024
    ) -> NodeSettings {
        let address = PeerAddress(host: "127.0.0.1", port: 1)
        var settings = NodeSettings(
            id: "n1",
            dataDirectory: directory,
            peerListen: address,
            members: [("n1", address), ("n2", PeerAddress(host: "127.0.0.1", port: 2))],
            clusterName: "test"
        )
        settings.clusterID = clusterID
        settings.limits.log = LogLimits(segmentBytes: segmentBytes)
        settings.limits.database = limits
        settings.logFileSystem = log
        return settings
    }

    static func openLog(_ settings: NodeSettings) throws -> sending LogStorage {
        try LogStorage.open(
            fileSystem: settings.logFileSystem,
            directory: DataDirectory(path: settings.dataDirectory).log,
            cluster: try #require(clusterID).log,
            node: settings.id,
            newIncarnation: 77,
            limits: settings.limits.log
        )
    }

    /// Returns a deterministic Raft entry for an index and a term.
    static func logEntry(_ index: UInt64, term: UInt64) -> Entry {
        Entry(
            term: Term(term),
            index: LogIndex(index),
            kind: .command,
            payload: (0..<20).map { UInt8(truncatingIfNeeded: index &* 31 &+ $0 &+ term) }
        )
    }
}

extension LogStorage {
    /// Returns all entries in the log.
    func contents() throws -> [Entry] {
        try reader.entries(
            from: reader.firstIndex,
            through: reader.lastIndex,
            payloadBytesMax: .max
        )
    }
}
