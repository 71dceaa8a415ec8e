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

    private let query: ArraySlice<UInt8>
    private var start = 0

    package init(_ query: ArraySlice<UInt8>) { self.query = query }

    package mutating func next() -> Pair? {
        let query = query
        return query.withUnsafeBufferPointer { bytes in
            let pair = bytes[start...].drop { $0 == UInt8(ascii: "&") }
                .prefix { $0 != UInt8(ascii: "&") }
            guard !pair.isEmpty else { return nil }
            start = pair.endIndex
            let name = pair.prefix { $0 != UInt8(ascii: "=") }
            return Pair(name: Self.decode(name), value: Self.decode(pair.dropFirst(name.count + 1)))
        }
    }

    private static func decode(_ bytes: Slice<UnsafeBufferPointer<UInt8>>) -> String? {
        let (plus, space) = (UInt8(ascii: "+"), UInt8(ascii: " "))
        // Most names and values are plain ASCII, and validating UTF-8 is many times slower.
        if bytes.allSatisfy({ UTF8.isASCII($0) && $0 != plus && $0 != UInt8(ascii: "%") }) {
            return String(decoding: UnsafeBufferPointer(rebasing: bytes), as: UTF8.self)
        }
        return PercentEncoding.decode(bytes.map { $0 == plus ? space : $0 }[...])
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
