import RaftLog
package import SQLiteSupport
import Threads

/// The directory in which a store's agent keeps its database; nothing in it is ever deleted here.
package struct AgentDirectory: Sendable {
    /// Where it is.
    package let path: String
    private let files = PosixFileSystem()

    /// The directory at a path, whether it is there or not.
    package init(_ path: String) {
        self.path = path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
    }

    /// The database file.
    package var database: String { path + "/agent.sqlite" }

    /// Takes the directory for this process, and makes it if it isn't there.
    ///
    /// It also completes a database swap that was interrupted, so that the caller never sees half of one.
    ///
    /// - Throws: Who has it, or why it can't be made.
    package func take() throws(DatabaseError) -> LockedAgentDirectory {
        let held = try lock()
        try translated { () throws(FileSystemError) in try DatabaseSwap(in: self).finish() }
        return held
    }

    /// Makes the directory if it isn't there, locks it, and closes it to other users.
    func lock() throws(DatabaseError) -> LockedAgentDirectory {
        try translated { () throws(FileSystemError) in try files.createDirectory(path) }
        let held = try LockedAgentDirectory(self, files)
        // Earlier releases left the database readable. Files of another owner fail to open right afterwards.
        _ = PrivateFiles.restrictDataDirectory(path, owning: ["agent.sqlite*", "next*", "old-*"])
        return held
    }

    /// Takes a directory that must have a database.
    package func takeExisting() throws(DatabaseError) -> LockedAgentDirectory {
        let isSwapping = try translated { () throws(FileSystemError) in
            try DatabaseSwap(in: self).hasBegun()
        }
        guard !isSwapping else {
            throw DatabaseError(
                .unrecognizedFile,
                "the reprovisioning of \(path) was interrupted; run 'estoque store reprovision' again, "
                    + "and it names the directory of the old database"
            )
        }
        guard try exists(database) else {
            throw DatabaseError(.unrecognizedFile, "there is no agent's database in \(path)")
        }
        return try LockedAgentDirectory(self, files)
    }

    private func exists(_ path: String) throws(DatabaseError) -> Bool {
        try translated { () throws(FileSystemError) in try files.exists(path) }
    }
}

/// Does something with files; what is wrong with them is the store's to say.
@discardableResult
func translated<Value>(_ body: () throws(FileSystemError) -> Value) throws(DatabaseError) -> Value {
    do throws(FileSystemError) {
        return try body()
    } catch {
        throw DatabaseError(error.reason == .noSpace ? .full : .io, error.description)
    }
}
