import Bytes
import LedgerDatabase

/// A request for a chunk of a volume, or its reply, encoded as the kind, the volume, the offset and the chunk.
struct VolumeFrame: Equatable, Sendable {
    enum Kind: UInt8 {
        case request = 1
        /// A reply with data; the chunk is empty at the end of the file.
        case chunk = 2
        case lacking = 3
    }

    static let chunkBytes = 256 << 10

    var kind: Kind
    var volume: Volume
    var offset: Int
    var chunk: [UInt8] = []

    func encode(into bytes: inout [UInt8]) {
        bytes.append(kind.rawValue)
        let rows = volume.rows
        for number in [rows.lowerBound, rows.upperBound, UInt64(volume.checksum), UInt64(offset)] {
            bytes.appendNumber(number)
        }
        bytes += chunk
    }
}

extension VolumeFrame {
    init?(decoding bytes: RawSpan) {
        var reader = ByteReader(bytes)
        guard let kind = reader.byte().flatMap(Kind.init), let first = reader.number(),
            let last = reader.number(), first <= last,
            let checksum = reader.number().flatMap(UInt32.init(exactly:)),
            let offset = reader.number().flatMap(Int.init(exactly:)),
            reader.remaining <= (kind == .chunk ? Self.chunkBytes : 0)
        else { return nil }
        let volume = Volume(rows: first...last, checksum: checksum)
        self.init(kind: kind, volume: volume, offset: offset, chunk: reader.rest())
    }
}
