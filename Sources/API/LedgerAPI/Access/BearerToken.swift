import Crypto
public import Ledger

/// A secret by which a caller is known.
public struct BearerToken: Sendable {
    /// What the caller shows; whoever has it is the caller.
    public let text: String

    /// A new one that nobody guesses: 256 random bits.
    public init() {
        let bytes = SymmetricKey(size: .bits256).withUnsafeBytes { [UInt8]($0) }
        text =
            Self.prefix
            + bytes.map { $0 < 16 ? "0\(String($0, radix: 16))" : String($0, radix: 16) }
            .joined()
    }

    /// One that was made before; nil when it can't have been.
    public init?(_ text: String) {
        guard 16...256 ~= text.utf8.count, text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
            return nil
        }
        self.text = text
    }

    /// The one in an `Authorization` header; nil when there is none in it.
    package init?(authorization: String) {
        guard let text = Self.text(in: authorization) else { return nil }
        self.init(text)
    }

    /// What goes into an `Authorization` header or into metadata.
    package var authorization: String { "Bearer \(text)" }

    /// What the ledger keeps of it.
    public var digest: TokenDigest { TokenDigest(of: text) }

    /// So that whoever finds one knows what it is for.
    private static let prefix = "estoque-"

    /// What an `Authorization` header says is a token.
    fileprivate static func text(in authorization: String) -> String? {
        let parts = authorization.split(separator: " ", maxSplits: 1)
        return parts.count == 2 && parts[0].lowercased() == "bearer" ? String(parts[1]) : nil
    }
}

extension TokenDigest {
    /// Of the token in an `Authorization` header or in metadata; of what is no token it is one that nobody has.
    package init(authorization: String) {
        self.init(of: BearerToken.text(in: authorization) ?? authorization)
    }

    fileprivate init(of text: String) {
        guard let digest = Self(bytes: Array(SHA256.hash(data: Array(text.utf8)))) else {
            preconditionFailure("a SHA-256 has 32 bytes")
        }
        self = digest
    }
}
