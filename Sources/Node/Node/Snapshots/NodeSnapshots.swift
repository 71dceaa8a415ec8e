import Ledger
import LedgerDatabase
import NIOPosix
import Raft
import RaftLog
import Replica
import SQLiteSupport
import Synchronization

/// The event loop's handle on snapshot files, which does blocking I/O on a worker thread and calls back there.
final class NodeSnapshots: Sendable {
    private let fileSystem: any FileSystem
    private let directory: DataDirectory
    private let worker: NIOThreadPool
    private let incoming: Mutex<IncomingSnapshot>
    private let databaseFile: DatabaseFile
    private let limits: SnapshotLimits

    init(
        fileSystem: any FileSystem,
        directory: DataDirectory,
        databaseFile: DatabaseFile,
        limits: SnapshotLimits
    ) {
        self.fileSystem = fileSystem
        self.directory = directory
        self.databaseFile = databaseFile
        self.limits = limits
        worker = NIOThreadPool(numberOfThreads: 1)
        worker.start()
        let arrived = DatabaseFile(
            path: directory.incoming,
            cluster: databaseFile.cluster,
            limits: databaseFile.limits
        )
        incoming = Mutex(
            IncomingSnapshot(
                fileSystem: fileSystem,
                directory: directory,
                limits: limits,
                inspection: IncomingSnapshot.Inspection(
                    verify: { (_) throws(DatabaseError) in try arrived.verifyImmutable() },
                    freeBytes: { () throws(DatabaseError) in try arrived.freeBytes() }
                )
            )
        )
    }

    /// The directory of the snapshots built for peers and backups.
    var copies: String { directory.copies }

    /// Creates or empties the directory for outgoing snapshots, at each start.
    static func prepareSnapshotDirectory(
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws(FileSystemError) {
        try fileSystem.createDirectory(directory.copies)
        for name in try fileSystem.list(directory.copies) {
            try fileSystem.remove(directory.copies + "/" + name)
        }
    }

    // MARK: - Outgoing snapshots

    /// Returns the description and membership of a newly built snapshot; it blocks while it checksums the file.
    func describe(
        _ path: String,
        _ header: DatabaseHeader
    ) throws -> (SnapshotDescription, LoggedConfiguration) {
        let file = try fileSystem.open(path, create: false)
        let byteCount = UInt64(try file.size())
        guard let configuration = Membership.decode(header.membership) else {
            throw DatabaseError(.corrupt, "the membership in the database header can't be read")
        }
        let description = SnapshotDescription(
            last: LogPosition(
                index: LogIndex(header.ledger.position.rawValue),
                term: Term(header.term)
            ),
            byteCount: byteCount,
            checksum: try SnapshotDescription.checksum(of: file, byteCount: byteCount)
        )
        return (description, configuration)
    }

    /// Reads a chunk of a snapshot, and passes nil to `done` if the read fails or `offset` is past the end.
    func read(
        _ path: String,
        of description: SnapshotDescription,
        from offset: UInt64,
        bytesMax: UInt64,
        then done: @escaping @Sendable (SnapshotChunk?) -> Void
    ) {
        worker.submit { [fileSystem] state in
            guard case .active = state else { return }
            guard let file = try? fileSystem.open(path, create: false) else { return done(nil) }
            done(
                SnapshotChunk.read(file, of: description, from: offset, bytesMax: bytesMax)
            )
        }
    }

    /// Starts sending a snapshot to a backup client.
    func start(_ backup: BackupSender, _ copy: SnapshotCache.Snapshot) {
        let file = DatabaseFile(
            path: copy.path,
            cluster: databaseFile.cluster,
            limits: databaseFile.limits
        )
        backup.start(file, copy.description, fileSystem, limits)
    }

    /// Deletes snapshot files; any that can't be deleted are removed at the next start.
    func remove(_ paths: [String]) {
        guard !paths.isEmpty else { return }
        worker.submit { [fileSystem] _ in
            for path in paths { try? fileSystem.remove(path) }
        }
    }

    // MARK: - Incoming snapshots

    func begin(
        _ fetch: SnapshotFetch,
        then done: @escaping @Sendable (IncomingSnapshot.Outcome) -> Void
    ) {
        worker.submit { [self] state in
            guard case .active = state else { return }
            done(incoming.withLock { $0.begin(fetch) })
        }
    }

    func take(
        _ chunk: SnapshotChunk,
        of position: LogPosition,
        then done: @escaping @Sendable (IncomingSnapshot.Outcome) -> Void
    ) {
        worker.submit { [self] state in
            guard case .active = state else { return }
            done(incoming.withLock { $0.take(chunk, of: position) })
        }
    }

    /// Deletes the partial file of an abandoned transfer; if that fails, the next transfer overwrites it.
    func dropIncoming() {
        worker.submit { [self] state in
            guard case .active = state else { return }
            incoming.withLock { try? $0.drop() }
        }
    }

    /// Stops the worker thread after its current job, and calls `done` on another thread.
    func close(_ done: @escaping @Sendable () -> Void) {
        worker.shutdownGracefully { _ in done() }
    }
}
