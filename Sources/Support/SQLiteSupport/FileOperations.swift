import Glibc

/// The file system calls that SQLite leaves to its caller, with failures reported as ``DatabaseError``.
package enum FileOperations {
    /// Makes the entry of a file that was just created durable.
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

    /// Up to so many bytes of a file; nil when there is none.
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

    /// Writes a small file over what is there, durably.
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

    /// Removes a file of which nothing is expected, not even that it is there.
    package static func removeIfThere(_ path: String) { unlink(path) }

    /// The room that the file system of a file has left for this process.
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
        // After a sync that failed, what had been written may be gone: trying again is no cure.
        var kind = DatabaseError.Code(errno: code)
        if call == "fsync" { kind = kind == .full ? .fullAtSync : .io }
        return DatabaseError(kind, "\(call) \(path): \(String(cString: strerror(code)))")
    }
}

extension DatabaseError.Code {
    /// Of a call to the system that has failed.
    init(errno code: Int32) {
        switch code {
        case ENOSPC, EDQUOT: self = .full
        case EMFILE, ENFILE: self = .tooManyFiles
        default: self = .io
        }
    }
}
