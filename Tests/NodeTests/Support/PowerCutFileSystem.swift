import Foundation
import RaftLog
import Synchronization

/// The real file system, with a simulated power cut at a chosen operation.
///
/// From that operation on, all changes fail. ``restore(keepingNames:)`` then undoes what a real power cut could lose:
/// all but the first few unsynced directory changes, and all unsynced writes to files.
final class PowerCutFileSystem: FileSystem {
    private let real = PosixFileSystem()
    private let state = Mutex(State())

    private struct State {
        var callsLeft = Int.max
        var isCut = false
        var calls = 0
        /// The actions that undo the unsynced directory changes, in the order in which the changes were made.
        var undo: [@Sendable () -> Void] = []
        var backups: [String] = []
        /// The last synced contents of each file that has been written since.
        var unsynced: [String: [UInt8]] = [:]
    }

    /// Cuts the power after this many more modifying operations.
    func cut(after calls: Int) { state.withLock { $0.callsLeft = calls } }

    var isCut: Bool { state.withLock { $0.isCut } }
    /// The number of modifying operations so far.
    var calls: Int { state.withLock { $0.calls } }
    /// The number of unsynced directory changes, which a power cut could undo.
    var pendingNames: Int { state.withLock { $0.undo.count } }

    /// Discards unsynced writes and all but the first `kept` unsynced directory changes, and restores the power.
    func restore(keepingNames kept: Int) {
        let state = self.state.withLock { state in
            let old = state
            state = State()
            return old
        }
        for undo in state.undo.dropFirst(kept).reversed() { undo() }
        for (path, bytes) in state.unsynced where FileManager.default.fileExists(atPath: path) {
            try? Data(bytes).write(to: URL(filePath: path))
        }
        for backup in state.backups { unlink(backup) }
    }

    fileprivate func draw(
        _ operation: FileSystemError.Operation,
        _ path: String
    )
        throws(FileSystemError)
    {
        let isCut = state.withLock { state in
            if state.callsLeft <= 0 { state.isCut = true }
            state.callsLeft -= 1
            state.calls += 1
            return state.isCut
        }
        if isCut { throw FileSystemError(operation, path, .other("the power is gone")) }
    }

    private func note(_ undo: @escaping @Sendable () -> Void) {
        state.withLock { $0.undo.append(undo) }
    }

    /// Creates a hard link to a file outside its directory so that it can be restored; returns nil if it doesn't exist.
    private func backUp(_ path: String) -> String? {
        let home = URL(filePath: path).deletingLastPathComponent().deletingLastPathComponent()
        let backup = home.appending(path: "backup-\(UUID().uuidString)").path
        guard link(path, backup) == 0 else { return nil }
        state.withLock { $0.backups.append(backup) }
        return backup
    }

    fileprivate func willWrite(_ path: String, _ file: any LogFile) throws(FileSystemError) {
        let isKnown = state.withLock { $0.unsynced[path] != nil }
        guard !isKnown else { return }
        let bytes = try file.read(at: 0, count: try file.size())
        state.withLock { $0.unsynced[path] = bytes }
    }

    fileprivate func didSync(_ path: String) {
        state.withLock { $0.unsynced[path] = nil }
    }

    // MARK: FileSystem

    func createDirectory(_ path: String) throws(FileSystemError) {
        try real.createDirectory(path)
    }

    func open(_ path: String, create: Bool) throws(FileSystemError) -> any LogFile {
        let wasThere = try real.exists(path)
        let isNew = create && !wasThere
        if isNew { try draw(.open, path) }
        let file = try real.open(path, create: create)
        if isNew { note { unlink(path) } }
        return PowerCutFile(file, on: self)
    }

    func exists(_ path: String) throws(FileSystemError) -> Bool { try real.exists(path) }

    func rename(_ old: String, to new: String) throws(FileSystemError) {
        try draw(.rename, old)
        let replaced = backUp(new)
        try real.rename(old, to: new)
        note {
            _ = Glibc.rename(new, old)
            if let replaced { link(replaced, new) }
        }
    }

    func remove(_ path: String) throws(FileSystemError) {
        try draw(.remove, path)
        let removed = backUp(path)
        try real.remove(path)
        note {
            if let removed { link(removed, path) }
        }
    }

    func list(_ directory: String) throws(FileSystemError) -> [String] {
        try real.list(directory)
    }

    func syncDirectory(_ path: String) throws(FileSystemError) {
        try draw(.syncDirectory, path)
        state.withLock { $0.undo = [] }
    }

    func lock(_ path: String) throws(FileSystemError) -> (any FileLock)? { try real.lock(path) }
}

private final class PowerCutFile: LogFile {
    private let file: any LogFile
    private let system: PowerCutFileSystem

    init(_ file: any LogFile, on system: PowerCutFileSystem) {
        self.file = file
        self.system = system
    }

    var path: String { file.path }

    func size() throws(FileSystemError) -> Int { try file.size() }

    func read(at offset: Int, count: Int) throws(FileSystemError) -> [UInt8] {
        try file.read(at: offset, count: count)
    }

    func write(_ bytes: RawSpan, at offset: Int) throws(FileSystemError) {
        try system.draw(.write, path)
        try system.willWrite(path, file)
        try file.write(bytes, at: offset)
    }

    func truncate(to size: Int) throws(FileSystemError) {
        try system.draw(.truncate, path)
        try system.willWrite(path, file)
        try file.truncate(to: size)
    }

    func sync() throws(FileSystemError) {
        try system.draw(.sync, path)
        system.didSync(path)
    }
}
