package import LedgerStore
import RaftLog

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
    /// - Throws: Who has it, or why it can't be made.
    package func take() throws(StoreError) -> HeldDirectory {
        try translated { () throws(FileSystemError) in try files.createDirectory(path) }
        return try HeldDirectory(self, files)
    }

    /// Takes a directory that must have a database.
    package func takeExisting() throws(StoreError) -> HeldDirectory {
        guard try exists(database) else {
            throw StoreError(.notAStore, "there is no agent's database in \(path)")
        }
        return try HeldDirectory(self, files)
    }

    package func takeIfThere() throws(StoreError) -> HeldDirectory? {
        try exists(path) ? HeldDirectory(self, files) : nil
    }

    /// Where a directory is made anew before it takes this one's place.
    package var next: AgentDirectory { AgentDirectory(path + ".next") }

    /// Renames the directory out of the way, under a name that is free; nil: there is none.
    ///
    /// - Returns: The name.
    package func putAside() throws(StoreError) -> AgentDirectory? {
        guard try exists(path) else { return nil }
        for number in 1...Self.asideMax {
            let aside = AgentDirectory("\(path).old-\(number)")
            if try exists(aside.path) { continue }
            try move(to: aside)
            return aside
        }
        throw StoreError(.sqlite, "\(path): \(Self.asideMax) old directories are kept already")
    }

    /// Renames the directory, durably; both names are in the same one.
    package func move(to other: AgentDirectory) throws(StoreError) {
        try translated { () throws(FileSystemError) in
            try files.rename(path, to: other.path)
            let parent = path.lastIndex(of: "/").map { String(path[..<$0]) }
            try files.syncDirectory(parent.map { $0.isEmpty ? "/" : $0 } ?? ".")
        }
    }

    private static let asideMax = 1_000

    private func exists(_ path: String) throws(StoreError) -> Bool {
        try translated { () throws(FileSystemError) in try files.exists(path) }
    }
}

/// Does something with files; what is wrong with them is the store's to say.
func translated<Value>(_ body: () throws(FileSystemError) -> Value) throws(StoreError) -> Value {
    do throws(FileSystemError) {
        return try body()
    } catch {
        throw StoreError(error.reason == .noSpace ? .full : .io, error.description)
    }
}
