import Glibc
import RaftLog

/// Replaces an agent's database with a new one, using only renames inside the agent's directory.
///
/// The directory may be a mount point, or its parent may be read-only, so it can't be renamed itself.
/// Several files move, and the names of the subdirectories record how far that has come:
///
/// | what exists | meaning |
/// |---|---|
/// | `next/` | The new database is being prepared. The old one is untouched. |
/// | `next/old/` | The swap has begun. The database files in the directory are old, and move in here. |
/// | `next.ready/` | All old files have left. `old/` becomes `old-N/`, and the new files move up. |
///
/// The caller holds the lock of the agent's directory.
struct DatabaseSwap {
    /// The files that belong to one database.
    ///
    /// The admin token and the cached grants are replaced too, because a clone of the database shares them.
    private static let fileNames =
        ["", "-wal", "-shm", "-journal", "-facts"].map { "agent.sqlite" + $0 } + [
            "ledger-id", "admin.token", "access.json", "count-lists",
        ]

    private let path: String
    private let files: any FileSystem

    init(in directory: AgentDirectory, files: any FileSystem = PosixFileSystem()) {
        path = directory.path
        self.files = files
    }

    /// The directory in which the new database is prepared.
    var next: AgentDirectory { AgentDirectory(path + "/next") }

    private var old: String { next.path + "/old" }
    private var ready: String { path + "/next.ready" }

    func hasBegun() throws(FileSystemError) -> Bool {
        try files.exists(old) ? true : files.exists(ready)
    }

    /// Fails if this user could not rename the files later.
    func checkPermissions() throws(FileSystemError) {
        for directory in [path, next.path] where access(directory, W_OK) != 0 {
            throw FileSystemError(.write, directory, .other(String(cString: strerror(errno))))
        }
    }

    /// Commits to the swap: from now on ``finish()`` completes it, also after a crash.
    func begin() throws(FileSystemError) { try files.createDirectory(old) }

    /// Completes a swap that has begun.
    /// - Returns: The directory to which this call moved the old database, or nil if it moved none.
    @discardableResult
    func finish() throws(FileSystemError) -> String? {
        if try files.exists(old) {
            try moveDatabase(from: path, to: old)
            try files.rename(next.path, to: ready)
            try files.syncDirectory(path)
        }
        guard try files.exists(ready) else { return nil }
        var movedTo: String?
        if try files.exists(ready + "/old"), try !files.list(ready + "/old").isEmpty {
            let name = oldDirectory(try lastOldNumber() + 1)
            try files.rename(ready + "/old", to: name)
            movedTo = name
        }
        try moveDatabase(from: ready, to: path)
        if try files.exists(ready + "/lock") { try files.remove(ready + "/lock") }
        for directory in [ready + "/old", ready] where rmdir(directory) != 0 && errno != ENOENT {
            throw FileSystemError(.remove, directory, .other(String(cString: strerror(errno))))
        }
        try files.syncDirectory(path)
        return movedTo
    }

    /// The directory of the database that was replaced last, if there is one.
    func lastOldDirectory() throws(FileSystemError) -> String? {
        let number = try lastOldNumber()
        return number > 0 ? oldDirectory(number) : nil
    }

    private func oldDirectory(_ number: Int) -> String { "\(path)/old-\(number)" }

    private func lastOldNumber() throws(FileSystemError) -> Int {
        let numbers = try files.list(path).compactMap {
            $0.hasPrefix("old-") ? UInt32($0.dropFirst(4)) : nil
        }
        return Int(numbers.max() ?? 0)
    }

    private func moveDatabase(from source: String, to target: String) throws(FileSystemError) {
        for name in Self.fileNames where try files.exists("\(source)/\(name)") {
            try files.rename("\(source)/\(name)", to: "\(target)/\(name)")
        }
        try files.syncDirectory(target)
        try files.syncDirectory(source)
    }
}
