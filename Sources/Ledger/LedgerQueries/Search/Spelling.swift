/// Generates alternative spellings of a search word.
///
/// Some results are not real words, which is harmless because they match nothing in the index.
enum Spelling {
    /// Pairs of singular and plural endings in English and Portuguese.
    private static let endings = [
        ("", "s"), ("", "es"), ("y", "ies"), ("f", "ves"), ("fe", "ves"), ("m", "ns"), ("l", "is"),
        ("il", "is"), ("ao", "oes"), ("ao", "aes"),
    ]
    private static let accented = "áàâãäçéèêëíìîïñóòôõöúùûü"
    private static let plain = "aaaaaceeeeiiiinooooouuuu"
    private static let plainLetters = Dictionary(uniqueKeysWithValues: zip(accented, plain))

    private static func folded(_ word: String) -> [Character] {
        word.lowercased().map { plainLetters[$0] ?? $0 }
    }

    /// The unaccented ASCII letter for each of U+00C0…U+00FF, indexed by the low six bits of its second UTF-8 byte.
    private static let plainBytes = (0xC0...0xFF).map { (letter: UInt8) in
        plainLetters[Character(Character(Unicode.Scalar(letter)).lowercased())]?.asciiValue
    }

    /// Appends the text in lower case without accents, for sorting; raw bytes would put Água after Zinco.
    static func fold(_ text: UnsafeRawBufferPointer, into folded: inout [UInt8]) {
        for byte in text {
            if folded.last == 0xC3, let plain = plainBytes[Int(byte & 0x3F)] {
                folded[folded.count - 1] = plain
            } else {
                let isCapital = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
                folded.append(isCapital ? byte | 0x20 : byte)
            }
        }
    }

    /// Returns the possible singular and plural forms of a word.
    static func numbers(of word: String) -> [String] {
        let word = String(folded(word))
        guard word.count >= 3 else { return [] }
        return endings.flatMap { [($0, $1), ($1, $0)] }
            .filter { word.hasSuffix($0.0) }
            .map { String(word.dropLast($0.0.count)) + $0.1 }
            .filter { $0.count >= 3 }
    }

    /// Returns the word's variants with one letter added, removed, replaced or swapped.
    ///
    /// Short words and words with digits get none, because their variants would mean something else.
    static func neighbours(of word: String) -> [String] {
        let letters = folded(word)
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
