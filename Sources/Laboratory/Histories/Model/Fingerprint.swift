/// An incremental 128-bit hash of a set of elements, each of which is a `Fingerprint.Fact`.
///
/// The elements' hashes are combined by exclusive or. Two different sets collide with a probability of 2⁻¹²⁸, so a
/// search of a billion configurations confuses two of them with a probability below 2⁻⁶⁸.
struct Fingerprint: Hashable, Sendable {
    private var first: UInt64 = 0
    private var second: UInt64 = 0

    /// Adds an element to the set, or removes it if it is present.
    mutating func toggle(_ fact: Fact) {
        first ^= fact.first
        second ^= fact.second
    }

    /// Returns the fingerprint of the union of two sets, which must be disjoint.
    func union(_ other: Fingerprint) -> Fingerprint {
        var union = self
        union.first ^= other.first
        union.second ^= other.second
        return union
    }

    /// The hash of one element of the set, built from the element's parts.
    struct Fact {
        fileprivate private(set) var first: UInt64
        fileprivate private(set) var second: UInt64

        /// Starts the hash of an element with its kind and its index.
        init(_ kind: Kind, _ index: Int) {
            first = 0x9E37_79B9_7F4A_7C15 &* (UInt64(bitPattern: Int64(index)) &+ 1)
            second = 0xC2B2_AE3D_27D4_EB4F &* (UInt64(bitPattern: Int64(index)) &+ 1)
            add(kind.rawValue)
        }

        /// Mixes the next part into the hash, which depends on the order of the parts.
        mutating func add(_ part: UInt64) {
            first = Self.mixed((first ^ part) &+ 0x9E37_79B9_7F4A_7C15)
            second = Self.mixed((second &+ part) ^ 0x1656_67B1_9E37_79F9)
        }

        mutating func add(_ part: Int64) { add(UInt64(bitPattern: part)) }

        /// Applies the SplitMix64 finalizer, in which each input bit changes about half of the output bits.
        private static func mixed(_ word: UInt64) -> UInt64 {
            var word = word
            word = (word ^ word >> 30) &* 0xBF58_476D_1CE4_E5B9
            word = (word ^ word >> 27) &* 0x94D0_49BB_1331_11EB
            return word ^ word >> 31
        }
    }

    /// The kinds of element in a fingerprint.
    enum Kind: UInt64 {
        case done = 1
        case level
        case reservation
        case item
        case location
        case identity
    }
}
