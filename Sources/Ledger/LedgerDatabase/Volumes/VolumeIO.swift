import Glibc
import SQLiteSupport
import Threads

/// How the files of a shelf are reached: by the thread that needs them, or by a courier where the disk may not answer.
///
/// Nodes share such a disk, so it is silent for all at once. Whoever waited for it would keep a reader from other
/// questions, and its read transaction would let the write-ahead log grow until no node writes.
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

/// An open file of a shelf; it is closed in its turn, so a call that was given up never finds another file under its number.
final class VolumeDescriptor: Sendable {
    let descriptor: Int32
    private let io: VolumeIO

    /// Blocks; nil leaves the reason in `errno`.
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
        "the directory of volumes doesn't answer"
    )
}
