/// Parses JSON in one pass over its bytes.
///
/// Beyond RFC 8259, it accepts a trailing comma and the byte order mark of UTF-8. If a member name is repeated,
/// the first value wins.
package struct JSONReader {
    /// The reason why the bytes aren't a valid JSON object.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// The maximum nesting of objects and arrays, which is more than twice what any request needs.
    static let depthMax = 16

    private let bytes: [UInt8]
    private var index: Int

    package static func object(in bytes: [UInt8]) throws(Failure) -> BodyValue {
        var reader = JSONReader(bytes: bytes, index: bytes.starts(with: "\u{FEFF}".utf8) ? 3 : 0)
        guard reader.next() == UInt8(ascii: "{") else { throw reader.unexpected }
        let value = try reader.value(depth: 1)
        guard reader.next() == nil else { throw reader.unexpected }
        return value
    }

    // MARK: Values

    private mutating func value(depth: Int) throws(Failure) -> BodyValue {
        switch next() {
        case UInt8(ascii: "{"):
            var members: [String: BodyValue] = [:]
            try enter(depth)
            while !take("}") {
                let name = try text()
                guard take(":") else { throw unexpected }
                let value = try value(depth: depth + 1)
                if members[name] == nil { members[name] = value }
                guard take(",") || next() == UInt8(ascii: "}") else { throw unexpected }
            }
            return .object(members)
        case UInt8(ascii: "["):
            var values: [BodyValue] = []
            try enter(depth)
            while !take("]") {
                values.append(try value(depth: depth + 1))
                guard take(",") || next() == UInt8(ascii: "]") else { throw unexpected }
            }
            return .list(values)
        case UInt8(ascii: "\""): return .text(try text())
        case UInt8(ascii: "t"): return try word("true", .bool(true))
        case UInt8(ascii: "f"): return try word("false", .bool(false))
        case UInt8(ascii: "n"): return try word("null", .null)
        default: return try number()
        }
    }

    private mutating func enter(_ depth: Int) throws(Failure) {
        guard depth <= Self.depthMax else { throw failure("is nested too deeply") }
        index += 1
    }

    private mutating func word(_ word: String, _ value: BodyValue) throws(Failure) -> BodyValue {
        guard bytes[index...].starts(with: word.utf8) else { throw unexpected }
        index += word.utf8.count
        return value
    }

    /// Parses a number; `2.0` and `2e3` count as integers, because some languages write all numbers that way.
    private mutating func number() throws(Failure) -> BodyValue {
        let start = index
        skip("-")
        if !skip("0") { try skipDigits() }
        let wholeEnd = index
        if skip(".") { try skipDigits() }
        if skip("e") || skip("E") {
            if !skip("+") { skip("-") }
            try skipDigits()
        }
        let text = String(decoding: bytes[start..<index], as: UTF8.self)
        guard index > wholeEnd else { return Int64(text).map(BodyValue.integer) ?? .fraction }
        // From 2^53 upwards, a `Double` can't represent every integer.
        guard let number = Double(text), abs(number) < 0x1p53 else { return .fraction }
        return Int64(exactly: number).map(BodyValue.integer) ?? .fraction
    }

    private mutating func skipDigits() throws(Failure) {
        let start = index
        while let byte = here, byte &- UInt8(ascii: "0") < 10 { index += 1 }
        guard index > start else { throw unexpected }
    }

    // MARK: Strings

    private mutating func text() throws(Failure) -> String {
        guard take("\"") else { throw unexpected }
        var text = try plainText()
        while skip("\\") {
            text.unicodeScalars.append(try escaped())
            text += try plainText()
        }
        guard skip("\"") else { throw unexpected }
        return text
    }

    private mutating func plainText() throws(Failure) -> String {
        let start = index
        while let byte = here, byte >= 0x20, byte != UInt8(ascii: "\""), byte != UInt8(ascii: "\\")
        {
            index += 1
        }
        let plain = bytes[start..<index]
        // Take a fast path for ASCII, because UTF-8 validation is many times slower.
        if plain.allSatisfy(UTF8.isASCII) { return String(decoding: plain, as: UTF8.self) }
        guard let text = String(validating: plain, as: UTF8.self) else {
            index = start
            throw failure("has a string that is not UTF-8")
        }
        return text
    }

    private mutating func escaped() throws(Failure) -> Unicode.Scalar {
        for (sign, meaning) in Self.escapes where skip(sign) { return meaning }
        var code = try codeUnit()
        if UTF16.isLeadSurrogate(UInt16(code)), skip("\\") {
            let trail = try codeUnit()
            if UTF16.isTrailSurrogate(UInt16(trail)) {
                code = 0x10000 + (code & 0x3FF) << 10 + (trail & 0x3FF)
            }
        }
        guard let scalar = Unicode.Scalar(code) else { throw failure("has an unpaired surrogate") }
        return scalar
    }

    private static let escapes: [(Unicode.Scalar, Unicode.Scalar)] = [
        ("\"", "\""), ("\\", "\\"), ("/", "/"), ("n", "\n"), ("r", "\r"), ("t", "\t"),
        ("b", "\u{8}"), ("f", "\u{C}"),
    ]

    /// Parses `u` followed by four hexadecimal digits.
    private mutating func codeUnit() throws(Failure) -> UInt32 {
        guard skip("u") else { throw unexpected }
        var code: UInt32 = 0
        for _ in 0..<4 {
            guard let byte = here, let digit = Character(Unicode.Scalar(byte)).hexDigitValue
            else { throw unexpected }
            code = code << 4 | UInt32(digit)
            index += 1
        }
        return code
    }

    // MARK: Bytes

    private var here: UInt8? { index < bytes.count ? bytes[index] : nil }

    /// Skips whitespace, and returns the next byte without consuming it.
    private mutating func next() -> UInt8? {
        while skip(" ") || skip("\n") || skip("\r") || skip("\t") {}
        return here
    }

    /// Skips whitespace, and then consumes `sign` if it is the next character.
    private mutating func take(_ sign: Unicode.Scalar) -> Bool { next() != nil && skip(sign) }

    /// Consumes `sign` if it is the current character.
    @discardableResult
    private mutating func skip(_ sign: Unicode.Scalar) -> Bool {
        guard here == UInt8(ascii: sign) else { return false }
        index += 1
        return true
    }

    private var unexpected: Failure {
        here == nil ? Failure(description: "ends too soon") : failure("has an unexpected character")
    }

    private func failure(_ what: String) -> Failure {
        Failure(description: "\(what) at byte \(index + 1)")
    }
}
