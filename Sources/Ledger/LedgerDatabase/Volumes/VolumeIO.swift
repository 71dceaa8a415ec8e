import Glibc
import SQLiteSupport
import Threads

/// Runs file operations on volumes, either directly or, for a disk that may hang, on an ``IOWorker`` with a timeout.
///
/// A shared disk hangs for all nodes at once. A reader that waited for it would hold its read transaction open, and
/// the write-ahead log would grow until no node could write.
struct VolumeIO: Sendable {
    var worker: IOWorker?

    func call<R: Sendable>(
        _ body: @escaping @Sendable () throws(DatabaseError) -> R
    ) throws(DatabaseError) -> R {
        guard let worker else { return try body() }
        guard let result = worker.call({ Result(catching: body) }) else { throw .archiveTimeout }
        return try result.get()
    }

    func later(_ body: @escaping @Sendable () -> Void) {
        if let worker { worker.later(body) } else { body() }
    }
}

/// An open file in the directory of volumes.
///
/// It is closed in order with the other calls, so a call that has timed out never finds its descriptor reused.
final class VolumeDescriptor: Sendable {
    let descriptor: Int32
    private let io: VolumeIO

    /// Opens the file with a blocking call; on failure it returns nil and leaves the reason in `errno`.
    init?(_ path: String, _ flags: Int32, by io: VolumeIO) {
        let descriptor = open(path, flags | O_CLOEXEC, 0o640)
        guard descriptor >= 0 else { return nil }
        (self.descriptor, self.io) = (descriptor, io)
    }

    deinit { io.later { [descriptor] in close(descriptor) } }
}

extension DatabaseError {
    static let archiveTimeout = DatabaseError(
        .volumeMissing,
        "the directory of volumes is not responding"
    )
}
