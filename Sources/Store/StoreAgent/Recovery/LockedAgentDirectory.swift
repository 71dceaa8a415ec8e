import Glibc
package import Ledger
import RaftLog
package import SQLiteSupport

/// An agent's directory that this process has locked until it releases the lock or exits.
package struct LockedAgentDirectory: Sendable {
    private let directory: AgentDirectory
    private let lock: any FileLock

    init(_ directory: AgentDirectory, _ files: PosixFileSystem) throws(DatabaseError) {
        self.directory = directory
        let path = directory.path + "/lock"
        let lock = try translated { () throws(FileSystemError) in try files.lock(path) }
        guard let lock else {
            throw Self.inUse(directory, by: try? files.open(path, create: false).read())
        }
        self.lock = lock
        // The process id is only for error messages, so it doesn't matter if a full disk prevents writing it.
        try? files.open(path, create: false).replace(with: "\(getpid())")
        // An agent of an earlier release, or another tool, may have the database open without holding this lock.
        if let process = Self.user(of: directory.database) {
            lock.release()
            throw Self.inUse(directory, by: process > 0 ? "\(process)" : nil)
        }
    }

    /// Opens the store's database, and creates it if it doesn't exist.
    ///
    /// A new database gets a random id. With `checksIntegrity`, a damaged database is refused.
    package func open(
        _ location: LocationID,
        checksIntegrity: Bool = true
    ) throws(DatabaseError) -> SQLiteAgentRows {
        var random = SystemRandomNumberGenerator()
        return try AgentFile.open(
            directory.database,
            location: location,
            instance: AgentFile.mintInstance(using: &random),
            checksIntegrity: checksIntegrity
        )
    }

    /// Releases the lock, which the caller must do only after closing the database.
    package func release() { lock.release() }

    private static func inUse(_ directory: AgentDirectory, by process: String?) -> DatabaseError {
        let process = process.flatMap { Int($0) }.map { "process \($0)" } ?? "another process"
        return DatabaseError(
            .busy,
            """
            \(directory.path) is in use by \(process), and only one agent can use a directory at a time; stop that \
            process, or choose another directory
            """
        )
    }

    /// Returns the process that holds SQLite's lock on a database, or 0 if its id isn't visible from this process.
    /// - Precondition: This process doesn't have the database open, because closing the file would drop its locks.
    private static func user(of database: String) -> pid_t? {
        let descriptor = Glibc.open(database, O_RDWR | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        var range = flock()
        range.l_type = Int16(F_WRLCK)
        range.l_whence = Int16(SEEK_SET)
        // SQLite locks this byte range (sqlite.org/fileformat2.html, "The Lock-Byte Page").
        range.l_start = 0x4000_0000
        range.l_len = 512
        guard fcntl(descriptor, F_GETLK, &range) == 0, range.l_type != Int16(F_UNLCK) else {
            return nil
        }
        return range.l_pid
    }
}

extension LogFile {
    fileprivate func read() throws(FileSystemError) -> String {
        String(decoding: try read(at: 0, count: 32), as: UTF8.self)
    }

    fileprivate func replace(with text: String) throws(FileSystemError) {
        let bytes = Array(text.utf8)
        try truncate(to: 0)
        try write(bytes.span.bytes, at: 0)
    }
}
