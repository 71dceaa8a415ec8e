import Bytes

/// A fast, unseeded 64-bit hash that gives the same result on every node and in every release.
///
/// It mixes in eight bytes at a time with one wide multiplication. It detects accidental differences only, so don't use
/// it where an attacker chooses both inputs.
struct MixHash {
    private static let first: UInt64 = 0x9E37_79B9_7F4A_7C15
    private static let second: UInt64 = 0xD6E8_FEB8_6659_FD93

    private var state: UInt64

    /// Starts a hash; different values of `domain` give different hashes for the same bytes.
    init(domain: UInt64 = 0) {
        state = domain &* Self.second ^ Self.first
    }

    mutating func add(_ word: UInt64) {
        // Adding the rotated state preserves earlier input even when the product is zero.
        state = Self.fold(state ^ word, Self.second) &+ (state << 23 | state >> 41)
    }

    mutating func add(_ bytes: RawSpan, from start: Int = 0) {
        var offset = start
        while bytes.byteCount - offset >= 8 {
            let word = bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)
            add(UInt64(littleEndian: word))
            offset += 8
        }
        add(bytes.extracting(start...).withUnsafeBytes { $0.tail })
        add(UInt64(bytes.byteCount - start))
    }

    var value: UInt64 {
        Self.fold(Self.fold(state ^ Self.first, Self.second) ^ state, Self.first)
    }

    private static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
        let product = left.multipliedFullWidth(by: right)
        return product.high ^ product.low
    }
}
