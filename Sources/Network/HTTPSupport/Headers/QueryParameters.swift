/// Iterates over the decoded name and value pairs of a query string.
///
/// `+` is a literal plus sign rather than a space, because SKUs may contain `+`.
package struct QueryParameters: Sequence, IteratorProtocol {
    /// One `name=value` pair; a part is nil if its percent-encoding is invalid or it isn't UTF-8.
    package struct Pair: Equatable {
        package var name: String?
        package var value: String?
    }

    private var rest: ArraySlice<UInt8>

    package init(_ query: ArraySlice<UInt8>) { rest = query }

    package mutating func next() -> Pair? {
        while let first = rest.first {
            if first == UInt8(ascii: "&") {
                rest.removeFirst()
                continue
            }
            let end = rest.firstIndex(of: UInt8(ascii: "&")) ?? rest.endIndex
            let pair = rest[..<end]
            rest = rest[end...]
            guard let equals = pair.firstIndex(of: UInt8(ascii: "=")) else {
                return Pair(name: PercentEncoding.decode(pair), value: "")
            }
            return Pair(
                name: PercentEncoding.decode(pair[..<equals]),
                value: PercentEncoding.decode(pair[(equals + 1)...])
            )
        }
        return nil
    }
}

/// Percent-encoding (RFC 3986, 2.1).
package enum PercentEncoding {
    /// Decodes the bytes, or returns nil if a `%` isn't followed by two hexadecimal digits or the result isn't UTF-8.
    package static func decode(_ bytes: ArraySlice<UInt8>) -> String? {
        guard bytes.contains(UInt8(ascii: "%")) else {
            return String(validating: bytes, as: UTF8.self)
        }
        var decoded: [UInt8] = []
        decoded.reserveCapacity(bytes.count)
        var index = bytes.startIndex
        while index < bytes.endIndex {
            let byte = bytes[index]
            guard byte == UInt8(ascii: "%") else {
                decoded.append(byte)
                index += 1
                continue
            }
            guard index + 2 < bytes.endIndex,
                let high = nibble(bytes[index + 1]), let low = nibble(bytes[index + 2])
            else { return nil }
            decoded.append(high << 4 | low)
            index += 3
        }
        return String(validating: decoded, as: UTF8.self)
    }

    private static func nibble(_ byte: UInt8) -> UInt8? {
        switch byte {
        case UInt8(ascii: "0")...UInt8(ascii: "9"): byte - UInt8(ascii: "0")
        case UInt8(ascii: "a")...UInt8(ascii: "f"): byte - UInt8(ascii: "a") + 10
        case UInt8(ascii: "A")...UInt8(ascii: "F"): byte - UInt8(ascii: "A") + 10
        default: nil
        }
    }
}
