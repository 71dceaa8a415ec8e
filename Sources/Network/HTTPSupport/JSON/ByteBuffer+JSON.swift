package import JSON
public import NIOCore

/// Writes JSON piece by piece, without building a ``JSONValue``.
///
/// Each write to a `ByteBuffer` costs as much as copying a hundred bytes, so these write a name and its value together.
extension ByteBuffer {
    /// Writes a JSON value without whitespace.
    package mutating func writeJSON(_ value: JSONValue) { writeBytes(value.bytes) }

    /// Writes a quoted JSON string.
    package mutating func writeJSONString(_ text: String) { writeText("", text) }

    /// Writes the literal `prefix`, such as `,"sku":`, followed by a JSON string or `null`.
    package mutating func writeText(_ prefix: StaticString, _ text: String?) {
        guard var text else { return writeLiteral(prefix, "null") }
        let isPlain = text.withUTF8 { bytes in
            guard bytes.allSatisfy({ $0 >= 0x20 && $0 != 0x22 && $0 != 0x5C }) else { return false }
            write(prefix, upTo: bytes.count + 2) {
                $0.add("\"")
                $0.add(bytes)
                $0.add("\"")
            }
            return true
        }
        guard !isPlain else { return }
        writeStaticString(prefix)
        writeJSON(.string(text))
    }

    /// Writes the literal `prefix`, followed by a text that needs neither quotes nor escapes.
    @usableFromInline
    package mutating func writeLiteral(_ prefix: StaticString, _ text: String = "") {
        var text = text
        text.withUTF8 { bytes in write(prefix, upTo: bytes.count) { $0.add(bytes) } }
    }

    /// Writes the literal `prefix`, followed by a number.
    package mutating func writeDecimal(_ prefix: StaticString, _ value: Int64) {
        write(prefix, upTo: Cursor.digitsMax) { $0.add(value) }
    }

    package mutating func writeDecimal(_ prefix: StaticString, _ value: UInt64) {
        write(prefix, upTo: Cursor.digitsMax) { $0.add(value) }
    }

    package mutating func writeDecimal(_ value: Int64) { writeDecimal("", value) }

    package mutating func writeDecimal(_ value: UInt64) { writeDecimal("", value) }

    /// Writes the literal `prefix`, followed by `true` or `false`.
    package mutating func writeFlag(_ prefix: StaticString, _ value: Bool) {
        writeLiteral(prefix, value ? "true" : "false")
    }

    /// Writes the literal `prefix`, followed by a number as 16 hexadecimal digits.
    mutating func writeHex(_ prefix: StaticString, _ value: UInt64) {
        write(prefix, upTo: 16) { $0.addDigits(16, of: value, radix: 16) }
    }

    /// Writes a comma followed by an object member with a numeric value.
    package mutating func writeNumber(_ name: StaticString, _ value: Int64) {
        write(",\"", upTo: name.utf8CodeUnitCount + 2 + Cursor.digitsMax) {
            $0.add(name)
            $0.add("\":")
            $0.add(value)
        }
    }

    @inlinable
    package mutating func writeList<Element>(
        _ name: StaticString,
        _ elements: [Element],
        _ write: (inout ByteBuffer, Element) -> Void
    ) {
        writeLiteral(name, "[")
        for (index, element) in elements.enumerated() {
            if index > 0 { writeLiteral(",") }
            write(&self, element)
        }
        writeLiteral("]")
    }

    @inline(__always)
    private mutating func write(
        _ prefix: StaticString,
        upTo count: Int,
        _ body: (inout Cursor) -> Void
    ) {
        writeWithUnsafeMutableBytes(minimumWritableBytes: prefix.utf8CodeUnitCount + count) {
            var cursor = Cursor(bytes: $0)
            cursor.add(prefix)
            body(&cursor)
            return cursor.count
        }
    }
}

/// Fills the free bytes of a buffer, and traps instead of passing their end.
private struct Cursor {
    /// The length of the longest 64-bit number, signed or not.
    static var digitsMax: Int { 20 }

    let bytes: UnsafeMutableRawBufferPointer
    var count = 0

    private mutating func take(_ length: Int) -> UnsafeMutableRawBufferPointer {
        precondition(length <= bytes.count - count, "a write reserves space for all its parts")
        defer { count += length }
        return UnsafeMutableRawBufferPointer(rebasing: bytes[count..<count + length])
    }

    mutating func add(_ text: UnsafeBufferPointer<UInt8>) {
        take(text.count).copyMemory(from: UnsafeRawBufferPointer(text))
    }

    mutating func add(_ text: StaticString) { text.withUTF8Buffer { add($0) } }

    mutating func add(_ value: Int64) {
        if value < 0 { add("-") }
        add(value.magnitude)
    }

    mutating func add(_ value: UInt64) {
        var (length, rest) = (1, value / 10)
        while rest > 0 { (length, rest) = (length + 1, rest / 10) }
        addDigits(length, of: value, radix: 10)
    }

    @inline(__always)
    mutating func addDigits(_ length: Int, of value: UInt64, radix: UInt64) {
        let digits = take(length)
        var rest = value
        for index in digits.indices.reversed() {
            let digit = UInt8(truncatingIfNeeded: rest % radix)
            digits[index] = digit + (digit < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
            rest /= radix
        }
    }
}
