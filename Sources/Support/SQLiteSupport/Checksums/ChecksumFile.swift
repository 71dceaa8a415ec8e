import Glibc
import Synchronization

/// A file of 32-bit checksums, each stored with its complement so that a damaged or unwritten one reads as unknown.
///
/// Any thread may read, but only one at a time may write.
final class ChecksumFile: Sendable {
    /// Buffered checksums at consecutive indexes that are not yet written to the file, in their stored form.
    private struct Run {
        var first = 0
        var numbers: [UInt64] = []

        var indices: Range<Int> { first..<first + numbers.count }
    }

    private static let runMax = 512

    private let descriptor: Int32
    private let path: String
    private let buffered = Mutex(Run())

    init(_ path: String) throws(DatabaseError) {
        let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o640)
        guard descriptor >= 0 else { throw FileOperations.failure("open", path) }
        self.descriptor = descriptor
        self.path = path
    }

    deinit { close(descriptor) }

    /// Whether nothing was ever stored in the file.
    var isEmpty: Bool { lseek(descriptor, 0, SEEK_END) == 0 }

    subscript(index: Int) -> UInt32? {
        let known = buffered.withLock { $0.indices ~= index ? $0.numbers[index - $0.first] : nil }
        var stored = known ?? 0
        guard known != nil || pread(descriptor, &stored, 8, 8 * index) == 8 else { return nil }
        let number = UInt32(truncatingIfNeeded: UInt64(littleEndian: stored))
        return stored == Self.stored(number) ? number : nil
    }

    /// Sets a checksum in memory, where readers see it at once; it is written with its neighbours, by the next `set` at
    /// the latest.
    ///
    /// Buffering the same index as the previous call can't fail.
    func buffer(_ index: Int, as number: UInt32?) throws(DatabaseError) {
        let stored = number.map(Self.stored) ?? 0
        let isTaken = buffered.withLock { run in
            if run.indices ~= index {
                run.numbers[index - run.first] = stored
            } else {
                guard index == run.indices.upperBound, run.numbers.count < Self.runMax
                else { return false }
                run.numbers.append(stored)
            }
            return true
        }
        guard !isTaken else { return }
        try flush()
        buffered.withLock { $0 = Run(first: index, numbers: [stored]) }
    }

    /// Writes a checksum to the file, after flushing all buffered ones.
    func set(_ index: Int, to number: UInt32?) throws(DatabaseError) {
        try flush()
        try write(Run(first: index, numbers: [number.map(Self.stored) ?? 0]))
    }

    /// Writes the buffered checksums, outside the lock so that readers don't wait for the disk.
    private func flush() throws(DatabaseError) {
        try write(buffered.withLock { $0 })
        buffered.withLock { $0.numbers = [] }
    }

    private func write(_ run: Run) throws(DatabaseError) {
        var done = 0
        // A disk that fills up accepts part of a write, and reports the error only on the next write.
        while done < 8 * run.numbers.count {
            let taken = run.numbers.withUnsafeBytes {
                pwrite(
                    descriptor,
                    $0.baseAddress?.advanced(by: done),
                    $0.count - done,
                    8 * run.first + done
                )
            }
            guard taken > 0 else { throw FileOperations.failure("write", path) }
            done += taken
        }
    }

    /// Removes the checksums after `index`.
    func removeAll(after index: Int) throws(DatabaseError) {
        try flush()
        let bytes = 8 * (index + 1)
        guard lseek(descriptor, 0, SEEK_END) > bytes, ftruncate(descriptor, bytes) != 0 else {
            return
        }
        throw FileOperations.failure("truncate", path)
    }

    func removeAll() throws(DatabaseError) {
        buffered.withLock { $0.numbers = [] }
        guard ftruncate(descriptor, 0) == 0 else { throw FileOperations.failure("truncate", path) }
        try sync()
    }

    func sync() throws(DatabaseError) {
        guard fdatasync(descriptor) == 0 else { throw FileOperations.failure("fsync", path) }
    }

    private static func stored(_ number: UInt32) -> UInt64 {
        (UInt64(~number) << 32 | UInt64(number)).littleEndian
    }
}
