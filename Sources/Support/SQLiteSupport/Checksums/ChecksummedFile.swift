import CLinux
import CSQLite
import Glibc
import Synchronization

/// A database file or write-ahead log that SQLite has opened, with its I/O methods wrapped to maintain checksums.
struct ChecksummedFile {
    typealias Handle = UnsafeMutablePointer<sqlite3_file>

    /// Custom file-control opcodes for the write-ahead log; SQLite leaves the numbers above 100 to applications.
    enum Control: Int32 {
        case beginBuffering = 1_000
        case endBuffering
    }

    /// The wrapped I/O methods; the `sqlite3_file` points at this first field, which is how `of` finds the wrapper.
    private var methods: sqlite3_io_methods
    private let base: UnsafePointer<sqlite3_io_methods>
    private let file: Handle
    private let checksums: PageChecksums
    private let isLog: Bool
    private var unsyncedBytes = 0
    /// The buffer for the write-ahead log's frames, which exists only during a commit.
    private var frameBuffer: FrameBuffer?

    /// The number of written bytes after which the file is synced early.
    ///
    /// If a checkpoint were synced only at its end, each sync of the Raft log could queue behind it for tens of
    /// milliseconds.
    private static let unsyncedBytesMax = 256 << 10

    /// This constant and the next are from https://www.sqlite.org/walformat.html.
    private static let firstReadMarkSlot: Int32 = 3
    private static let indexRegionBytes: Int32 = 32 << 10

    static func wrap(_ file: Handle, _ checksums: PageChecksums, isLog: Bool) {
        precondition(
            MemoryLayout<Self>.offset(of: \.methods) == 0,
            "`methods` must be the first stored property"
        )
        let base: UnsafePointer<sqlite3_io_methods> = file.pointee.pMethods
        var methods = base.pointee
        methods.xRead = {
            ChecksummedFile.of($0).pointee.read(.init(start: $1, count: Int($2)), at: Int($3))
        }
        methods.xWrite = {
            ChecksummedFile.of($0).pointee.write(.init(start: $1, count: Int($2)), at: Int($3))
        }
        methods.xTruncate = { ChecksummedFile.of($0).pointee.truncate(to: Int($1)) }
        methods.xSync = { ChecksummedFile.of($0).pointee.sync($1) }
        methods.xFileControl = { ChecksummedFile.of($0).pointee.control($1, $2) }
        methods.xShmLock = { ChecksummedFile.of($0).pointee.lockIndex($1, count: $2, flags: $3) }
        // If SQLite was built to memory-map databases, pages would bypass `read`. This makes it fall back to reading.
        methods.xFetch = { _, _, _, page in
            page?.pointee = nil
            return SQLITE_OK
        }
        methods.xClose = {
            let wrapper = ChecksummedFile.of($0)
            defer { wrapper.deinitialize(count: 1).deallocate() }
            return wrapper.pointee.base.pointee.xClose($0)
        }
        let wrapper = UnsafeMutablePointer<Self>.allocate(capacity: 1)
        wrapper.initialize(
            to: Self(methods: methods, base: base, file: file, checksums: checksums, isLog: isLog)
        )
        file.pointee.pMethods = UnsafePointer(wrapper).pointer(to: \.methods)
    }

    static func of(_ file: Handle?) -> UnsafeMutablePointer<ChecksummedFile> {
        guard let methods = file?.pointee.pMethods else {
            preconditionFailure("the file must be open")
        }
        return UnsafeMutableRawPointer(mutating: methods).assumingMemoryBound(to: Self.self)
    }

    var byteCount: Int {
        var count: sqlite3_int64 = 0
        return base.pointee.xFileSize(file, &count) == SQLITE_OK ? Int(count) : 0
    }

    func readUnchecked(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Int32 {
        base.pointee.xRead(file, bytes.baseAddress, Int32(bytes.count), Int64(offset))
    }

    mutating func read(_ bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Int32 {
        if frameBuffer?.extent.overlaps(offset..<offset + bytes.count) == true {
            let code = flush()
            guard code == SQLITE_OK else { return code }
        }
        // SQLite reads the database's header before it knows the page size, and reads page 1 whole afterwards.
        if !isLog, bytes.count != checksums.pageBytes, offset >= checksums.pageBytes {
            return readFromWholePages(bytes, at: offset)
        }
        var code = readUnchecked(bytes, at: offset)
        // A read of any other size is of a header. A page that can't be read counts as corrupt, like one that changed.
        guard bytes.count == checksums.pageBytes else { return code }
        let page = UnsafeRawBufferPointer(bytes)
        let isValid =
            isLog
            ? checksums.isValidFrame(page, at: offset)
            : checksums.isValid(page, at: offset) { code = readUnchecked(bytes, at: offset) }
        return isValid ? code : SQLITE_CORRUPT
    }

    /// Serves a read of part of a page from the whole page, which is verified.
    ///
    /// From 3.45 on SQLite reads only the used bytes of a long row's last overflow page.
    private mutating func readFromWholePages(
        _ bytes: UnsafeMutableRawBufferPointer,
        at offset: Int
    ) -> Int32 {
        withUnsafeTemporaryAllocation(byteCount: checksums.pageBytes, alignment: 8) { page in
            var (done, result) = (0, SQLITE_OK)
            while done < bytes.count {
                let start = (offset + done) % page.count
                let count = min(page.count - start, bytes.count - done)
                let code = read(page, at: offset + done - start)
                // SQLite expects a read beyond the end to fill the buffer with zeros, so the loop goes on.
                if result == SQLITE_OK { result = code }
                bytes[done..<done + count].copyBytes(from: page[start..<start + count])
                done += count
            }
            return result
        }
    }

    /// Locks slots of the write-ahead log's index, and reports the read marks as busy while the index can't be written.
    ///
    /// SQLite locks a read mark exclusively in order to change the index. On a full copy-on-write file system that
    /// would block the thread until there is space. If the mark is busy instead, a reader shares an older one, and
    /// a writer appends to the log, where it gets an ordinary error.
    private func lockIndex(_ slot: Int32, count: Int32, flags: Int32) -> Int32 {
        if slot >= Self.firstReadMarkSlot, flags == SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE {
            var header: UnsafeMutableRawPointer?
            _ = base.pointee.xShmMap(file, 0, Self.indexRegionBytes, 0, &header)
            if let header, !estoque_can_write_mapped_page(header) { return SQLITE_BUSY }
        }
        return base.pointee.xShmLock(file, slot, count, flags)
    }

    private mutating func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) -> Int32 {
        let code = isLog ? writeToLog(bytes, at: offset) : writePage(bytes, at: offset)
        guard code == SQLITE_OK else { return code }
        checksums.writes.wrappingAdd(1, ordering: .relaxed)
        unsyncedBytes += bytes.count
        guard unsyncedBytes >= Self.unsyncedBytesMax else { return code }
        unsyncedBytes = 0
        // Bypass `sync`: this is only early writeback, and must not mark the checkpoint as finished for the checksums.
        return base.pointee.xSync(file, SQLITE_SYNC_NORMAL | SQLITE_SYNC_DATAONLY)
    }

    private mutating func writeToLog(_ bytes: UnsafeRawBufferPointer, at offset: Int) -> Int32 {
        let code =
            frameBuffer?.take(bytes, at: offset) { [base, file] in base.write($0, to: file, at: $1)
            }
            ?? base.write(bytes, to: file, at: offset)
        if code == SQLITE_OK, bytes.count == checksums.pageBytes {
            checksums.wroteFrame(bytes, at: offset)
        }
        return code
    }

    private mutating func flush() -> Int32 {
        frameBuffer?.flush { [base, file] in base.write($0, to: file, at: $1) } ?? SQLITE_OK
    }

    private func writePage(_ page: UnsafeRawBufferPointer, at offset: Int) -> Int32 {
        var code = SQLITE_OK
        do throws(DatabaseError) {
            try checksums.writing(page, at: offset) {
                code = base.write(page, to: file, at: offset)
                return code == SQLITE_OK
            }
            return code
        } catch {
            return Self.code(of: error)
        }
    }

    private func truncate(to bytes: Int) -> Int32 {
        guard !isLog, bytes < byteCount else { return base.pointee.xTruncate(file, Int64(bytes)) }
        var code = SQLITE_OK
        do throws(DatabaseError) {
            try checksums.truncating(to: bytes) {
                code = base.pointee.xTruncate(file, Int64(bytes))
            }
            return code
        } catch {
            return Self.code(of: error)
        }
    }

    private static func code(of error: DatabaseError) -> Int32 {
        switch error.code {
        case .full: SQLITE_FULL
        case .fullAtSync: DatabaseError.syncCodes[0]
        case .tooManyFiles: SQLITE_CANTOPEN
        default: SQLITE_IOERR
        }
    }

    private mutating func control(_ number: Int32, _ argument: UnsafeMutableRawPointer?) -> Int32 {
        switch Control(rawValue: number) {
        case .beginBuffering: frameBuffer = FrameBuffer(pageBytes: checksums.pageBytes)
        case .endBuffering: frameBuffer = nil
        case nil: return base.pointee.xFileControl(file, number, argument)
        }
        return SQLITE_OK
    }

    private mutating func sync(_ flags: Int32) -> Int32 {
        var code = flush()
        if code == SQLITE_OK { code = base.pointee.xSync(file, flags) }
        guard code == SQLITE_OK, !isLog else { return code }
        do throws(DatabaseError) {
            try checksums.synced()
            return code
        } catch {
            return error.code == .full ? SQLITE_FULL : DatabaseError.syncCodes[0]
        }
    }
}

extension UnsafePointer<sqlite3_io_methods> {
    fileprivate func write(
        _ bytes: UnsafeRawBufferPointer,
        to file: ChecksummedFile.Handle,
        at offset: Int
    ) -> Int32 {
        pointee.xWrite(file, bytes.baseAddress, Int32(bytes.count), Int64(offset))
    }
}
