import Glibc

/// The file system calls that SQLite leaves to its caller, with failures reported as ``DatabaseError``.
package enum FileOperations {
    /// Syncs the directory that contains `path`, which makes a newly created file's name durable.
    package static func sync(containing path: String) throws(DatabaseError) {
        try withDescriptor(of: parent(of: path)) { descriptor, path throws(DatabaseError) in
            guard fsync(descriptor) == 0 else { throw failure("fsync", path) }
        }
    }

    /// Makes the contents of a file durable.
    package static func syncContents(of path: String) throws(DatabaseError) {
        try withDescriptor(of: path) { descriptor, path throws(DatabaseError) in
            guard fsync(descriptor) == 0 else { throw failure("fsync", path) }
        }
    }

    /// Evicts a file from the page cache, so that the next read shows what the disk really holds.
    ///
    /// After a failed sync the kernel may keep serving data that it will never write. A missing file is ignored.
    package static func evictFromCache(_ path: String) throws(DatabaseError) {
        guard access(path, F_OK) == 0 else { return }
        try withDescriptor(of: path) { descriptor, path throws(DatabaseError) in
            // Only clean pages can be evicted.
            guard fdatasync(descriptor) == 0 else { throw failure("fsync", path) }
            posix_fadvise(descriptor, 0, 0, POSIX_FADV_DONTNEED)
        }
    }

    /// Reads up to `count` bytes of a file at `offset`; returns nil if the file doesn't exist.
    package static func read(
        _ path: String,
        at offset: Int,
        count: Int
    ) throws(DatabaseError) -> [UInt8]? {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            throw failure("open", path)
        }
        defer { close(descriptor) }
        var bytes = [UInt8](repeating: 0, count: count)
        let found = pread(descriptor, &bytes, count, off_t(offset))
        guard found >= 0 else { throw failure("read", path) }
        return Array(bytes.prefix(found))
    }

    /// Durably writes a small file, overwriting any existing contents in place.
    package static func write(_ bytes: [UInt8], to path: String) throws(DatabaseError) {
        let isNew = access(path, F_OK) != 0
        let descriptor = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o640)
        guard descriptor >= 0 else { throw failure("open", path) }
        defer { close(descriptor) }
        guard pwrite(descriptor, bytes, bytes.count, 0) == bytes.count else {
            throw failure("write", path)
        }
        guard fdatasync(descriptor) == 0 else { throw failure("fsync", path) }
        if isNew { try sync(containing: path) }
    }

    /// Removes a file, and ignores all errors, including a missing file.
    package static func removeIfThere(_ path: String) { unlink(path) }

    /// Returns the free bytes available to this process on the file system that contains `path`.
    package static func freeBytes(at path: String) throws(DatabaseError) -> Int {
        var status = statvfs()
        let directory = parent(of: path)
        guard statvfs(directory, &status) == 0 else { throw failure("statvfs", directory) }
        let (bytes, overflow) = UInt64(status.f_bavail)
            .multipliedReportingOverflow(by: UInt64(status.f_frsize))
        return overflow ? .max : Int(clamping: bytes)
    }

    package static func parent(of path: String) -> String {
        let parent = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
        return parent.isEmpty ? "/" : parent
    }

    private static func withDescriptor(
        of path: String,
        _ body: (Int32, String) throws(DatabaseError) -> Void
    ) throws(DatabaseError) {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { throw failure("open", path) }
        defer { close(descriptor) }
        try body(descriptor, path)
    }

    package static func failure(_ call: String, _ path: String) -> DatabaseError {
        let code = errno
        // After a failed sync the written data may be lost, so the error must not look like one that can be retried.
        var kind = DatabaseError.Code(errno: code)
        if call == "fsync" { kind = kind == .full ? .fullAtSync : .io }
        return DatabaseError(kind, "\(call) \(path): \(String(cString: strerror(code)))")
    }
}

extension DatabaseError.Code {
    /// Classifies the `errno` of a failed system call.
    init(errno code: Int32) {
        switch code {
        case ENOSPC, EDQUOT: self = .full
        case EMFILE, ENFILE: self = .tooManyFiles
        default: self = .io
        }
    }
}
