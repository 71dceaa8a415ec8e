/// Splits a line into tokens, ignoring spaces and any comment that starts with a `#` outside a string.
struct ScriptLexer {
    private let bytes: [UInt8]
    private var slot = 0
    /// The offset at which the comment starts, or else at which the line ends.
    private(set) var end: Int

    init(_ bytes: [UInt8]) {
        self.bytes = bytes
        end = bytes.count
    }

    mutating func tokens() throws(ScriptLineError) -> [ScriptToken] {
        var found: [ScriptToken] = []
        while let token = try next() { found.append(token) }
        return found
    }

    private mutating func next() throws(ScriptLineError) -> ScriptToken? {
        while slot < end, Self.isSpace(bytes[slot]) { slot += 1 }
        guard slot < end else { return nil }
        let byte = bytes[slot]
        if byte == UInt8(ascii: "#") {
            end = slot
            return nil
        }
        if byte == UInt8(ascii: "\"") { return .string(try string()) }
        if Self.isDigit(byte) { return .number(try number()) }
        if Self.isLetter(byte) { return .word(word()) }
        return .sign(try sign())
    }

    private mutating func string() throws(ScriptLineError) -> String {
        var content: [UInt8] = []
        slot += 1
        while slot < end {
            let byte = bytes[slot]
            slot += 1
            switch byte {
            case UInt8(ascii: "\""):
                guard let text = String(validating: content, as: UTF8.self) else {
                    throw ScriptLineError("a string that is not UTF-8")
                }
                return text
            case UInt8(ascii: "\\"):
                guard slot < end, [UInt8(ascii: "\""), UInt8(ascii: "\\")].contains(bytes[slot])
                else {
                    throw ScriptLineError(#"in a string, only \" and \\ may follow a backslash"#)
                }
                content.append(bytes[slot])
                slot += 1
            default:
                content.append(byte)
            }
        }
        throw ScriptLineError("an unterminated string")
    }

    private mutating func number() throws(ScriptLineError) -> UInt64 {
        var value: UInt64 = 0
        while slot < end, Self.isDigit(bytes[slot]) {
            let digit = UInt64(bytes[slot] - UInt8(ascii: "0"))
            let (tens, overflowed) = value.multipliedReportingOverflow(by: 10)
            let (sum, overflowedToo) = tens.addingReportingOverflow(digit)
            guard !overflowed, !overflowedToo else { throw ScriptLineError("a number too large") }
            value = sum
            slot += 1
        }
        guard slot == end || !Self.isLetter(bytes[slot]) else {
            throw ScriptLineError("letters right after a number")
        }
        return value
    }

    private mutating func word() -> String {
        let start = slot
        while slot < end, isInWord(at: slot) { slot += 1 }
        return String(decoding: bytes[start..<slot], as: UTF8.self)
    }

    /// Returns whether a byte continues a word, which a `-` does unless it starts the arrow `->`.
    private func isInWord(at slot: Int) -> Bool {
        let byte = bytes[slot]
        guard byte == UInt8(ascii: "-") else { return Self.isLetter(byte) || Self.isDigit(byte) }
        return slot + 1 == end || bytes[slot + 1] != UInt8(ascii: ">")
    }

    private mutating func sign() throws(ScriptLineError) -> ScriptToken.Sign {
        for length in [3, 2, 1] where slot + length <= end {
            let text = String(decoding: bytes[slot..<slot + length], as: UTF8.self)
            guard let sign = ScriptToken.Sign(rawValue: text) else { continue }
            slot += length
            return sign
        }
        throw ScriptLineError("unexpected character \(Self.describe(bytes[slot]))")
    }

    private static func describe(_ byte: UInt8) -> String {
        (0x21...0x7E).contains(byte)
            ? ScriptToken.quoted(String(Unicode.Scalar(byte))) : "(byte \(byte))"
    }

    static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 || byte == 0x0D }

    private static func isDigit(_ byte: UInt8) -> Bool { (0x30...0x39).contains(byte) }

    private static func isLetter(_ byte: UInt8) -> Bool {
        (0x41...0x5A).contains(byte) || (0x61...0x7A).contains(byte)
    }
}
