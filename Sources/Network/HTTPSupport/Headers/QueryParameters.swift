import Foundation

/// Iterates over the decoded name and value pairs of a query string.
///
/// `+` stands for a space, as browsers and most HTTP libraries write one.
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
                return Pair(name: Self.decode(pair), value: "")
            }
            return Pair(
                name: Self.decode(pair[..<equals]),
                value: Self.decode(pair[(equals + 1)...])
            )
        }
        return nil
    }

    private static func decode(_ bytes: ArraySlice<UInt8>) -> String? {
        let (plus, space) = (UInt8(ascii: "+"), UInt8(ascii: " "))
        return PercentEncoding.decode(
            bytes.contains(plus) ? bytes.map { $0 == plus ? space : $0 }[...] : bytes
        )
    }
}

/// Percent-encoding (RFC 3986, 2.1).
package enum PercentEncoding {
    /// Decodes the bytes, or returns nil if a `%` isn't followed by two hexadecimal digits or the result isn't UTF-8.
    package static func decode(_ bytes: ArraySlice<UInt8>) -> String? {
        let text = String(validating: bytes, as: UTF8.self)
        guard let text, bytes.contains(UInt8(ascii: "%")) else { return text }
        // Foundation would drop a leading byte order mark, and so make an invalid name valid.
        return (" " + text).removingPercentEncoding.map { String($0.unicodeScalars.dropFirst()) }
    }
}
