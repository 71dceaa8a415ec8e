package import JSON
public import NIOCore

/// Writes JSON piece by piece, without building a ``JSONValue``; inlinable because the hot paths are in other modules.
extension ByteBuffer {
    /// Writes a JSON value without whitespace.
    package mutating func writeJSON(_ value: JSONValue) { writeBytes(value.bytes) }

    /// Writes a quoted JSON string, and copies it directly unless it has a quote, a backslash or a control character.
    @inlinable
    package mutating func writeJSONString(_ text: String) {
        guard text.utf8.allSatisfy({ $0 >= 0x20 && $0 != 0x22 && $0 != 0x5C }) else {
            return writeEscaped(text)
        }
        writeInteger(UInt8(ascii: "\""))
        writeString(text)
        writeInteger(UInt8(ascii: "\""))
    }

    @usableFromInline
    mutating func writeEscaped(_ text: String) { writeJSON(.string(text)) }

    @inlinable
    package mutating func writeDecimal(_ value: Int64) {
        if value < 0 { writeInteger(UInt8(ascii: "-")) }
        writeDecimal(value.magnitude)
    }

    @inlinable
    package mutating func writeDecimal(_ value: UInt64) {
        var count = 1
        var rest = value / 10
        while rest > 0 { (count, rest) = (count + 1, rest / 10) }
        writeDigits(count, of: value, radix: 10)
    }

    @inlinable
    mutating func writeDigits(_ count: Int, of value: UInt64, radix: UInt64) {
        writeWithUnsafeMutableBytes(minimumWritableBytes: count) { bytes in
            var rest = value
            for index in (0..<count).reversed() {
                let digit = UInt8(truncatingIfNeeded: rest % radix)
                bytes[index] = digit + (digit < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
                rest /= radix
            }
            return count
        }
    }

    @inlinable
    package mutating func writeJSONBool(_ value: Bool) {
        if value { writeStaticString("true") } else { writeStaticString("false") }
    }

    /// Writes a number as 16 hexadecimal digits.
    mutating func writeHex(_ value: UInt64) { writeDigits(16, of: value, radix: 16) }

    /// Writes the literal prefix `name`, which includes its punctuation, followed by a JSON string or `null`.
    @inlinable
    package mutating func writeText(_ name: StaticString, _ text: String?) {
        writeStaticString(name)
        if let text { writeJSONString(text) } else { writeStaticString("null") }
    }

    /// Writes a comma followed by an object member with a numeric value.
    @inlinable
    package mutating func writeNumber(_ name: StaticString, _ value: Int64) {
        writeStaticString(",\"")
        writeStaticString(name)
        writeStaticString("\":")
        writeDecimal(value)
    }

    @inlinable
    package mutating func writeList<Element>(
        _ name: StaticString,
        _ elements: [Element],
        _ write: (inout ByteBuffer, Element) -> Void
    ) {
        writeStaticString(name)
        writeStaticString("[")
        for (index, element) in elements.enumerated() {
            if index > 0 { writeStaticString(",") }
            write(&self, element)
        }
        writeStaticString("]")
    }
}
