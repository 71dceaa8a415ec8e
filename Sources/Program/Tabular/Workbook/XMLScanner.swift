/// A streaming XML parser with only what workbooks need: elements, attributes and text.
///
/// Namespace prefixes are removed from names. A document with a DTD, which could declare entities, is refused.
struct XMLScanner {
    /// A start tag, a run of text or an end tag.
    enum Event {
        case start(String, [String: String])
        case text([UInt8])
        case end(String)
    }

    /// The input is not well-formed XML, or uses a feature that workbooks don't.
    struct ParseError: Error {}

    private var buffer: [UInt8] = []
    private var start = 0
    /// The number of elements that have begun and not ended.
    private var depth = 0
    private var hasRoot = false

    /// The maximum size of one tag or one run of text.
    private static let tokenBytesMax = 16 * 1_024 * 1_024

    /// Appends more input, and emits an event for every token that is complete.
    mutating func take(_ bytes: [UInt8], _ emit: (Event) throws -> Void) throws {
        buffer.removeSubrange(..<start)
        start = 0
        buffer += bytes
        while start < buffer.count, let end = tokenEnd() {
            if let event = try token(start..<end, emit) { try emit(event) }
            start = end
        }
        guard buffer.count - start <= Self.tokenBytesMax else { throw ParseError() }
    }

    /// Checks that the document is complete, because a sheet that was cut off would lose rows unnoticed.
    func finish() throws {
        guard hasRoot, depth == 0 else { throw ParseError() }
    }

    /// Returns the end of the tag or text that begins at `start`, or nil if it is still incomplete.
    private func tokenEnd() -> Int? {
        guard buffer[start] == UInt8(ascii: "<") else {
            return buffer[start...].firstIndex(of: UInt8(ascii: "<"))
        }
        let head = buffer[start...].prefix(9)
        if head.starts(with: "<!--".utf8) { return end(of: "-->") }
        if head.starts(with: "<![CDATA[".utf8) { return end(of: "]]>") }
        // Wait for more input, because this may still become a comment or a CDATA section.
        if head.count < 9, head.starts(with: "<!".utf8) { return nil }
        var quote: UInt8?
        for index in start..<buffer.count {
            let byte = buffer[index]
            if let open = quote {
                if byte == open { quote = nil }
            } else if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") {
                quote = byte
            } else if byte == UInt8(ascii: ">") {
                return index + 1
            }
        }
        return nil
    }

    private func end(of mark: String) -> Int? {
        let mark = Array(mark.utf8)
        var index = start + 4
        while index + mark.count <= buffer.count {
            if buffer[index] == mark[0], buffer[index...].starts(with: mark) {
                return index + mark.count
            }
            index += 1
        }
        return nil
    }

    /// Parses one tag or text into an event.
    ///
    /// For a self-closing tag, it emits the start and returns the end.
    private mutating func token(
        _ range: Range<Int>,
        _ emit: (Event) throws -> Void
    ) throws -> Event? {
        let bytes = buffer[range]
        guard bytes.first == UInt8(ascii: "<") else { return .text(try Self.unescaped(bytes)) }
        if bytes.starts(with: "<![CDATA[".utf8) {
            return .text(Array(bytes.dropFirst(9).dropLast(3)))
        }
        if bytes.starts(with: "<!--".utf8) || bytes.starts(with: "<?".utf8) { return nil }
        guard !bytes.starts(with: "<!".utf8) else { throw ParseError() }
        var inner = bytes.dropFirst().dropLast()
        if inner.first == UInt8(ascii: "/") {
            depth -= 1
            guard depth >= 0 else { throw ParseError() }
            return .end(Self.name(inner.dropFirst().prefix { !Self.isSpace($0) }))
        }
        let isEmpty = inner.last == UInt8(ascii: "/")
        if isEmpty { inner.removeLast() }
        let name = Self.name(inner.prefix { !Self.isSpace($0) })
        let attributes = try Self.attributes(inner.drop { !Self.isSpace($0) })
        hasRoot = true
        guard isEmpty else {
            depth += 1
            return .start(name, attributes)
        }
        try emit(.start(name, attributes))
        return .end(name)
    }

    private static func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || 0x09...0x0D ~= byte }

    private static func name(_ bytes: ArraySlice<UInt8>) -> String {
        let colon = bytes.firstIndex(of: UInt8(ascii: ":"))
        return String(decoding: colon.map { bytes[($0 + 1)...] } ?? bytes, as: UTF8.self)
    }

    private static func attributes(_ bytes: ArraySlice<UInt8>) throws -> [String: String] {
        var attributes: [String: String] = [:]
        var rest = bytes.drop(while: isSpace)
        while !rest.isEmpty {
            guard let equals = rest.firstIndex(of: UInt8(ascii: "=")) else { throw ParseError() }
            let key = rest[..<equals].prefix { !isSpace($0) }
            rest = rest[(equals + 1)...].drop(while: isSpace)
            guard let quote = rest.first, quote == UInt8(ascii: "\"") || quote == UInt8(ascii: "'"),
                let end = rest.dropFirst().firstIndex(of: quote)
            else { throw ParseError() }
            let value = try unescaped(rest[(rest.startIndex + 1)..<end])
            attributes[name(key)] = String(decoding: value, as: UTF8.self)
            rest = rest[(end + 1)...].drop(while: isSpace)
        }
        return attributes
    }

    /// Replaces XML entities such as `&amp;` with their characters.
    private static func unescaped(_ bytes: ArraySlice<UInt8>) throws -> [UInt8] {
        guard bytes.contains(UInt8(ascii: "&")) else { return Array(bytes) }
        var text: [UInt8] = []
        var rest = bytes
        while let ampersand = rest.firstIndex(of: UInt8(ascii: "&")) {
            text += rest[..<ampersand]
            guard let end = rest[ampersand...].firstIndex(of: UInt8(ascii: ";")) else {
                throw ParseError()
            }
            let name = String(decoding: rest[(ampersand + 1)..<end], as: UTF8.self)
            guard let letter = letter(name) else { throw ParseError() }
            text += UTF8.encode(letter).map { Array($0) } ?? []
            rest = rest[(end + 1)...]
        }
        return text + rest
    }

    private static func letter(_ name: String) -> Unicode.Scalar? {
        switch name {
        case "amp": return "&"
        case "lt": return "<"
        case "gt": return ">"
        case "quot": return "\""
        case "apos": return "'"
        default:
            guard name.hasPrefix("#") else { return nil }
            let isHex = name.dropFirst().first == "x"
            return UInt32(name.dropFirst(isHex ? 2 : 1), radix: isHex ? 16 : 10)
                .flatMap(Unicode.Scalar.init)
        }
    }
}
