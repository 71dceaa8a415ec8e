import Crypto
public import Ledger

/// A secret that identifies a caller.
public struct BearerToken: Sendable {
    /// The secret as the caller sends it.
    ///
    /// Anyone who has it can act as that caller.
    public let text: String

    /// Generates a new token from 256 random bits.
    public init() {
        text = Self.prefix + SymmetricKey(size: .bits256).withUnsafeBytes(\.hexadecimal)
    }

    /// Wraps an existing token, or returns nil unless the text is 16 to 256 printable ASCII characters without spaces.
    public init?(_ text: String) {
        guard 16...256 ~= text.utf8.count, text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
            return nil
        }
        self.text = text
    }

    /// Parses an `Authorization` header, or returns nil if the header has no valid bearer token.
    package init?(authorization: String) {
        guard let text = Self.text(in: authorization) else { return nil }
        self.init(text)
    }

    /// The value to send in an `Authorization` header or in gRPC metadata.
    package var authorization: String { "Bearer \(text)" }

    /// The token's SHA-256 digest, which the ledger stores instead of the secret.
    public var digest: TokenDigest { TokenDigest(of: text) }

    /// Lets anyone who finds a leaked token recognize it as an Estoque token.
    private static let prefix = "estoque-"

    /// Returns the text after `Bearer`, without validating it, or nil for any other authorization scheme.
    fileprivate static func text(in authorization: String) -> String? {
        let parts = authorization.utf8.split(separator: UInt8(ascii: " "), maxSplits: 1)
        guard parts.count == 2, parts[0].elementsEqual("bearer".utf8, by: { $0 | 0x20 == $1 })
        else { return nil }
        return String(parts[1])
    }
}

extension TokenDigest {
    /// Hashes the bearer token in an `Authorization` value.
    ///
    /// A malformed value gives a digest that matches no grant.
    package init(authorization: String) {
        self.init(of: BearerToken.text(in: authorization) ?? authorization)
    }

    fileprivate init(of text: String) {
        // Each request hashes its token, and Crypto's generic functions take longer than the hash does.
        var (text, hasher) = (text, SHA256())
        text.withUTF8 { hasher.update(bufferPointer: UnsafeRawBufferPointer($0)) }
        guard let digest = hasher.finalize().withUnsafeBytes({ Self(bytes: $0) }) else {
            preconditionFailure("a SHA-256 has 32 bytes")
        }
        self = digest
    }
}
