import Bytes
import Testing

/// The byte-level helpers that all codecs share.
struct BytesTests {
    @Test(arguments: 0..<64)
    func `a varint has the length that varintBytes predicts, and decodes to the same number`(
        bit: Int
    ) throws {
        for number: UInt64 in [(1 << bit) - 1, 1 << bit, .max >> bit] {
            let bytes = [UInt8](capacity: 10) { $0.append(varint: number) }
            #expect(bytes.count == number.varintBytes)
            var cursor = Cursor<Cut>()
            let read = try cursor.base128(bytes.span.bytes)
            #expect(read?.value == number && read?.isShortest == true)
        }
    }

    @Test(arguments: 0..<25)
    func `a buffer's tail is the bytes after its last whole 8-byte word, as a number`(count: Int) {
        let bytes = (0..<count).map { UInt8(0xFF - $0) }
        let expected = bytes.suffix(count % 8).enumerated()
            .reduce(UInt64(0)) { $0 | UInt64($1.element) << (8 * $1.offset) }
        #expect(bytes.withUnsafeBytes { $0.tail } == expected)
    }

    private struct Cut: ReadingError {
        static func ended(at offset: Int) -> Self { Self() }
        static func goesOn(at offset: Int, by count: Int) -> Self { Self() }
    }
}
