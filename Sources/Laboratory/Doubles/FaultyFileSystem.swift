package import RaftLog
import Synchronization
import Threads

/// An in-memory file system for tests and simulations, which crashes and fails on request.
///
/// It tracks what a program sees (the page cache) separately from what would survive a power cut. A write becomes
/// durable with the file's `sync`, and a file name with its directory's. As on Linux, a failed `sync` leaves its writes
/// readable but never durable, even if a later `sync` succeeds. After ``crash(_:)``, every file opened earlier fails.
package final class FaultyFileSystem: FileSystem {
    let disk: Mutex<SimulatedDisk>
    /// Syncs block on any path that contains this text.
    private let stalled = Monitor<String?>(nil)
    fileprivate let dueBeforeRead = Mutex<(@Sendable () -> Void)?>(nil)

    /// Creates a disk that durably holds the files of `image` (see ``image()``), and is empty by default.
    package init(image: [String: [UInt8]] = [:]) {
        disk = Mutex(SimulatedDisk(image: image))
    }

    package func createDirectory(_ path: String) throws(FileSystemError) {}

    package func open(_ path: String, create: Bool) throws(FileSystemError) -> any LogFile {
        try disk.withLock { disk throws(FileSystemError) in
            let node = try disk.openNode(path, create: create)
            return SimulatedFile(system: self, path: path, node: node, life: disk.life)
        }
    }

    package func exists(_ path: String) throws(FileSystemError) -> Bool {
        disk.withLock { $0.names[path] != nil }
    }

    package func rename(_ old: String, to new: String) throws(FileSystemError) {
        try disk.withLock { disk throws(FileSystemError) in
            guard let node = disk.names[old] else {
                throw FileSystemError(.rename, old, .notFound)
            }
            guard disk.hasSpaceForNames else { throw FileSystemError(.rename, old, .noSpace) }
            try disk.drawPower(.rename, old)
            disk.setName(old, nil)
            disk.setName(new, node)
            // A rename is atomic, so a crash keeps both name changes or neither.
            disk.joinLastTwoNameChanges()
        }
    }

    package func remove(_ path: String) throws(FileSystemError) {
        try disk.withLock { disk throws(FileSystemError) in
            guard disk.names[path] != nil else {
                throw FileSystemError(.remove, path, .notFound)
            }
            try disk.drawPower(.remove, path)
            disk.setName(path, nil)
        }
    }

    package func list(_ directory: String) throws(FileSystemError) -> [String] {
        let prefix = directory + "/"
        return disk.withLock { disk in
            disk.names.keys.filter { $0.hasPrefix(prefix) }
                .map { String($0.dropFirst(prefix.count)) }.sorted()
        }
    }

    package func syncDirectory(_ path: String) throws(FileSystemError) {
        waitWhileStalled(path)
        try disk.withLock { disk throws(FileSystemError) in
            try disk.drawPower(.syncDirectory, path)
            try disk.takeSyncFault(.syncDirectory, path)
            disk.commitNames()
        }
    }

    package func lock(_ path: String) throws(FileSystemError) -> (any FileLock)? {
        disk.withLock { disk in
            guard disk.locks.insert(path).inserted else { return nil }
            return SimulatedLock(system: self, path: path, life: disk.life)
        }
    }
}

// MARK: - Fault injection

extension FaultyFileSystem {
    /// How much of the unsynced data a crash loses.
    package enum Loss: Sendable {
        /// Only the process crashes, so nothing that was written is lost.
        case nothing
        /// A power cut that loses all unsynced data.
        case everything
        /// A power cut that keeps this many unsynced bytes, in the order in which they were written.
        case afterBytes(Int)
        /// A power cut that keeps a random subset of the unsynced sectors, chosen by a seed.
        case arbitrary(seed: UInt64)
    }

    /// Closes every open file and lock, as a process exit would, and loses unsynced data according to `loss`.
    package func crash(_ loss: Loss) { disk.withLock { $0.crash(loss) } }

    /// Makes one `sync` of a path containing `part` fail, after `successes` more have succeeded.
    package func failSync(after successes: Int = 0, of part: String = "") {
        disk.withLock { $0.syncFault = DiskFault(remaining: successes, part: part) }
    }

    /// Makes one write to a path containing `part` fail after it has written `keptBytes` bytes.
    package func failWrite(
        after successes: Int = 0,
        of part: String = "",
        keptBytes: Int = 0
    ) {
        disk.withLock {
            $0.writeFault = DiskFault(remaining: successes, part: part, keptBytes: keptBytes)
        }
    }

    /// Makes one write fail with "no space" even if it only overwrites, as on a copy-on-write file system.
    package func failWriteForSpace(after successes: Int, keptBytes: Int) {
        disk.withLock {
            $0.writeFault = DiskFault(
                remaining: successes,
                part: "",
                keptBytes: keptBytes,
                reason: .noSpace
            )
        }
    }

    /// Makes one `sync` of a path containing `part` fail with "no space".
    package func failSyncForSpace(of part: String) {
        disk.withLock { $0.syncFault = DiskFault(remaining: 0, part: part, reason: .noSpace) }
    }

    /// Cuts the power in the middle of a call that changes the disk, after `calls` more such calls have succeeded.
    ///
    /// From then on every such call fails, until ``crash(_:)`` decides what has survived.
    package func failPower(after calls: Int) {
        disk.withLock { $0.powerFault = DiskFault(remaining: calls, part: "") }
    }

    /// Whether the power has been cut, and ``crash(_:)`` hasn't been called yet.
    package var hasLostPower: Bool { disk.withLock { $0.hasLostPower } }

    /// Cancels every scheduled fault that hasn't happened yet.
    package func cancelFaults() {
        disk.withLock { disk in
            disk.syncFault = nil
            disk.writeFault = nil
            disk.powerFault = nil
        }
    }

    /// Blocks every `sync` of a path containing `part`, until this is called with `nil`.
    package func stallSyncs(of part: String?) { stalled.update { $0 = part } }

    fileprivate func waitWhileStalled(_ path: String) {
        stalled.wait { stalled -> Void? in
            guard let stalled, path.contains(stalled) else { return () }
            return nil
        }
    }

    /// Runs `body` just before the next read, to simulate a change that races with a reader.
    package func beforeNextRead(_ body: @escaping @Sendable () -> Void) {
        dueBeforeRead.withLock { $0 = body }
    }

    /// Limits the total size of all files, or removes the limit if `bytes` is nil.
    package func setCapacity(_ bytes: Int?) { disk.withLock { $0.capacityBytes = bytes } }

    /// Makes every later rename fail with "no space".
    package func refuseRenames() { disk.withLock { $0.hasSpaceForNames = false } }

    /// Flips bits of one byte of a file, on the disk and in the cache.
    package func corrupt(_ path: String, at offset: Int, flipping bits: UInt8) {
        disk.withLock { $0.corrupt(path, at: offset, flipping: bits) }
    }

    /// The number of bytes that are written but not yet synced.
    package var unsyncedBytes: Int { disk.withLock { $0.unsyncedBytes } }

    /// The total size of all files in bytes.
    package var usedBytes: Int { disk.withLock { $0.usedBytes } }

    /// The number of bytes that remain before the disk is full.
    package var freeBytes: Int {
        disk.withLock { disk in disk.capacityBytes.map { max(0, $0 - disk.usedBytes) } ?? .max }
    }

    /// Returns the contents of every file, including unsynced writes.
    package func image() -> [String: [UInt8]] { disk.withLock { $0.image() } }
}

/// An open file of the simulated disk, whose operations all fail after a crash.
private final class SimulatedFile: LogFile {
    let path: String
    private let system: FaultyFileSystem
    private let node: Int
    private let life: Int

    init(system: FaultyFileSystem, path: String, node: Int, life: Int) {
        self.system = system
        self.path = path
        self.node = node
        self.life = life
    }

    deinit { system.disk.withLock { if $0.life == life { $0.closeNode(node) } } }

    private func live<Result>(
        _ operation: FileSystemError.Operation,
        _ body: (inout SimulatedDisk) throws(FileSystemError) -> Result
    ) throws(FileSystemError) -> Result {
        try system.disk.withLock { disk throws(FileSystemError) in
            guard disk.life == life else {
                throw FileSystemError(operation, path, .other("the machine went down"))
            }
            return try body(&disk)
        }
    }

    func size() throws(FileSystemError) -> Int {
        try live(.stat) { disk throws(FileSystemError) in disk.contents(of: node).count }
    }

    func read(at offset: Int, count: Int) throws(FileSystemError) -> [UInt8] {
        system.dueBeforeRead.withLock { $0.take() }?()
        return try live(.read) { disk throws(FileSystemError) in
            Array(disk.contents(of: node).dropFirst(offset).prefix(count))
        }
    }

    func write(_ bytes: RawSpan, at offset: Int) throws(FileSystemError) {
        let bytes = bytes.withUnsafeBytes { Array($0) }
        try live(.write) { disk throws(FileSystemError) in
            try disk.write(bytes, to: node, at: offset, path: path)
        }
    }

    func truncate(to size: Int) throws(FileSystemError) {
        try live(.truncate) { disk throws(FileSystemError) in
            try disk.truncate(node, to: size, path: path)
        }
    }

    func sync() throws(FileSystemError) {
        system.waitWhileStalled(path)
        try live(.sync) { disk throws(FileSystemError) in try disk.sync(node, path: path) }
    }
}

/// A file lock on the simulated disk, which a crash releases.
private final class SimulatedLock: FileLock {
    private let system: FaultyFileSystem
    private let path: String
    private let life: Int

    init(system: FaultyFileSystem, path: String, life: Int) {
        self.system = system
        self.path = path
        self.life = life
    }

    deinit { release() }

    func release() {
        system.disk.withLock { disk in
            // After a crash the lock is already released, and may have a new owner.
            if disk.life == life { disk.locks.remove(path) }
        }
    }
}
