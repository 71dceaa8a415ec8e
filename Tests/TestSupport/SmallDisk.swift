import Foundation
import Glibc

/// An in-memory file system (tmpfs) of limited size, which stays mounted as long as this object lives.
package final class SmallDisk: Sendable {
    package let path: String
    private let ballast: String

    /// A failed system call; mounting fails, for example, unless the process runs as root.
    package struct Failure: Error {
        package let reason: String

        /// Describes the failed call with the current `errno`.
        fileprivate init(_ what: String) {
            reason = "\(what): \(String(cString: strerror(errno)))"
        }
    }

    package init(bytes: Int) throws {
        path =
            FileManager.default.temporaryDirectory
            .appending(path: "estoque-disk-\(UUID().uuidString)").path
        ballast = path + "/ballast"
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        guard mount("tmpfs", path, "tmpfs", 0, "size=\(bytes)") == 0 else {
            let failure = Failure("mount")
            rmdir(path)
            throw failure
        }
    }

    deinit {
        // Some files may still be open, so detach lazily; the mount disappears when the last one closes.
        umount2(path, Int32(MNT_DETACH))
        rmdir(path)
    }

    /// Whether this process may mount a file system.
    package static var isAvailable: Bool { (try? SmallDisk(bytes: 1 << 20)) != nil }

    /// Uses up all free space, even while others are writing.
    package func fill() throws {
        let descriptor = open(ballast, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw Failure("open \(ballast)") }
        defer { close(descriptor) }
        let zeros = [UInt8](repeating: 0, count: 64 << 10)
        // Smaller writes fill the space in which a larger one doesn't fit.
        for count in [zeros.count, 4_096, 1] {
            while write(descriptor, zeros, count) > 0 {}
        }
    }

    /// Uses up all free space except `left` bytes; nothing else may write meanwhile.
    package func fill(leaving left: Int) throws {
        var status = statvfs()
        guard statvfs(path, &status) == 0 else { throw Failure("statvfs \(path)") }
        let freeBytes = Int(status.f_bavail) * Int(status.f_frsize) - left
        try Data(count: max(0, freeBytes)).write(to: URL(filePath: ballast))
    }

    /// Frees the space that `fill` used up.
    package func free() throws {
        try FileManager.default.removeItem(atPath: ballast)
    }
}
