/// A write-ahead log, read without SQLite but as SQLite reads it when it opens a database.
///
/// The format is described at https://www.sqlite.org/fileformat2.html#walformat.
package struct WriteAheadLog {
    private static let headerBytes = 32
    private static let frameHeaderBytes = 24

    /// The header's two salts, which change whenever the write-ahead log restarts; nil if the header is damaged.
    package private(set) var salts: UInt64?
    private let path: String
    private let header: [UInt8]
    private var pageBytes = 0
    /// The checksum of the header, from which that of the first frame continues.
    private var checksum = Checksum()

    /// Reads the header; returns nil if the write-ahead log is missing or empty.
    package init?(of path: String) throws(DatabaseError) {
        guard let header = try FileOperations.read(path, at: 0, count: Self.headerBytes),
            !header.isEmpty
        else { return nil }
        self.path = path
        self.header = header
        guard header.count == Self.headerBytes, header[..<4].bigEndian & ~1 == 0x377F_0682
        else { return }
        pageBytes = Int(header[8..<12].bigEndian)
        checksum.isBigEndian = header[3] & 1 == 1
        checksum.add(header[..<24])
        guard checksum.value == header[24...].bigEndian, (512...65_536).contains(pageBytes)
        else { return }
        salts = header[16..<24].bigEndian
    }

    /// Returns whether SQLite would find a committed transaction in this log; if not, it reads only the database file.
    package func hasTransaction() throws(DatabaseError) -> Bool {
        var checksum = checksum
        var offset = Self.headerBytes
        while let frame = try nextFrame(&offset), frame.salts == salts, frame.page != 0,
            checksum.accepts(frame)
        {
            if frame.commits { return true }
        }
        return false
    }

    /// Calls `body` for each page written since the write-ahead log last restarted, with its page number and byte
    /// offset.
    func forEachPage(
        _ body: (_ number: Int, _ offset: Int, ArraySlice<UInt8>) -> Void
    ) throws(DatabaseError) {
        var offset = Self.headerBytes
        while let frame = try nextFrame(&offset), frame.salts == salts, frame.page != 0 {
            body(frame.page, offset - pageBytes, frame.content)
        }
    }

    /// Returns whether damage to a database's write-ahead log would make SQLite drop transactions that were synced.
    ///
    /// SQLite treats the first frame with a wrong checksum as the end of the log. That is right after a power cut,
    /// which tears the last transaction. But if every transaction is synced, the next one starts only once the previous
    /// one is complete. So frames of a later transaction show that the damage came afterwards, and that SQLite would
    /// silently drop durable data.
    ///
    /// The database must sync every transaction, and must not be open in any connection.
    package static func hasLostTransactions(of database: String) throws(DatabaseError) -> Bool {
        // A commit whose sync failed may still be in the page cache, and must not be taken for durable.
        try FileOperations.evictFromCache(database + "-wal")
        guard let log = try WriteAheadLog(of: database + "-wal"), log.header.count == headerBytes,
            log.header.contains(where: { $0 != 0 })
        else { return false }
        // The header is synced before any frame is written, so a bad header is damage and not a torn write.
        guard let salts = log.salts else { return true }
        var checksum = log.checksum
        var offset = headerBytes
        // `isWhole` holds until the first damaged frame; `hasEnded` is set once a commit frame is seen from there on.
        var isWhole = true
        var hasEnded = false
        while let frame = try log.nextFrame(&offset) {
            isWhole = isWhole && frame.salts == salts && checksum.accepts(frame)
            guard !isWhole, frame.salts == salts else { continue }
            if hasEnded { return true }
            hasEnded = frame.commits
        }
        return false
    }

    /// Reads the frame at `offset` and advances past it; returns nil at the end, or if the header is damaged.
    private func nextFrame(_ offset: inout Int) throws(DatabaseError) -> Frame? {
        let count = Self.frameHeaderBytes + pageBytes
        guard salts != nil, let bytes = try FileOperations.read(path, at: offset, count: count),
            bytes.count == count
        else { return nil }
        offset += count
        return Frame(bytes: bytes)
    }

    /// One written page, with its frame header.
    private struct Frame {
        let bytes: [UInt8]

        var page: Int { Int(bytes[..<4].bigEndian) }
        /// Only a transaction's commit frame has a nonzero database size.
        var commits: Bool { bytes[4..<8].bigEndian != 0 }
        var salts: UInt64 { bytes[8..<16].bigEndian }
        var checksum: UInt64 { bytes[16..<24].bigEndian }
        var content: ArraySlice<UInt8> { bytes[WriteAheadLog.frameHeaderBytes...] }
    }

    /// SQLite's running checksum, which is carried from frame to frame.
    private struct Checksum {
        var isBigEndian = false
        private var first: UInt32 = 0
        private var second: UInt32 = 0

        /// The checksum as a header or a frame stores it, which is always big-endian.
        var value: UInt64 { UInt64(first) << 32 | UInt64(second) }

        /// Adds the next frame, and returns whether the frame has the resulting checksum.
        mutating func accepts(_ frame: Frame) -> Bool {
            add(frame.bytes[..<8])
            add(frame.content)
            return value == frame.checksum
        }

        mutating func add(_ bytes: ArraySlice<UInt8>) {
            bytes.withUnsafeBytes { bytes in
                for offset in stride(from: 0, to: bytes.count, by: 8) {
                    first &+= word(bytes, offset) &+ second
                    second &+= word(bytes, offset + 4) &+ first
                }
            }
        }

        private func word(_ bytes: UnsafeRawBufferPointer, _ offset: Int) -> UInt32 {
            let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
            return isBigEndian ? UInt32(bigEndian: word) : UInt32(littleEndian: word)
        }
    }
}

extension ArraySlice<UInt8> {
    /// The number that up to eight bytes form in big-endian order.
    fileprivate var bigEndian: UInt64 { reduce(0) { $0 << 8 | UInt64($1) } }
}
