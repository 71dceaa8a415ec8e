package import Ledger
import LedgerDatabase
package import Raft
package import RaftLog
package import RaftTransport
import Replica
import SQLiteSupport

/// Creates a one-node cluster that continues the ledger of another cluster.
///
/// The new cluster has a new identity, so that no machine of the old one can join. Its log starts far above any
/// position that the old cluster can have reached, so a client that remembers an old position never mistakes old
/// changes for new ones.
package struct ClusterBootstrap: Sendable {
    package let id: ClusterID
    package let node: NodeID
    /// The address at which other nodes will reach this node.
    package let address: PeerAddress

    package init(node: NodeID, address: PeerAddress) {
        id = ClusterID(high: .random(in: .min ... .max), low: .random(in: .min ... .max))
        self.node = node
        self.address = address
    }

    /// Reads the identity of the cluster that was already bootstrapped in `directory`.
    package init(in directory: DataDirectory, node: NodeID, _ address: PeerAddress) throws {
        let identity = try LogStorage.identity(
            fileSystem: PosixFileSystem(),
            directory: directory.log
        )
        guard let identity else {
            throw NodeStartError.dataDirectory(path: directory.path, reason: "it has no log")
        }
        id = ClusterID(identity.cluster)
        self.node = node
        self.address = address
    }

    /// Turns a database into the data directory of a one-node cluster.
    /// - Parameters:
    ///   - directory: Holds the database as a single closed file, and no log.
    ///   - term: The old cluster's last known term.
    ///   - limits: The sizes of the log files.
    /// - Returns: The position after which the new log begins.
    /// - Throws: If the files can't be read or written. The directory is then unusable.
    @discardableResult
    package func found(
        in directory: DataDirectory,
        after term: Term = 0,
        limits: LogLimits = LogLimits()
    ) throws -> Position {
        let file = DatabaseFile(path: directory.database, cluster: id.description)
        var install: SnapshotInstall?
        try file.adopt { (header) throws(DatabaseError) in
            let found = try initialSnapshot(after: header, term)
            header.ledger.position = Position(found.last.index.rawValue)
            header.term = found.last.term.rawValue
            header.membership = Membership.encode(found.configuration)
            install = found
        }
        guard let install else { preconditionFailure("the database must have a header") }
        let log = try LogStorage.open(
            fileSystem: PosixFileSystem(),
            directory: directory.log,
            cluster: id.log,
            node: node,
            newIncarnation: .random(in: .min ... .max),
            limits: limits
        )
        let batch = PersistBatch(
            ticket: 1,
            install: install,
            hardState: HardState(term: install.last.term)
        )
        try log.append([batch])
        try log.sync()
        try log.close()
        return Position(install.last.index.rawValue)
    }

    /// Returns the snapshot record with which the new log begins, with this node as the only member.
    private func initialSnapshot(
        after header: DatabaseHeader,
        _ term: Term
    ) throws(DatabaseError) -> SnapshotInstall {
        // The new cluster continues the same ledger, so the ledger's identity and feature version are kept.
        let old = Membership.decode(header.membership)?.configuration ?? .empty
        guard let memberAddress = MemberAddress(id: node, text: address.description),
            let members = Configuration(
                voters: [node],
                addresses: [memberAddress],
                level: old.level,
                ledger: old.ledger
            )
        else { throw DatabaseError(.unrecognizedFile, "the address \(address) is too long") }
        let last = LogPosition(
            index: LogIndex(header.ledger.position.rawValue + Position.restoreGap),
            term: Term(max(header.term, term.rawValue) + 1)
        )
        return SnapshotInstall(
            last: last,
            configuration: LoggedConfiguration(index: last.index, configuration: members),
            keepsSuffix: false
        )
    }
}
