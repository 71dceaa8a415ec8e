/// What may be in a name, which has 1 to 64 bytes.
public enum NameRule: Sendable {
    /// Printable ASCII without blanks.
    case plain
    /// As shops write article numbers: also single blanks inside, and letters with accents, Greek and Cyrillic ones.
    ///
    /// Only letters that Unicode writes in one way, whatever its version: so equal names are equal bytes.
    case article

    /// The rule for people, after the name of a field.
    public var words: String {
        switch self {
        case .plain: "must be 1 to 64 bytes of printable ASCII without spaces"
        case .article:
            "must be 1 to 64 bytes of letters, digits and signs, with single spaces inside"
        }
    }

    /// Whether the text may be such a name.
    public func accepts(_ text: String) -> Bool {
        text.utf8.withContiguousStorageIfAvailable { accepts(UnsafeRawBufferPointer($0)) }
            ?? Array(text.utf8).withUnsafeBytes(accepts)
    }

    /// Whether the bytes may be such a name.
    func accepts(_ text: UnsafeRawBufferPointer) -> Bool {
        guard 1...64 ~= text.count else { return false }
        return Self.isPlain(text) || self == .article && Self.isArticle(text)
    }

    static func isPlain(_ byte: UInt8) -> Bool { byte > 0x20 && byte < 0x7F }

    /// Whether every byte is, eight at a time.
    package static func isPlain(_ text: UnsafeRawBufferPointer) -> Bool {
        guard text.count >= 8 else { return text.allSatisfy(isPlain) }
        let ones: UInt64 = 0x0101_0101_0101_0101
        /// The top bit of each byte from 0x21 to 0x7E. Only a byte that doesn't get it can carry into the next.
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

    /// Of the letters with two bytes in UTF-8, those that are composed already and stand for nothing else.
    private static let letters: [ClosedRange<UInt32>] = [
        0xA1...0xAC, 0xAE...0x24F, 0x386...0x386, 0x388...0x3CE, 0x400...0x482, 0x48A...0x52F,
    ]
}
