import Dispatch
import Foundation
import Glibc
import NIOCore
package import RaftLog
import Replica

/// What a data directory remembers of a halt, so that no start undoes it before a person has looked.
///
/// That the file is there is what counts; its text is for people, and may be cut off.
package struct HaltNote: Sendable, CustomStringConvertible {
    /// Of the node.
    package let directory: String
    /// When it halted, and why.
    package let reason: String

    package var description: String {
        "the node of \(directory) has halted: \(reason). What is on its disk may not be what it has promised "
            + "the others. Let a new node with a new name take its place (`estoque cluster replace`); or, if "
            + "the cause is known and mended, let it start again: estoque node clear-halt --data \(directory)"
    }

    /// The note in a directory; nil when there is none.
    package init?(in directory: String) throws(FileSystemError) {
        let path = DataDirectory(path: directory).halted
        let fileSystem = PosixFileSystem()
        guard try fileSystem.exists(path) else { return nil }
        let bytes = try fileSystem.open(path, create: false).read(at: 0, count: Self.bytesMax)
        let text = String(decoding: bytes, as: UTF8.self).split(separator: "\n").first
        self.directory = directory
        reason = text.map(String.init) ?? "nothing more is known"
    }

    private static let bytesMax = 4_096

    /// Leaves a note of a halt that a person must look at, and calls `done` on the loop.
    ///
    /// A disk that failed may not take it, or not answer at all: that is waited for a few seconds.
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
        // Its name alone says enough, if the disk takes no more.
        try fileSystem.syncDirectory(directory.path)
        let time = Date().formatted(Date.ISO8601FormatStyle())
        try file.write(Array("\(time) \(halt.explanation)\n".utf8).span.bytes, at: 0)
        try file.sync()
    }

    /// Takes the note away; the next start reads what the disk has, and nothing that the system remembers of it.
    package func clear() throws(FileSystemError) {
        let fileSystem = PosixFileSystem()
        let data = DataDirectory(path: directory)
        for folder in [directory, data.log] {
            for name in try fileSystem.list(folder) { Self.forget("\(folder)/\(name)") }
        }
        try fileSystem.remove(data.halted)
        try fileSystem.syncDirectory(directory)
    }

    /// After a failed write the system may go on showing what never came to the disk.
    private static func forget(_ path: String) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
        close(descriptor)
    }
}
