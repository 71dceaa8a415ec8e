import Ledger

/// Matches recipients by what staff type: the beginnings of words of a name, or part of a contact.
///
/// Case, accents and a telephone number's punctuation are ignored.
struct RecipientPattern {
    /// Shorter parts of a contact would match almost everybody.
    private static let contactBytesMin = 4
    /// A stored telephone number with this many digits also matches a longer one that ends in it.
    private static let localDigitsMin = 7

    private let words: [ArraySlice<UInt8>]
    private let contact: [UInt8]
    private let isTelephone: Bool

    init(_ text: String) {
        words = Self.words(of: text)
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
        let stored = Self.words(of: name)
        return !words.isEmpty
            && words.allSatisfy { word in stored.contains { $0.starts(with: word) } }
    }

    private func matches(contact text: String) -> Bool {
        guard contact.count >= Self.contactBytesMin else { return false }
        let stored = Self.folded(text).filter { !isTelephone || Self.isDigit($0) }
        if stored.indices.contains(where: { stored[$0...].starts(with: contact) }) { return true }
        let local = stored.drop { $0 == UInt8(ascii: "0") }
        return isTelephone && local.count >= Self.localDigitsMin
            && contact.suffix(local.count) == local
    }

    private static func words(of text: String) -> [ArraySlice<UInt8>] {
        folded(text).split { byte in
            byte < 0x80 && !isDigit(byte) && !(UInt8(ascii: "a")...UInt8(ascii: "z") ~= byte)
        }
    }

    private static func folded(_ text: String) -> [UInt8] {
        // A search folds every recipient, and most have no letter that needs Unicode's slow tables.
        guard text.utf8.allSatisfy({ $0 < 0x80 }) else {
            return Array(Spelling.folded(text.replacing("\u{2019}", with: "'")).utf8)
        }
        var bytes: [UInt8] = []
        Array(text.utf8).withUnsafeBytes { Spelling.fold($0, into: &bytes) }
        return bytes
    }

    private static func isDigit(_ byte: UInt8) -> Bool {
        UInt8(ascii: "0")...UInt8(ascii: "9") ~= byte
    }
}
