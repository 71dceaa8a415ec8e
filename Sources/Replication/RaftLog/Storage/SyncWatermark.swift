import Bytes

/// The file `synced`, which records how far the log is known to be durable.
///
/// The last frame of a log looks the same whether a crash tore it or the disk corrupted it. The watermark tells the
/// two apart: a missing frame that the watermark covers is damage. The watermark is written after each sync of the
/// log, and is synced itself when the log is idle, begins a segment or closes. It survives a killed process, but a
/// power cut can lose its last few seconds. A flipped bit in the last frame therefore goes unnoticed only if it
/// coincides with a power cut.
///
/// The file has two slots that are written alternately, so that a torn write leaves one of them intact.
struct SyncWatermark {
    private let file: any LogFile
    private let salt: LogSalt
    /// The highest frame sequence that has been recorded as durable.
    private(set) var sequence: UInt64
    /// Whether the watermark's last write has not been synced yet.
    private(set) var isUnsynced = false
    private var buffer: [UInt8] = []

    /// Reads the watermark from an open file; an empty or invalid file gives sequence 0.
    ///
    /// The file is extended to its full size here, so that later writes need no new space, except on a copy-on-write
    /// file system.
    init(file: any LogFile, salt: LogSalt) throws(FileSystemError) {
        self.file = file
        self.salt = salt
        let bytes = try file.read(at: 0, count: Self.fileBytes)
        if bytes.count < Self.fileBytes {
            try file.writeZeros(from: bytes.count, to: Self.fileBytes)
            try file.sync()
        }
        sequence = 0
        for slot in 0...1 {
            if let found = Self.decode(bytes, at: slot * Self.slotStride, salt: salt) {
                sequence = max(sequence, found)
            }
        }
    }

    /// Records that all frames through `sequence` are durable; the caller must have synced them.
    mutating func write(_ sequence: UInt64) throws(FileSystemError) {
        guard sequence > self.sequence else { return }
        buffer.removeAll(keepingCapacity: true)
        buffer.append(integer: Self.magic)
        buffer.append(integer: UInt32(0))
        buffer.append(integer: sequence)
        let checksum = Checksum.of(buffer, 8..<Self.slotBytes, seed: salt.directory)
        buffer.overwrite(integer: checksum, at: 4)
        try file.write(buffer.span.bytes, at: Int(sequence & 1) * Self.slotStride)
        self.sequence = sequence
        isUnsynced = true
    }

    /// Makes the watermark itself durable.
    mutating func sync() throws(FileSystemError) {
        guard isUnsynced else { return }
        try file.sync()
        isUnsynced = false
    }

    private static func decode(_ bytes: [UInt8], at offset: Int, salt: LogSalt) -> UInt64? {
        var cursor = ByteReader(bytes, from: offset)
        guard cursor.integer() == magic, let checksum: UInt32 = cursor.integer(),
            let sequence: UInt64 = cursor.integer(),
            checksum == Checksum.of(bytes, offset + 8..<offset + slotBytes, seed: salt.directory)
        else { return nil }
        return sequence
    }

    private static let magic: UInt32 = 0x4B4D_5145  // "EQMK"
    private static let slotBytes = 16
    private static let slotStride = 512
    private static let fileBytes = 2 * slotStride
}
