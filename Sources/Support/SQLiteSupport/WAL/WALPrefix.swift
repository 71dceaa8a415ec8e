import Glibc

/// The header and first frames of a write-ahead log, read as SQLite reads them when it opens a database.
///
/// The format is described at https://www.sqlite.org/fileformat2.html#walformat.
package struct WALPrefix {
    private static let headerBytes = 32
    private static let frameHeaderBytes = 24

    /// The header's two salts, which change whenever the write-ahead log restarts; nil if the header is damaged.
    package let salts: UInt64?
    private let path: String
    private let pageBytes: Int
    private let isBigEndian: Bool
    private let checksum: Checksum

    /// Reads the header; returns nil if the write-ahead log is missing or empty.
    package init?(of path: String) throws(DatabaseError) {
        guard let header = try FileOperations.read(path, at: 0, count: Self.headerBytes),
            !header.isEmpty
        else { return nil }
        self.path = path
        let numbers = stride(from: 0, to: header.count - 3, by: 4).map {
            Checksum.number(header, $0, isBigEndian: true)
        }
        guard numbers.count == 8, numbers[0] & ~1 == 0x377F_0682 else {
            (salts, pageBytes, isBigEndian, checksum) = (nil, 0, false, Checksum())
            return
        }
        isBigEndian = numbers[0] & 1 == 1
        var checksum = Checksum()
        checksum.add(header[..<24], isBigEndian: isBigEndian)
        self.checksum = checksum
        pageBytes = Int(numbers[2])
        let isWhole = checksum == Checksum(numbers[6], numbers[7]) && pageBytes >= 512
        salts = isWhole ? UInt64(numbers[4]) << 32 | UInt64(numbers[5]) : nil
    }

    /// Returns whether SQLite would find a committed transaction in this log; if not, it reads only the database file.
    package func hasTransaction() throws(DatabaseError) -> Bool {
        guard let salts else { return false }
        var checksum = checksum
        var offset = Self.headerBytes
        while true {
            let count = Self.frameHeaderBytes + pageBytes
            guard let frame = try FileOperations.read(path, at: offset, count: count),
                frame.count == count
            else { return false }
            let numbers = stride(from: 0, to: Self.frameHeaderBytes, by: 4).map {
                Checksum.number(frame, $0, isBigEndian: true)
            }
            checksum.add(frame[..<8], isBigEndian: isBigEndian)
            checksum.add(frame[Self.frameHeaderBytes...], isBigEndian: isBigEndian)
            guard UInt64(numbers[2]) << 32 | UInt64(numbers[3]) == salts, numbers[0] != 0,
                checksum == Checksum(numbers[4], numbers[5])
            else { return false }
            // Only a transaction's commit frame has a nonzero database size.
            if numbers[1] != 0 { return true }
            offset += count
        }
    }

    /// Calls `body` for each page written since the write-ahead log last restarted, with its page number and byte
    /// offset.
    func forEachPage(
        _ body: (_ number: Int, _ offset: Int, ArraySlice<UInt8>) -> Void
    ) throws(DatabaseError) {
        guard let salts else { return }
        let count = Self.frameHeaderBytes + pageBytes
        var offset = Self.headerBytes
        while let frame = try FileOperations.read(path, at: offset, count: count),
            frame.count == count,
            frame[8..<16].reduce(UInt64(0), { $0 << 8 | UInt64($1) }) == salts
        {
            let number = Int(Checksum.number(frame, 0, isBigEndian: true))
            guard number > 0 else { return }
            body(number, offset + Self.frameHeaderBytes, frame[Self.frameHeaderBytes...])
            offset += count
        }
    }

    /// SQLite's running checksum, which is carried from frame to frame.
    private struct Checksum: Equatable {
        private var first: UInt32
        private var second: UInt32

        init(_ first: UInt32 = 0, _ second: UInt32 = 0) {
            self.first = first
            self.second = second
        }

        mutating func add(_ bytes: ArraySlice<UInt8>, isBigEndian: Bool) {
            bytes.withUnsafeBytes { bytes in
                for offset in stride(from: 0, to: bytes.count, by: 8) {
                    let pair = (
                        bytes.loadUnaligned(fromByteOffset: offset, as: UInt32.self),
                        bytes.loadUnaligned(fromByteOffset: offset + 4, as: UInt32.self)
                    )
                    first &+= (isBigEndian ? pair.0.bigEndian : pair.0.littleEndian) &+ second
                    second &+= (isBigEndian ? pair.1.bigEndian : pair.1.littleEndian) &+ first
                }
            }
        }

        static func number(_ bytes: [UInt8], _ offset: Int, isBigEndian: Bool) -> UInt32 {
            let number = bytes.withUnsafeBytes {
                $0.loadUnaligned(fromByteOffset: offset, as: UInt32.self)
            }
            return isBigEndian ? number.bigEndian : number.littleEndian
        }
    }
}
