import Glibc

/// Detects damage in a write-ahead log, which it reads without SQLite (sqlite.org/fileformat2.html, "The Write-Ahead
/// Log").
///
/// SQLite treats the first frame with a wrong checksum as the end of the log. That is right after a power cut, which
/// tears the last transaction. But if every transaction is synced, the next one starts only once the previous one is
/// complete. So frames of a later transaction show that the damage came afterwards, and that SQLite would silently drop
/// durable data.
package struct WriteAheadLog: ~Copyable {
    private static let headerBytes = 32
    private static let frameHeaderBytes = 24

    private let descriptor: Int32
    private let path: String
    private var checksum = Checksum()

    private init?(_ path: String) throws(DatabaseError) {
        descriptor = open(path, O_RDONLY | O_CLOEXEC)
        self.path = path
        guard descriptor >= 0 else {
            if errno == ENOENT { return nil }
            throw FileOperations.failure("open", path)
        }
    }

    deinit { close(descriptor) }

    /// Returns whether damage to a database's write-ahead log would make SQLite drop transactions that were synced.
    ///
    /// The database must sync every transaction, and must not be open in any connection.
    package static func hasLostTransactions(of database: String) throws(DatabaseError) -> Bool {
        // A commit whose sync failed may still be in the page cache, and must not be taken for durable.
        try FileOperations.evictFromCache(database + "-wal")
        guard var log = try WriteAheadLog(database + "-wal") else { return false }
        return try log.hasLostTransactions()
    }

    private mutating func hasLostTransactions() throws(DatabaseError) -> Bool {
        let header = try read(at: 0, Self.headerBytes)
        guard header.count == Self.headerBytes, header.contains(where: { $0 != 0 }) else {
            return false
        }
        checksum.isBigEndian = header[3] & 1 == 1
        checksum.add(header[..<24])
        // The header is synced before any frame is written, so a bad header is damage and not a torn write.
        guard checksum.matches(header[24...]) else { return true }
        let pageBytes = header[8..<12].reduce(0) { $0 << 8 | Int($1) }
        guard (512...65_536).contains(pageBytes) else { return true }
        let salts = header[16..<24]
        var offset = Self.headerBytes
        /// `isWhole` holds until the first damaged frame; `hasEnded` is set once a commit frame is seen from there on.
        var isWhole = true
        var hasEnded = false
        while true {
            let frame = try read(at: offset, Self.frameHeaderBytes + pageBytes)
            guard frame.count == Self.frameHeaderBytes + pageBytes else { return false }
            offset += frame.count
            let isOfThisLog = frame[8..<16].elementsEqual(salts)
            if isWhole {
                var next = checksum
                next.add(frame[..<8])
                next.add(frame[Self.frameHeaderBytes...])
                isWhole = isOfThisLog && next.matches(frame[16..<24])
                if isWhole {
                    checksum = next
                    continue
                }
            }
            guard isOfThisLog else { continue }
            if hasEnded { return true }
            // Only a transaction's commit frame has a nonzero database size.
            hasEnded = frame[4..<8].contains { $0 != 0 }
        }
    }

    private func read(at offset: Int, _ count: Int) throws(DatabaseError) -> [UInt8] {
        var failed = false
        let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                let got = pread(
                    descriptor,
                    buffer.baseAddress.map { $0 + filled },
                    count - filled,
                    off_t(offset + filled)
                )
                if got < 0, errno == EINTR { continue }
                failed = got < 0
                guard got > 0 else { return }
                filled += got
            }
        }
        guard !failed else {
            throw DatabaseError(.io, "read \(path): \(String(cString: strerror(errno)))")
        }
        return bytes
    }

    /// SQLite's running checksum over the header and all frames so far.
    private struct Checksum {
        var isBigEndian = false
        private var first: UInt32 = 0
        private var second: UInt32 = 0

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

        /// Compares this checksum with a stored one, which is always big-endian.
        func matches(_ bytes: ArraySlice<UInt8>) -> Bool {
            bytes.withUnsafeBytes { bytes in
                UInt32(bigEndian: bytes.loadUnaligned(as: UInt32.self)) == first
                    && UInt32(bigEndian: bytes.loadUnaligned(fromByteOffset: 4, as: UInt32.self))
                        == second
            }
        }
    }
}
