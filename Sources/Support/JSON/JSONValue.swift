/// A JSON document; objects keep the order of their keys, so that output is stable.
package enum JSONValue: Equatable, Sendable {
    case null
    case bool(Bool)
    case integer(Int64)
    /// A number that need not be an integer, as it is written.
    case numeral(String)
    /// JSON that is encoded already, and is copied as it is.
    case encoded(String)
    case string(String)
    case array([JSONValue])
    case object([Member])

    /// A member of an object.
    package struct Member: Equatable, Sendable {
        package var name: String
        package var value: JSONValue

        package init(name: String, value: JSONValue) { (self.name, self.value) = (name, value) }
    }

    package static func number(_ value: UInt64) -> JSONValue {
        // Clamping loses nothing, because positions and versions are far below 2⁶³.
        .integer(Int64(clamping: value))
    }

    package static func number(_ value: UInt64?) -> JSONValue { value.map(number) ?? .null }

    package static func text(_ value: String?) -> JSONValue { value.map(string) ?? .null }

    /// Returns an object with a `notes` member of remarks for the user, or an empty object if there are no notes.
    package static func notes(_ notes: [String]) -> JSONValue {
        notes.isEmpty ? [:] : ["notes": .array(notes.map(string))]
    }

    /// Returns the value of a member, or nil if there is none or this is not an object.
    package subscript(name: String) -> JSONValue? { members.first { $0.name == name }?.value }

    /// The text of a string, or nil for any other value.
    package var text: String? {
        if case .string(let text) = self { text } else { nil }
    }

    /// The members of an object, or an empty array for any other value.
    package var members: [Member] {
        if case .object(let members) = self { members } else { [] }
    }

    /// The elements of an array, or an empty array for any other value.
    package var elements: [JSONValue] {
        if case .array(let elements) = self { elements } else { [] }
    }

    /// Returns this object with further members after its own.
    package func adding(_ others: [Member]) -> JSONValue { .object(members + others) }

    /// The value as one line of JSON (RFC 8259), in which the controls U+007F to U+009F are escaped too, for terminals.
    package var rendered: String {
        var text = ""
        for scalar in String(decoding: bytes, as: UTF8.self).unicodeScalars {
            if 0x7F..<0xA0 ~= scalar.value {
                text += Self.escape(UInt8(scalar.value))
            } else {
                text.unicodeScalars.append(scalar)
            }
        }
        return text
    }

    /// The value as JSON (RFC 8259) in UTF-8, without whitespace.
    package var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(256)
        write(to: &bytes)
        return bytes
    }

    private func write(to bytes: inout [UInt8]) {
        switch self {
        case .null: bytes += "null".utf8
        case .bool(let value): bytes += (value ? "true" : "false").utf8
        case .integer(let value): bytes += String(value).utf8
        case .numeral(let text), .encoded(let text): bytes += text.utf8
        case .string(let text): Self.write(text, to: &bytes)
        case .array(let values):
            bytes.append(UInt8(ascii: "["))
            for (index, value) in values.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                value.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "]"))
        case .object(let members):
            bytes.append(UInt8(ascii: "{"))
            for (index, member) in members.enumerated() {
                if index > 0 { bytes.append(UInt8(ascii: ",")) }
                Self.write(member.name, to: &bytes)
                bytes.append(UInt8(ascii: ":"))
                member.value.write(to: &bytes)
            }
            bytes.append(UInt8(ascii: "}"))
        }
    }

    /// Whether a string may contain this byte as it is (RFC 8259, 7).
    private static func isPlain(_ byte: UInt8) -> Bool {
        byte >= 0x20 && byte != 0x22 && byte != 0x5C
    }

    private static func write(_ text: String, to bytes: inout [UInt8]) {
        bytes.append(UInt8(ascii: "\""))
        if text.utf8.allSatisfy(isPlain) {
            bytes += text.utf8
        } else {
            for byte in text.utf8 {
                if isPlain(byte) { bytes.append(byte) } else { bytes += escape(byte).utf8 }
            }
        }
        bytes.append(UInt8(ascii: "\""))
    }

    private static func escape(_ byte: UInt8) -> String {
        switch Unicode.Scalar(byte) {
        case "\"": "\\\""
        case "\\": "\\\\"
        case "\n": "\\n"
        case "\r": "\\r"
        case "\t": "\\t"
        default: (byte < 0x10 ? "\\u000" : "\\u00") + String(byte, radix: 16)
        }
    }
}

extension JSONValue: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
    package init(stringLiteral text: String) { self = .string(text) }

    package init(integerLiteral number: Int64) { self = .integer(number) }

    package init(booleanLiteral bool: Bool) { self = .bool(bool) }

    /// Creates an object whose members keep the order of the literal.
    package init(dictionaryLiteral elements: (String, JSONValue)...) {
        self = .object(elements.map { Member(name: $0, value: $1) })
    }

    package init(arrayLiteral elements: JSONValue...) { self = .array(elements) }

    /// Returns an object with the members of `left` followed by those of `right`; both must be objects.
    package static func + (left: JSONValue, right: JSONValue) -> JSONValue {
        guard case .object(let first) = left, case .object(let second) = right else {
            preconditionFailure("only JSON objects can be joined")
        }
        return .object(first + second)
    }

    package static func += (left: inout JSONValue, right: JSONValue) { left = left + right }
}
