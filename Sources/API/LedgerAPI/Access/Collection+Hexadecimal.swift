extension Collection<UInt8> {
    /// The bytes as two lower-case hexadecimal digits each.
    package var hexadecimal: String {
        func digit(_ value: UInt8) -> UInt8 {
            value + (value < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
        }
        return String(unsafeUninitializedCapacity: 2 * count) { text in
            for (index, byte) in enumerated() {
                (text[2 * index], text[2 * index + 1]) = (digit(byte >> 4), digit(byte & 0xF))
            }
            return 2 * count
        }
    }
}
