import CChecksum
import Synchronization
import Threads

/// The CRC-32C of each page of a database and of its write-ahead log.
///
/// The checksums are in a separate file, so any SQLite can still open the database, and a write that the disk has lost
/// is detected too. The two files cannot change atomically, and need not: a checkpoint writes only pages that the log
/// has, and the log remains until both files are synced.
final class PageChecksums: Sendable {
    let pageBytes: Int
    /// The first damaged page that any connection has found.
    let damage = Monitor<DatabaseError?>(nil)
    /// The number of writes to the database and to its write-ahead log.
    let writes = Atomic(0)

    private let path: String
    private let checksums: ChecksumFile
    /// Whether a checkpoint has started to write; the lock is held while a page and its checksum may differ.
    private let isCheckpointing = Mutex(false)
    /// The checksums of the pages in the write-ahead log, by their byte offset in that log.
    private let frames = Mutex<[Int: UInt32]>([:])

    /// The slot that identifies the write-ahead log of an unfinished checkpoint; it is free because pages count from 1.
    private static let unfinished = 0
    /// The root page of the first table, which every transaction must change so that it identifies the database's state.
    private static let headerPage = 2

    /// Opens the checksums of a closed database, and drops them if a program that keeps none has changed the database.
    init(
        of path: String,
        newFilePageBytes: Int,
        in checksums: ChecksumFile,
        report: (ChecksumGap) -> Void
    ) throws(DatabaseError) {
        self.path = path
        self.checksums = checksums
        let storedPageBytes = try Self.pageBytes(of: path)
        pageBytes = storedPageBytes ?? newFilePageBytes
        let log = try WriteAheadLog(of: path + "-wal")
        if checksums.isEmpty {
            if storedPageBytes != nil { report(.missing) }
        } else if try !matchDatabase(beside: log) {
            report(.dropped)
            try checksums.removeAll()
        }
        var hidden = Set<Int>()
        try log?.forEachPage { number, offset, bytes in
            hidden.insert(number)
            bytes.withUnsafeBytes { wroteFrame($0, at: offset) }
        }
        // A checkpoint may have been interrupted at any of these pages; the next checkpoint writes them again.
        for page in hidden {
            guard let known = checksums[page], case let actual = try storedChecksum(page),
                actual != known
            else { continue }
            try checksums.set(page, to: actual)
        }
    }

    private static func pageBytes(of path: String) throws(DatabaseError) -> Int? {
        guard let field = try FileOperations.read(path, at: 16, count: 2), field.count == 2
        else { return nil }
        // SQLite writes 65,536 as 1.
        let bytes = Int(field[0]) << 8 | Int(field[1]) << 16
        return (512...65_536).contains(bytes) && bytes.nonzeroBitCount == 1 ? bytes : nil
    }

    private func matchDatabase(beside log: WriteAheadLog?) throws(DatabaseError) -> Bool {
        guard let header = try storedChecksum(Self.headerPage) else { return false }
        guard let copied = checksums[Self.unfinished] else {
            return header == checksums[Self.headerPage]
        }
        return copied == Self.name(of: log)
    }

    private static func name(of log: WriteAheadLog?) -> UInt32? {
        log?.salts.map { UInt32(truncatingIfNeeded: $0) }
    }

    private func storedChecksum(_ page: Int) throws(DatabaseError) -> UInt32? {
        let bytes = try FileOperations.read(path, at: (page - 1) * pageBytes, count: pageBytes)
        return bytes?.count == pageBytes ? bytes?.withUnsafeBytes(Self.checksum) : nil
    }

    private static func checksum(_ page: UnsafeRawBufferPointer) -> UInt32 {
        estoque_crc32c(0, page.baseAddress, page.count)
    }

    // MARK: - The database

    /// Returns whether a page matches its checksum, or has none; on a mismatch `reread` reads the page once more.
    func isValid(_ page: UnsafeRawBufferPointer, at offset: Int, reread: () -> Void) -> Bool {
        let number = offset / pageBytes + 1
        func matches() -> Bool { checksums[number].map { $0 == Self.checksum(page) } ?? true }
        if matches() { return true }
        // A checkpoint may have been writing this page, so check again under the lock.
        let isValid = isCheckpointing.withLock { _ in
            reread()
            return matches()
        }
        if !isValid { found("page \(number) of \(path)") }
        return isValid
    }

    /// Computes and stores the checksum of a page that has none, using `read` to load it; returns false if it has one.
    func adopt(
        _ page: UnsafeRawBufferPointer,
        at offset: Int,
        read: () -> Bool
    ) throws(DatabaseError) -> Bool {
        let number = offset / pageBytes + 1
        guard checksums[number] == nil else { return false }
        try isCheckpointing.withLock { (_) throws(DatabaseError) in
            if read() { try checksums.set(number, to: Self.checksum(page)) }
        }
        return true
    }

    /// Records a page's new checksum, and calls `write` to write the page.
    func writing(
        _ page: UnsafeRawBufferPointer,
        at offset: Int,
        write: () -> Bool
    ) throws(DatabaseError) {
        let number = offset / pageBytes + 1
        try isCheckpointing.withLock { (isCheckpointing) throws(DatabaseError) in
            if !isCheckpointing {
                try checksums.set(
                    Self.unfinished,
                    to: Self.name(of: WriteAheadLog(of: path + "-wal"))
                )
                // If a page reached the disk before this mark, the start after a power cut would take the file for
                // another program's, and drop all checksums.
                try checksums.sync()
                isCheckpointing = true
            }
            try checksums.buffer(number, as: Self.checksum(page))
            if !write() { try checksums.buffer(number, as: nil) }
        }
    }

    /// Removes the checksums of the pages beyond a new size, and calls `truncate` to shorten the database.
    ///
    /// Otherwise a scrubber that is in the middle of a pass would report those pages as damaged.
    func truncating(to bytes: Int, truncate: () -> Void) throws(DatabaseError) {
        try isCheckpointing.withLock { (_) throws(DatabaseError) in
            try checksums.removeAll(after: bytes / pageBytes)
            truncate()
        }
    }

    /// Marks the checkpoint as finished, after SQLite has copied the whole write-ahead log and synced the database.
    func synced() throws(DatabaseError) {
        try isCheckpointing.withLock { (isCheckpointing) throws(DatabaseError) in
            try checksums.set(Self.unfinished, to: nil)
            isCheckpointing = false
        }
        try checksums.sync()
    }

    // MARK: - The write-ahead log

    /// Records the checksum of a page in the write-ahead log, since SQLite verifies its own only after a crash.
    func wroteFrame(_ page: UnsafeRawBufferPointer, at offset: Int) {
        let checksum = Self.checksum(page)
        frames.withLock { $0[offset] = checksum }
    }

    func isValidFrame(_ page: UnsafeRawBufferPointer, at offset: Int) -> Bool {
        guard let checksum = frames.withLock({ $0[offset] }), checksum != Self.checksum(page) else {
            return true
        }
        found("the page at byte \(offset) of \(path)-wal")
        return false
    }

    private func found(_ page: String) {
        damage.update { $0 = $0 ?? DatabaseError(.corrupt, "\(page) is not what was written") }
    }
}
