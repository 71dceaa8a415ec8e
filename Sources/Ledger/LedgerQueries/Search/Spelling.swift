/// What else a word of a search may stand for.
///
/// Forms that are no words do no harm: the index doesn't have them.
enum Spelling {
    /// Endings of singular and plural, in English and Portuguese.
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

    /// Of the letters from U+00C0 on, whose first byte is 0xC3, by the rest of their second one.
    private static let plainBytes = (0xC0...0xFF).map { (letter: UInt8) in
        plainLetters[Character(Character(Unicode.Scalar(letter)).lowercased())]?.asciiValue
    }

    /// A text as it is sorted: bytes alone would put Água after Zinco.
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

    /// Its singulars and plurals.
    static func numbers(of word: String) -> [String] {
        let word = String(folded(word))
        guard word.count >= 3 else { return [] }
        return endings.flatMap { [($0, $1), ($1, $0)] }
            .filter { word.hasSuffix($0.0) }
            .map { String(word.dropLast($0.0.count)) + $0.1 }
            .filter { $0.count >= 3 }
    }

    /// With a letter more, less, changed or swapped; short words and numbers would become other things.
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
