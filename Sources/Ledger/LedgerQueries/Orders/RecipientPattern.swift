import Ledger

/// Matches recipients by what staff type: the beginnings of words of a name, or part of a contact.
///
/// Case, accents and a telephone number's punctuation are ignored.
struct RecipientPattern {
    /// Shorter parts of a contact would match almost everybody.
    private static let contactBytesMin = 4
    /// A stored telephone number with this many digits also matches a longer one that ends in it.
    private static let localDigitsMin = 7

    private let words: [[UInt8]]
    private let contact: [UInt8]
    private let isTelephone: Bool

    init(_ text: String) {
        words = Self.folded(text).split(whereSeparator: Self.endsWord).map(Array.init)
        let comparable = Self.folded(CustomerFinder.comparable(contact: text))
        isTelephone = comparable.allSatisfy(Self.isDigit)
        // People dial a zero in place of the country's code.
        let significant = comparable.drop { $0 == UInt8(ascii: "0") }
        contact =
            isTelephone && significant.count >= Self.localDigitsMin
            ? Array(significant) : comparable
    }

    func matches(_ recipient: Recipient) -> Bool {
        matches(name: recipient.name) || matches(contact: recipient.contact)
    }

    private func matches(name: String) -> Bool {
        let stored = Self.folded(name)
        return !words.isEmpty
            && words.allSatisfy { word in
                Self.finds(word, in: stored) { $0 == 0 || Self.endsWord(stored[$0 - 1]) }
            }
    }

    private func matches(contact text: String) -> Bool {
        guard contact.count >= Self.contactBytesMin else { return false }
        var stored = Self.folded(text)
        if isTelephone { stored.removeAll { !Self.isDigit($0) } }
        if Self.finds(contact, in: stored, at: { _ in true }) { return true }
        let local = stored.drop { $0 == UInt8(ascii: "0") }
        return isTelephone && local.count >= Self.localDigitsMin
            && contact.suffix(local.count) == local
    }

    /// Returns whether `text` contains `part` at an index that `mayStart` accepts.
    private static func finds(_ part: [UInt8], in text: [UInt8], at mayStart: (Int) -> Bool) -> Bool
    {
        stride(from: 0, through: text.count - part.count, by: 1).contains { start in
            part.indices.allSatisfy { text[start + $0] == part[$0] } && mayStart(start)
        }
    }

    private static func endsWord(_ byte: UInt8) -> Bool { byte < 0x80 && !isLetterOrDigit(byte) }

    static func isLetterOrDigit(_ byte: UInt8) -> Bool {
        isDigit(byte) || UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte | 0x20
    }

    private static func folded(_ text: String) -> [UInt8] {
        var (text, bytes) = (text, [UInt8]())
        // A search folds every recipient, and most have no letter that needs Unicode's slow tables.
        guard text.withUTF8({ $0.allSatisfy(UTF8.isASCII) }) else {
            return Array(Spelling.folded(text.replacing("\u{2019}", with: "'")).utf8)
        }
        bytes.reserveCapacity(text.utf8.count)
        text.withUTF8 { Spelling.fold(UnsafeRawBufferPointer($0), into: &bytes) }
        return bytes
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
    }
}
