import Ledger
package import LedgerDatabase
package import Raft
package import RaftLog
import SQLiteSupport

/// Replaces the ledger's database with a snapshot from another node.
///
/// The database and the log can't change in one atomic write, so a marker file is the commit point. Once the marker
/// exists the install will happen, and a start after a crash completes the remaining steps.
///
/// ```
/// marker ─▶ database closed ─▶ renamed ─▶ old -wal and -shm removed ─▶ log reset ─▶ no marker ─▶ opened
///   └ before this, a crash undoes it      └ the incoming file has become the database
/// ```
///
/// While the marker exists nothing has the new database open for writing, so a `-wal` file beside it can only
/// belong to the old one. The old database's files stay until the new one has been renamed.
package final class SnapshotInstaller: SnapshotInstallHook {
    private let fileSystem: any FileSystem
    private let directory: DataDirectory
    private let close: @Sendable () -> Void
    private let reopen: @Sendable (SnapshotInstall) -> Void

    /// Creates an installer with callbacks that close the old database and open the new one.
    ///
    /// `close` must close every connection to the database, which the installer verifies. `reopen` may finish
    /// asynchronously.
    package init(
        fileSystem: any FileSystem,
        directory: DataDirectory,
        close: @escaping @Sendable () -> Void,
        reopen: @escaping @Sendable (SnapshotInstall) -> Void
    ) {
        self.fileSystem = fileSystem
        self.directory = directory
        self.close = close
        self.reopen = reopen
    }

    package func replaceFiles(_ install: SnapshotInstall) throws(LogError) {
        do {
            // The incoming file is gone if an earlier attempt renamed it and then hit a full disk.
            if try fileSystem.exists(directory.incoming) {
                let progress = try IncomingProgress.read(fileSystem, directory.progress)
                guard let state = progress?.description, state.last == install.last else {
                    throw LogError.installFailed(
                        "the snapshot at \(install.last.index) has not been received"
                    )
                }
                let marker = InstallMarker(
                    state: state,
                    keepsSuffix: install.keepsSuffix,
                    configuration: install.configuration
                )
                try marker.write(to: directory, fileSystem)
            } else if try InstallMarker.read(directory, fileSystem)?.install != install {
                throw LogError.installFailed("the snapshot at \(install.last.index) is missing")
            }
            close()
            let users = DatabaseUsers.wait(for: directory.database, within: .seconds(10))
            guard users.isEmpty else {
                throw LogError.installFailed(
                    "\(directory.database) is still open: \(users.joined(separator: ", "))"
                )
            }
            try Self.moveFiles(directory, fileSystem)
        } catch {
            throw Self.logError(error)
        }
    }

    package func settle(_ install: SnapshotInstall) throws(LogError) {
        do throws(FileSystemError) {
            try InstallMarker.remove(from: directory, fileSystem)
        } catch {
            // `.noSpace` would make the writer repeat the batch, which is in the log already.
            let isShortage = [.tooManyFiles, .noSpace].contains(error.reason)
            throw isShortage ? .disk(error) : .installFailed(error.description)
        }
        reopen(install)
    }

    private static func logError(_ error: any Error) -> LogError {
        switch error {
        case let error as LogError: error
        case let error as FileSystemError where error.reason == .noSpace: .noSpace(error)
        case let error as FileSystemError where error.reason == .tooManyFiles: .disk(error)
        default: .installFailed("\(error)")
        }
    }

    /// Renames the incoming snapshot to the database's name, and deletes the old database's companion files.
    fileprivate static func moveFiles(
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws(FileSystemError) {
        if try fileSystem.exists(directory.incoming) {
            try fileSystem.rename(directory.incoming, to: directory.database)
            try fileSystem.syncDirectory(directory.path)
        }
        for path in DatabaseFile.companions(of: directory.database) + [directory.progress]
        where try fileSystem.exists(path) {
            try fileSystem.remove(path)
        }
        try fileSystem.syncDirectory(directory.path)
    }
}

// MARK: - After a crash

extension SnapshotInstaller {
    /// The outcome of checking for an interrupted install at startup.
    package enum Completion: Equatable {
        case nothing
        /// The install was completed, which changed the log, so the log must be reopened.
        case completed(LogPosition)
        /// The snapshot was found damaged before it replaced the database, so the install was cancelled.
        case undone(LogPosition)
    }

    /// Finishes or cancels an install that a crash interrupted; the database must not be open.
    package static func complete(
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem,
        _ log: LogStorage,
        verify: (_ path: String) throws(IncomingSnapshot.Inspection.Failure) -> DatabaseHeader
    ) throws -> Completion {
        let draft = DataDirectory.draft(of: directory.marker)
        if try fileSystem.exists(draft) { try fileSystem.remove(draft) }
        guard let marker = try InstallMarker.read(directory, fileSystem) else { return .nothing }
        guard try isUsable(marker, directory, fileSystem) else {
            for path in [directory.progress, directory.incoming]
            where try fileSystem.exists(path) {
                try fileSystem.remove(path)
            }
            try InstallMarker.remove(from: directory, fileSystem)
            return .undone(marker.state.last)
        }
        try moveFiles(directory, fileSystem)
        let header = try verify(directory.database)
        guard header.ledger.position.rawValue == marker.state.last.index.rawValue,
            header.term == marker.state.last.term.rawValue
        else {
            throw NodeStartError.damaged(
                path: directory.database,
                reason: "it is at position \(header.ledger.position), and not at the "
                    + "\(marker.state.last.index) of the snapshot that was being installed"
            )
        }
        try install(marker, log)
        try InstallMarker.remove(from: directory, fileSystem)
        return .completed(marker.state.last)
    }

    /// Returns whether the incoming snapshot still matches the marker's checksum, or has already been renamed.
    private static func isUsable(
        _ marker: InstallMarker,
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws -> Bool {
        guard try fileSystem.exists(directory.incoming) else { return true }
        let file = try fileSystem.open(directory.incoming, create: false)
        let state = marker.state
        guard try file.size() == Int(state.byteCount) else { return false }
        let checksum = try SnapshotDescription.checksum(of: file, byteCount: state.byteCount)
        return checksum == state.checksum
    }

    /// Makes the log start after the snapshot, unless it already does.
    private static func install(_ marker: InstallMarker, _ log: LogStorage) throws {
        let last = marker.state.last
        guard marker.keepsSuffix ? log.base.index <= last.index : log.base.index < last.index
        else { return }
        // The interrupted write may have been the one that raised the term to the snapshot's term. Raising the term
        // here is safe, because no vote is recorded.
        let isBehind = log.hardState.term < last.term
        let batch = PersistBatch(
            ticket: 1,
            install: marker.install,
            hardState: isBehind ? HardState(term: last.term, vote: nil) : nil
        )
        try log.append([batch])
        try log.sync()
    }
}
