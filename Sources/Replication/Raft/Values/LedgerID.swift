/// The random identity that a ledger gets with the first entry of its log (rule 30).
///
/// A cluster's id follows from its settings, so nodes that start again on empty directories have the same one as
/// before. This identity distinguishes the ledger that they create from the ledger that was deleted.
public struct LedgerID: Hashable, Sendable, CustomStringConvertible {
    public let high: UInt64
    public let low: UInt64

    /// The identity of every ledger that was created by a release without identities.
    public static let legacy = LedgerID(high: 0, low: 0)

    public init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// Parses 32 lower-case hexadecimal digits; returns nil for any other text.
    public init?(_ text: some StringProtocol) {
        guard text.utf8.count == 32, text.utf8.allSatisfy("0123456789abcdef".utf8.contains),
            let high = UInt64(text.prefix(16), radix: 16),
            let low = UInt64(text.suffix(16), radix: 16)
        else { return nil }
        self.init(high: high, low: low)
    }

    /// The identity as 32 lower-case hexadecimal digits.
    public var description: String {
        [high, low].map { half in
            let digits = String(half, radix: 16)
            return String(repeating: "0", count: 16 - digits.count) + digits
        }.joined()
    }
}
