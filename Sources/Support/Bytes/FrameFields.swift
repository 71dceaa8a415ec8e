/// The fields of the frames that nodes exchange: length-prefixed text and little-endian numbers.
extension [UInt8] {
    package mutating func appendText(_ text: String) {
        let utf8 = text.utf8.prefix(Int(UInt16.max))
        append(UInt8(truncatingIfNeeded: utf8.count))
        append(UInt8(truncatingIfNeeded: utf8.count >> 8))
        append(contentsOf: utf8)
    }

    package mutating func appendNumber(_ value: UInt64) {
        for shift in stride(from: UInt64(0), to: 64, by: 8) {
            append(UInt8(truncatingIfNeeded: value >> shift))
        }
    }
}

extension ByteReader {
    package mutating func text() -> String? {
        guard let count: UInt16 = integer(), let units = take(Int(count)) else { return nil }
        return String(decoding: units, as: UTF8.self)
    }
}
