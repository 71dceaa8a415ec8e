import RaftLog
package import SQLiteSupport
import Threads

/// The directory that holds a store agent's database, from which this type never deletes a fact.
package struct AgentDirectory: Sendable {
    package let path: String
    private let files = PosixFileSystem()

    /// Names the directory at `path`, which need not exist yet.
    package init(_ path: String) {
        self.path = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
    }

    /// The path of the database file.
    package var database: String { path + "/agent.sqlite" }

    /// Locks the directory for this process, and creates it if it doesn't exist.
    ///
    /// It also completes a database swap that was interrupted, so that the caller never sees half of one.
    /// - Throws: An error if another process has the lock, or if the directory can't be created.
    package func take() throws(DatabaseError) -> LockedAgentDirectory {
        let held = try lock()
        try translated { () throws(FileSystemError) in try DatabaseSwap(in: self).finish() }
        return held
    }

    /// Creates the directory if necessary, locks it, and removes other users' access to it.
    func lock() throws(DatabaseError) -> LockedAgentDirectory {
        try translated { () throws(FileSystemError) in try files.createDirectory(path) }
        let held = try LockedAgentDirectory(self, files)
        // Earlier releases left the database world-readable. A failure is ignored, because opening the files reports
        // it.
        _ = PrivateFiles.restrictDataDirectory(path, owning: ["agent.sqlite*", "next*", "old-*"])
        return held
    }

    /// Locks a directory that must already contain a database.
    package func takeExisting() throws(DatabaseError) -> LockedAgentDirectory {
        let isSwapping = try translated { () throws(FileSystemError) in
            try DatabaseSwap(in: self).hasBegun()
        }
        guard !isSwapping else {
            throw DatabaseError(
                .unrecognizedFile,
                """
                the reprovisioning of \(path) was interrupted; run 'estoque store reprovision' again, which prints \
                the directory of the old database
                """
            )
        }
        guard try exists(database) else {
            throw DatabaseError(.unrecognizedFile, "there is no agent database in \(path)")
        }
        return try LockedAgentDirectory(self, files)
    }

    func exists(_ path: String) throws(DatabaseError) -> Bool {
        try translated { () throws(FileSystemError) in try files.exists(path) }
    }
}

/// Runs a file operation, and converts its `FileSystemError` to a `DatabaseError`.
@discardableResult
func translated<Value>(_ body: () throws(FileSystemError) -> Value) throws(DatabaseError) -> Value {
    do throws(FileSystemError) {
        return try body()
    } catch {
        throw DatabaseError(error.reason == .noSpace ? .full : .io, error.description)
    }
}
