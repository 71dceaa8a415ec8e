/// The bytes of a scanned text, in which only ASCII characters have a meaning.
typealias ASCII = ArraySlice<UInt8>

extension UInt8 {
    static func digit(_ value: Int) -> UInt8 { UInt8(ascii: "0") + UInt8(value) }

    var isDigit: Bool { (Self.digit(0)...Self.digit(9)).contains(self) }

    /// The value of a digit.
    var digitValue: Int { Int(self) - Int(Self.digit(0)) }
}

extension ASCII {
    var text: String { String(decoding: self, as: UTF8.self) }

    var isDigits: Bool { !isEmpty && allSatisfy(\.isDigit) }

    /// The value of these digits, or nil if there is another character or the value is too large.
    var number: Int64? { isDigits ? Int64(text) : nil }

    /// Whether the bytes begin with a lower-case word, in either case.
    func begins(withWord word: String) -> Bool {
        prefix(word.utf8.count).text.lowercased() == word
    }
}
