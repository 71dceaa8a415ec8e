/// The set of characters allowed in an identifier, which always has 1 to 64 bytes.
public enum NameRule: Sendable {
    /// Allows printable ASCII without spaces.
    case plain
    /// Also allows single inner spaces and accented, Greek and Cyrillic letters, as in shops' article numbers.
    ///
    /// Only precomposed letters are allowed, so equal names have equal bytes in every Unicode version.
    case article

    /// The rule as the text of an error message, to be placed after a field's name.
    public var words: String {
        switch self {
        case .plain: "must be 1 to 64 bytes of printable ASCII without spaces"
        case .article:
            "must be 1 to 64 bytes of letters, digits and signs, with single spaces inside"
        }
    }

    /// Whether `text` is a valid identifier under this rule.
    public func accepts(_ text: String) -> Bool {
        text.utf8.withContiguousStorageIfAvailable { accepts(UnsafeRawBufferPointer($0)) }
            ?? Array(text.utf8).withUnsafeBytes(accepts)
    }

    /// Whether the UTF-8 bytes are a valid identifier under this rule.
    func accepts(_ text: UnsafeRawBufferPointer) -> Bool {
        guard 1...64 ~= text.count else { return false }
        return Self.isPlain(text) || self == .article && Self.isArticle(text)
    }

    static func isPlain(_ byte: UInt8) -> Bool { byte > 0x20 && byte < 0x7F }

    /// Whether every byte is printable ASCII other than a space, checked eight bytes at a time.
    package static func isPlain(_ text: UnsafeRawBufferPointer) -> Bool {
        guard text.count >= 8 else { return text.allSatisfy(isPlain) }
        let ones: UInt64 = 0x0101_0101_0101_0101
        /// Sets the top bit of each byte that is in 0x21…0x7E.
        ///
        /// Only an invalid byte can carry into its neighbour, so a carry never hides an error.
        func marks(at offset: Int) -> UInt64 {
            let word = text.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
            return (word &+ ones &* 0x5F) & ~(word &+ ones) & ~word
        }
        var all = marks(at: text.count - 8)
        for index in 0..<(text.count - 1) / 8 { all &= marks(at: 8 * index) }
        return ~all & (ones << 7) == 0
    }

    private static let blank = UInt8(ascii: " ")

    private static func isArticle(_ text: UnsafeRawBufferPointer) -> Bool {
        var previous = blank
        var lead: UInt8?
        for byte in text {
            if let first = lead {
                let scalar = UInt32(first & 0x1F) << 6 | UInt32(byte & 0x3F)
                guard byte & 0xC0 == 0x80, letters.contains(where: { $0 ~= scalar }) else {
                    return false
                }
                lead = nil
            } else if 0xC2...0xDF ~= byte {
                lead = byte
            } else {
                guard isPlain(byte) || byte == blank && previous != blank else { return false }
            }
            previous = byte
        }
        return lead == nil && previous != blank
    }

    /// The allowed two-byte UTF-8 characters: those that are precomposed and that normalization leaves unchanged.
    private static let letters: [ClosedRange<UInt32>] = [
        0xA1...0xAC, 0xAE...0x24F, 0x386...0x386, 0x388...0x3CE, 0x400...0x482, 0x48A...0x52F,
    ]
}
