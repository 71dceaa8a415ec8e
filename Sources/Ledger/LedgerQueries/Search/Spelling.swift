import Foundation

/// Generates alternative spellings of a search word.
///
/// Some results are not real words, which is harmless because they match nothing in the index.
enum Spelling {
    /// Pairs of singular and plural endings in English and Portuguese.
    private static let endings = [
        ("", "s"), ("", "es"), ("y", "ies"), ("f", "ves"), ("fe", "ves"), ("m", "ns"), ("l", "is"),
        ("il", "is"), ("ao", "oes"), ("ao", "aes"),
    ]

    /// The unaccented ASCII letter for each of the Latin letters U+00C0…U+017F, if it has one.
    ///
    /// Calling Foundation for each title would cost two microseconds, and would also change Greek and Cyrillic
    /// letters, whose accents SQLite's index keeps.
    private static let plainBytes = (0xC0...0x17F).compactMap(Unicode.Scalar.init).map { letter in
        let plain = String(letter).lowercased().folding(options: .diacriticInsensitive, locale: nil)
        return plain.utf8.count == 1 ? plain.utf8.first : nil
    }

    /// Returns the word in lower case without accents.
    static func folded(_ word: String) -> String {
        var bytes: [UInt8] = []
        let composed = word.lowercased().precomposedStringWithCanonicalMapping
        Array(composed.utf8).withUnsafeBytes { fold($0, into: &bytes) }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Appends the text in lower case without accents, for sorting; raw bytes would put Água after Zinco.
    static func fold(_ text: UnsafeRawBufferPointer, into folded: inout [UInt8]) {
        for byte in text {
            // In UTF-8, those letters begin with one of three bytes.
            if let lead = folded.last, 0xC3...0xC5 ~= lead,
                let plain = plainBytes[Int(lead - 0xC3) << 6 | Int(byte & 0x3F)]
            {
                folded[folded.count - 1] = plain
            } else {
                let isCapital = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
                folded.append(isCapital ? byte | 0x20 : byte)
            }
        }
    }

    /// Returns the possible singular and plural forms of a word.
    static func numbers(of word: String) -> [String] {
        let word = folded(word)
        guard word.count >= 3 else { return [] }
        return endings.flatMap { [($0, $1), ($1, $0)] }
            .filter { word.hasSuffix($0.0) }
            .map { String(word.dropLast($0.0.count)) + $0.1 }
            .filter { $0.count >= 3 }
    }

    /// Returns the other gender of a Portuguese adjective, such as "preto" for "preta", or nil if it has no such ending.
    static func otherGender(of word: String) -> String? {
        let word = folded(word)
        guard word.count >= 4, word.last == "a" || word.last == "o" else { return nil }
        return word.dropLast() + (word.last == "a" ? "o" : "a")
    }

    /// Returns the word's variants with one letter added, removed, replaced or swapped.
    ///
    /// Short words and words with digits get none, because their variants would mean something else.
    static func neighbours(of word: String) -> [String] {
        let letters = Array(folded(word))
        guard (4...20).contains(letters.count), letters.allSatisfy(\.isLetter) else { return [] }
        var found: [String] = []
        for index in 0...letters.count {
            let (head, tail) = (String(letters[..<index]), String(letters[index...]))
            let rest = String(tail.dropFirst())
            found += [head + rest, "\(head)\(rest.prefix(1))\(tail.prefix(1))\(rest.dropFirst())"]
            for letter in "abcdefghijklmnopqrstuvwxyz" {
                found += ["\(head)\(letter)\(tail)", "\(head)\(letter)\(rest)"]
            }
        }
        return found
    }
}
