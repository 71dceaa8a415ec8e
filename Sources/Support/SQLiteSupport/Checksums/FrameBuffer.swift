import CSQLite

/// Coalesces frames of the write-ahead log, which SQLite would write with two system calls each.
///
/// Only frames that commit nothing are buffered, and any other write flushes them first. So a transaction is complete
/// in the file, or has failed, before anyone can see it as committed.
struct FrameBuffer {
    typealias Write = (_ bytes: UnsafeRawBufferPointer, _ offset: Int) -> Int32

    private static let headerBytes = 24
    /// With one more frame, of any size, it is below the 128 KiB that SQLite's own files take at once.
    private static let bytesMax = 60 << 10

    private let pageBytes: Int
    private var waiting: [UInt8] = []
    private var start = 0

    init(pageBytes: Int) { self.pageBytes = pageBytes }

    /// Where in the file that belongs which waits.
    var extent: Range<Int> { start..<start + waiting.count }

    /// Takes a write of SQLite's, and gives its result code.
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

    /// What could not be written goes on waiting, so that no commit can pass it.
    mutating func flush(_ write: Write) -> Int32 {
        guard !waiting.isEmpty else { return SQLITE_OK }
        let code = waiting.withUnsafeBytes { write($0, start) }
        if code == SQLITE_OK { waiting.removeAll(keepingCapacity: true) }
        return code
    }

    /// A header's second number is the size of the database if its frame commits, and else zero.
    private static func commitsNothing(_ header: UnsafeRawBufferPointer) -> Bool {
        header.count == headerBytes && header.loadUnaligned(fromByteOffset: 4, as: UInt32.self) == 0
    }
}

extension Connection {
    /// Runs a COMMIT whose frames are gathered, if the file is guarded; one that fails must be rolled back.
    ///
    /// At no other time may frames wait: those of a transaction that was given up would be written over a later one's.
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
