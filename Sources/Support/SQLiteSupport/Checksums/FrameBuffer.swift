import CSQLite

/// Coalesces frames of the write-ahead log, which SQLite would write with two system calls each.
///
/// Only frames that commit nothing are buffered, and any other write flushes them first. So a transaction is complete
/// in the file, or has failed, before anyone can see it as committed.
struct FrameBuffer {
    typealias Write = (_ bytes: UnsafeRawBufferPointer, _ offset: Int) -> Int32

    private static let headerBytes = 24
    /// The buffer's size limit; with one more frame of any size, a write stays below the 128 KiB that SQLite's VFS
    /// accepts.
    private static let bytesMax = 60 << 10

    private let pageBytes: Int
    private var waiting: [UInt8] = []
    private var start = 0

    init(pageBytes: Int) { self.pageBytes = pageBytes }

    /// The byte range of the file that the buffered frames belong in.
    var extent: Range<Int> { start..<start + waiting.count }

    /// Buffers or performs a write from SQLite, and returns its SQLite result code.
    mutating func take(_ bytes: UnsafeRawBufferPointer, at offset: Int, _ write: Write) -> Int32 {
        let follows = offset == extent.upperBound
        let lacksPage = !waiting.count.isMultiple(of: Self.headerBytes + pageBytes)
        let mayWait = lacksPage ? follows && bytes.count == pageBytes : Self.commitsNothing(bytes)
        if !mayWait || !follows || !lacksPage && waiting.count >= Self.bytesMax {
            let code = flush(write)
            guard code == SQLITE_OK else { return code }
            guard mayWait else { return write(bytes, offset) }
            start = offset
        }
        waiting += bytes
        return SQLITE_OK
    }

    /// Writes the buffered frames; if that fails they stay buffered, so that no commit can be written ahead of them.
    mutating func flush(_ write: Write) -> Int32 {
        guard !waiting.isEmpty else { return SQLITE_OK }
        let code = waiting.withUnsafeBytes { write($0, start) }
        if code == SQLITE_OK { waiting.removeAll(keepingCapacity: true) }
        return code
    }

    /// Returns whether this is the header of a non-commit frame, in which the database size field is zero.
    private static func commitsNothing(_ header: UnsafeRawBufferPointer) -> Bool {
        header.count == headerBytes && header.loadUnaligned(fromByteOffset: 4, as: UInt32.self) == 0
    }
}

extension Connection {
    /// Runs a COMMIT with its write-ahead log frames coalesced, if the database uses `ChecksumVFS`.
    ///
    /// The caller must roll back a COMMIT that fails. Frames are buffered at no other time, because those of an
    /// abandoned transaction could overwrite a later one's.
    package func bufferingFrames(_ commit: () throws(DatabaseError) -> Void) throws(DatabaseError) {
        controlLog(.beginBuffering)
        defer { controlLog(.endBuffering) }
        try commit()
    }

    private func controlLog(_ control: ChecksummedFile.Control) {
        var log: ChecksummedFile.Handle?
        sqlite3_file_control(handle, "main", SQLITE_FCNTL_JOURNAL_POINTER, &log)
        _ = log?.pointee.pMethods?.pointee.xFileControl?(log, control.rawValue, nil)
    }
}
