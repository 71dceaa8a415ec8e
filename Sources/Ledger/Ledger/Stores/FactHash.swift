/// A link of a store's chain: the SHA-256 of the link before it and of what the fact says.
///
/// Computed where facts enter and leave (the store agent, the node that takes them in); the ledger
/// only compares.
public struct FactHash: Hashable, Sendable {
    /// The first eight bytes, big-endian, and so on.
    public let words: (UInt64, UInt64, UInt64, UInt64)

    /// The link before the first fact: all zeros.
    public static let start = FactHash(words: (0, 0, 0, 0))

    /// Takes the four words.
    public init(words: (UInt64, UInt64, UInt64, UInt64)) { self.words = words }

    /// Takes 32 bytes; nil when there are more or fewer.
    public init?(bytes: some Collection<UInt8>) {
        guard bytes.count == 32 else { return nil }
        // As an array: another module's collection would be walked through its witnesses, byte by byte.
        words = Array(bytes).withUnsafeBytes { raw in
            func word(_ index: Int) -> UInt64 {
                UInt64(bigEndian: raw.loadUnaligned(fromByteOffset: 8 * index, as: UInt64.self))
            }
            return (word(0), word(1), word(2), word(3))
        }
    }

    /// The 32 bytes.
    public var bytes: [UInt8] {
        let big = (words.0.bigEndian, words.1.bigEndian, words.2.bigEndian, words.3.bigEndian)
        return withUnsafeBytes(of: big) { Array($0) }
    }

    /// By bytes.
    public static func == (left: Self, right: Self) -> Bool { left.words == right.words }

    /// All of it.
    public func hash(into hasher: inout Hasher) {
        hasher.combine(words.0)
        hasher.combine(words.1)
        hasher.combine(words.2)
        hasher.combine(words.3)
    }
}
