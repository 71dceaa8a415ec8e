import CChecksum
import Ledger

/// An opaque token that tells the server where the next page of a query begins.
///
/// It is these bytes in base64url:
/// ```
/// 1      version
/// 8      the query's fingerprint, so that the token can't be used with another query
/// n      the cursor, whose format depends on the query
/// 4      CRC-32C of the preceding bytes
/// ```
/// A token contains no secret; the checksum only detects truncated or mistyped tokens.
package struct PageToken: Equatable {
    /// The reason why a token is invalid, in words for the client.
    package struct Flaw: Error, Equatable {
        package var reason: String
    }

    /// The maximum length of a token; longer text is rejected without being decoded.
    static let lengthMax = 512
    private static let version: UInt8 = 1
    private static let headBytes = 9
    private static let checksumBytes = 4

    package var fingerprint: UInt64
    package var cursor: [UInt8]

    package init(fingerprint: UInt64, cursor: [UInt8]) {
        self.fingerprint = fingerprint
        self.cursor = cursor
    }

    /// Parses a token, and throws unless it belongs to the query with this fingerprint.
    package init(_ text: String, fingerprint: UInt64) throws(Flaw) {
        guard text.utf8.count <= Self.lengthMax, let bytes = Base64URL.decode(text),
            bytes.count >= Self.headBytes + Self.checksumBytes
        else { throw Flaw(reason: "is not a page token of this service") }
        let content = bytes.dropLast(Self.checksumBytes)
        guard Self.checksum(Array(content)) == Array(bytes.suffix(Self.checksumBytes)) else {
            throw Flaw(reason: "is damaged: send it exactly as you received it")
        }
        guard bytes[0] == Self.version else {
            throw Flaw(reason: "was made by another version: start again without a token")
        }
        guard Self.number(in: content.dropFirst().prefix(8)) == fingerprint else {
            throw Flaw(
                reason: "belongs to another query: only the page size may change between pages"
            )
        }
        self.init(fingerprint: fingerprint, cursor: Array(content.dropFirst(Self.headBytes)))
    }

    package var text: String {
        var bytes = [Self.version]
        withUnsafeBytes(of: fingerprint.littleEndian) { bytes += $0 }
        bytes += cursor
        bytes += Self.checksum(bytes)
        return Base64URL.encode(bytes)
    }

    private static func checksum(_ bytes: [UInt8]) -> [UInt8] {
        let checksum = bytes.withUnsafeBytes { estoque_crc32c(0, $0.baseAddress, $0.count) }
        return withUnsafeBytes(of: checksum.littleEndian) { Array($0) }
    }
}

extension PageToken {
    /// Creates a token whose cursor is a number.
    init(fingerprint: UInt64, number: UInt64) {
        self.init(
            fingerprint: fingerprint,
            cursor: withUnsafeBytes(of: number.littleEndian) { Array($0) }
        )
    }

    /// Returns the number in a query's token.
    static func number(_ text: String, _ fingerprint: UInt64) throws(LedgerQueryError) -> UInt64 {
        let cursor = try cursor(text, fingerprint)
        guard cursor.count == 8 else { throw foreignToken }
        return number(in: cursor[...])
    }

    /// Returns the cursor in a query's token.
    static func cursor(_ text: String, _ fingerprint: UInt64) throws(LedgerQueryError) -> [UInt8] {
        do throws(Flaw) {
            return try PageToken(text, fingerprint: fingerprint).cursor
        } catch {
            throw .malformed(field: "page_token", reason: error.reason)
        }
    }

    static var foreignToken: LedgerQueryError {
        .malformed(field: "page_token", reason: "is not a page token of this service")
    }

    static func number(in littleEndian: ArraySlice<UInt8>) -> UInt64 {
        littleEndian.reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
}

/// A hash of a query's parameters that is the same on every node, and binds a page token to its query.
package struct QueryFingerprint: Hashable {
    private var bytes: [UInt8]

    var count: Int { bytes.count }

    /// Starts a fingerprint; `kind` distinguishes different types of query with the same parameters.
    package init(kind: UInt8) { bytes = [kind] }

    package mutating func add(_ text: String) {
        add(UInt64(text.utf8.count))
        bytes += Array(text.utf8)
    }

    mutating func add(_ number: UInt64) {
        withUnsafeBytes(of: number.littleEndian) { bytes += $0 }
    }

    mutating func add(_ number: UInt64?) {
        bytes.append(number == nil ? 0 : 1)
        if let number { add(number) }
    }

    /// The 64-bit hash, made of a CRC-32C of the bytes and a second one of the reversed bytes.
    package var value: UInt64 {
        let first = bytes.withUnsafeBytes { estoque_crc32c(0, $0.baseAddress, $0.count) }
        let second = ([0xA5] + bytes.reversed()).withUnsafeBytes {
            estoque_crc32c(first, $0.baseAddress, $0.count)
        }
        return UInt64(first) << 32 | UInt64(second)
    }
}
