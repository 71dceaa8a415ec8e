import Dispatch
import Foundation
import Glibc
import NIOCore
package import RaftLog
import Replica

/// A file that records a halt, and prevents the node from restarting until an operator has cleared it.
///
/// Only the file's existence matters. Its text is for the operator, and may be truncated.
package struct HaltNote: Sendable, CustomStringConvertible {
    /// The node's data directory.
    package let directory: String
    /// The time and cause of the halt.
    package let reason: String

    package var description: String {
        """
        the node of \(directory) has halted: \(reason). Its disk may lack data that it has acknowledged to other \
        nodes. Replace it with a node that has a new name (`estoque cluster replace`); or, if the cause is known and \
        fixed, allow it to start again: estoque node clear-halt --data \(directory)
        """
    }

    /// Reads the halt note in a data directory, and returns nil if there is none.
    package init?(in directory: String) throws(FileSystemError) {
        let path = DataDirectory(path: directory).halted
        let fileSystem = PosixFileSystem()
        guard try fileSystem.exists(path) else { return nil }
        let bytes = try fileSystem.open(path, create: false).read(at: 0, count: Self.bytesMax)
        let text = String(decoding: bytes, as: UTF8.self).split(separator: "\n").first
        self.directory = directory
        reason = text.map(String.init) ?? "no reason was recorded"
    }

    private static let bytesMax = 4_096

    /// Writes a note if the halt needs an operator, and then calls `done` on the event loop.
    ///
    /// A failed disk may reject the write or hang, so the wait is limited to five seconds.
    static func leave(
        _ halt: ReplicaHalt,
        in directory: DataDirectory,
        on eventLoop: any EventLoop,
        then done: @escaping @Sendable () -> Void
    ) {
        guard halt.remedy == .admin else { return done() }
        let written = eventLoop.makePromise(of: Void.self)
        written.futureResult.whenComplete { _ in done() }
        let timeout = eventLoop.scheduleTask(in: .seconds(5)) { written.succeed() }
        DispatchQueue.global().async {
            try? write(halt, directory)
            timeout.cancel()
            written.succeed()
        }
    }

    private static func write(
        _ halt: ReplicaHalt,
        _ directory: DataDirectory
    ) throws(FileSystemError) {
        let fileSystem = PosixFileSystem()
        let file = try fileSystem.open(directory.halted, create: true)
        // Sync the directory first: the empty file already blocks a restart if the text can't be written.
        try fileSystem.syncDirectory(directory.path)
        let time = Date().formatted(Date.ISO8601FormatStyle())
        try file.write(Array("\(time) \(halt.explanation)\n".utf8).span.bytes, at: 0)
        try file.sync()
    }

    /// Removes the note, and evicts the node's files from the page cache so that the next start reads the actual disk.
    package func clear() throws(FileSystemError) {
        let fileSystem = PosixFileSystem()
        let data = DataDirectory(path: directory)
        for folder in [directory, data.log] {
            for name in try fileSystem.list(folder) { Self.forget("\(folder)/\(name)") }
        }
        try fileSystem.remove(data.halted)
        try fileSystem.syncDirectory(directory)
    }

    /// Evicts a file from the page cache, which after a failed write may hold data that never reached the disk.
    private static func forget(_ path: String) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
        close(descriptor)
    }
}
