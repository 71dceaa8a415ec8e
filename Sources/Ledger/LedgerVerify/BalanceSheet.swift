import LedgerDatabase

/// Compares two large collections in any order, using 65,536 sums of hashes.
///
/// One side's hashes are added and the other's are subtracted, so all sums end at zero if the sides agree. A difference
/// leaves its part non-zero, except with a probability of 2⁻⁶⁴. Millions of rows are thus compared in half a megabyte,
/// and only the non-zero parts need a row-by-row comparison.
struct BalanceSheet {
    static let partBits: UInt64 = 16
    private var parts = [UInt64](repeating: 0, count: 1 << Int(partBits))

    /// Returns the part that a key belongs to, which is the top 16 bits of its hash.
    @inline(__always)
    static func part(_ keyHash: UInt64) -> Int {
        Int(truncatingIfNeeded: keyHash >> (64 - partBits))
    }

    @inline(__always)
    mutating func add(_ token: UInt64, _ keyHash: UInt64) {
        parts[Self.part(keyHash)] &+= token
    }

    @inline(__always)
    mutating func take(_ token: UInt64, _ keyHash: UInt64) {
        parts[Self.part(keyHash)] &-= token
    }

    /// Adds a signed quantity to the balance of the key with this hash.
    @inline(__always)
    mutating func add(quantity: Int64, _ keyHash: UInt64) {
        parts[Self.part(keyHash)] &+= UInt64(bitPattern: quantity) &* (keyHash | 1)
    }

    /// The parts in which the two sides differ.
    var differences: [Int] { parts.indices.filter { parts[$0] != 0 } }
}

/// The hash functions for ``BalanceSheet``.
enum BalanceHash {
    /// Hashes an ordered pair of numbers.
    @inline(__always)
    static func of(_ first: UInt64, _ second: UInt64) -> UInt64 {
        SlotHash.of(SlotHash.of(first) &+ second &* 0x9FB2_1C65_1E98_DF25)
    }

    /// Hashes a level's key, version and buckets, but not its safety stock or backorder limit.
    @inline(__always)
    static func of(
        _ key: UInt64,
        version: UInt64,
        _ onHand: Int64,
        _ reserved: Int64,
        _ allotted: Int64,
        _ unavailable: Int64,
        _ incoming: Int64
    ) -> UInt64 {
        var hash = of(key, version)
        hash = of(hash, UInt64(bitPattern: onHand))
        hash = of(hash, UInt64(bitPattern: reserved))
        hash = of(hash, UInt64(bitPattern: allotted))
        hash = of(hash, UInt64(bitPattern: unavailable))
        return of(hash, UInt64(bitPattern: incoming))
    }
}
