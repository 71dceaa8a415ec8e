/// A JSON document; objects keep the order of their keys, so that output is stable.
package indirect enum JSONValue: Equatable, Sendable {
    case null
    case bool(Bool)
    case integer(Int64)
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

    /// The value as one line of JSON (RFC 8259).
    package var rendered: String {
        var text = ""
        write(to: &text)
        return text
    }

    private func write(to text: inout String) {
        switch self {
        case .null: text += "null"
        case .bool(let value): text += value ? "true" : "false"
        case .integer(let value): text += String(value)
        case .string(let value): Self.write(value, to: &text)
        case .array(let values):
            text += "["
            for (index, value) in values.enumerated() {
                if index > 0 { text += "," }
                value.write(to: &text)
            }
            text += "]"
        case .object(let members):
            text += "{"
            for (index, member) in members.enumerated() {
                if index > 0 { text += "," }
                Self.write(member.name, to: &text)
                text += ":"
                member.value.write(to: &text)
            }
            text += "}"
        }
    }

    private static func write(_ value: String, to text: inout String) {
        text += "\""
        for scalar in value.unicodeScalars {
            switch scalar {
            case "\"": text += "\\\""
            case "\\": text += "\\\\"
            case "\n": text += "\\n"
            case "\r": text += "\\r"
            case "\t": text += "\\t"
            case _ where scalar.value < 0x20 || 0x7F..<0xA0 ~= scalar.value:
                let digits = String(scalar.value, radix: 16)
                text += "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
            default: text.unicodeScalars.append(scalar)
            }
        }
        text += "\""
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
}
