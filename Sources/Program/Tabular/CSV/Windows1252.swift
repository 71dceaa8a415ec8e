/// The Windows-1252 code page, which Windows uses in Western Europe and the Americas.
package enum Windows1252 {
    /// The code points for bytes 0x80 to 0x9F, where Latin-1 has control characters; 0 means undefined.
    private static let special: [UInt32] = [
        0x20AC, 0, 0x201A, 0x0192, 0x201E, 0x2026, 0x2020, 0x2021, 0x02C6, 0x2030, 0x0160, 0x2039,
        0x0152, 0, 0x017D, 0, 0, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014, 0x02DC,
        0x2122, 0x0161, 0x203A, 0x0153, 0, 0x017E, 0x0178,
    ]

    /// Returns the character for a byte, or nil for the few undefined bytes.
    static func scalar(_ byte: UInt8) -> Unicode.Scalar? {
        guard 0x80...0x9F ~= byte else { return Unicode.Scalar(byte) }
        let code = special[Int(byte) - 0x80]
        return code == 0 ? nil : Unicode.Scalar(code)
    }

    /// Returns the original of a text whose UTF-8 was misread as Windows-1252, or nil if the text can't have arisen
    /// that way.
    package static func original(of text: String) -> String? {
        var bytes: [UInt8] = []
        for letter in text.unicodeScalars {
            guard let byte = byte(letter) else { return nil }
            bytes.append(byte)
        }
        return bytes.allSatisfy { $0 < 0x80 } ? nil : String(validating: bytes, as: UTF8.self)
    }

    private static func byte(_ letter: Unicode.Scalar) -> UInt8? {
        if letter.value < 0x100 { return UInt8(letter.value) }
        return special.firstIndex(of: letter.value).map { UInt8($0) + 0x80 }
    }
}
