/// The file system operations that the log needs.
///
/// ``PosixFileSystem`` calls the operating system, and `FaultyFileSystem` lives in memory and injects failures. So the
/// simulator crashes the same code that runs in production. All calls block, and belong on a thread that may wait for a
/// disk.
///
/// A path is plain text with `/` between its parts; the log only ever joins a directory and a name.
package protocol FileSystem: Sendable {
    /// Durably creates the directory and its parents, unless they already exist.
    func createDirectory(_ path: String) throws(FileSystemError)

    /// Opens a file for reading and writing; with `create`, a missing file is created empty.
    func open(_ path: String, create: Bool) throws(FileSystemError) -> any LogFile

    func exists(_ path: String) throws(FileSystemError) -> Bool

    /// Renames a file within its directory, replacing any file of that name; durable after ``syncDirectory(_:)``.
    func rename(_ old: String, to new: String) throws(FileSystemError)

    /// Removes a file; handles that are already open can still read it.
    func remove(_ path: String) throws(FileSystemError)

    /// The names in a directory, sorted.
    func list(_ directory: String) throws(FileSystemError) -> [String]

    /// Makes created, renamed and removed names durable.
    func syncDirectory(_ path: String) throws(FileSystemError)

    /// Takes an exclusive lock on the file, or returns nil if another process holds the lock.
    func lock(_ path: String) throws(FileSystemError) -> (any FileLock)?
}

/// An open file that is read and written at explicit offsets, so that threads can share it.
///
/// It closes when the last reference is released, so a reader never finds it closed.
package protocol LogFile: AnyObject, Sendable {
    /// The path that the file was opened with, for error messages.
    var path: String { get }

    /// Returns the file's length in bytes.
    func size() throws(FileSystemError) -> Int

    /// Returns `count` bytes from `offset`, or fewer if the file ends first.
    func read(at offset: Int, count: Int) throws(FileSystemError) -> [UInt8]

    /// Writes all of `bytes` at `offset`, lengthening the file if need be.
    func write(_ bytes: RawSpan, at offset: Int) throws(FileSystemError)

    /// The size of each write that ``writeZeros(from:to:)`` makes.
    var zeroChunkBytes: Int { get }

    /// Shortens or extends the file to `size` bytes.
    func truncate(to size: Int) throws(FileSystemError)

    /// Makes the contents durable (`fdatasync`).
    func sync() throws(FileSystemError)
}

/// A lock that keeps a second process out of a directory.
package protocol FileLock: AnyObject, Sendable {
    /// Releases the lock; later calls do nothing.
    func release()
}

extension LogFile {
    package var zeroChunkBytes: Int { 1 << 20 }

    /// Writes actual zeros over a range, one chunk at a time.
    ///
    /// A later `fdatasync` of that range then needs no metadata update, which makes it about three times cheaper than
    /// for space that was only reserved.
    package func writeZeros(from start: Int, to end: Int) throws(FileSystemError) {
        let zeros = [UInt8](repeating: 0, count: min(zeroChunkBytes, max(0, end - start)))
        var offset = start
        while offset < end {
            let count = min(zeros.count, end - offset)
            try write(zeros.span.bytes.extracting(first: count), at: offset)
            offset += count
        }
    }
}
