package import Ledger

/// A key of the journal index: a stock level, a location or the hash of an identifier, packed into one number.
///
/// ```
/// 00 item (30 bits) location (32 bits)     a level; location 0 is the item itself
/// 01 location, shifted by 24               a location
/// 1  hash (63 bits)                        a request, reservation, document, …
/// ```
/// The top 40 bits select a leaf on disk, so all levels of an item share a leaf. A hash only finds candidates, and the
/// reader must compare the identifier in the row.
package struct IndexTerm: BitwiseCopyable, Hashable, Comparable, Sendable {
    /// The number of top bits that select a term's leaf.
    package static let prefixBits: UInt64 = 40
    fileprivate static let shift: UInt64 = 64 - prefixBits
    fileprivate static let locationMark: UInt64 = 1 << 62
    private static let hashMark: UInt64 = 1 << 63

    package let rawValue: UInt64

    package init(rawValue: UInt64) { self.rawValue = rawValue }

    /// Creates the term for a stock level.
    @inline(__always)
    package init(_ key: LevelKey) {
        rawValue = key.rawValue << 32 | key.rawValue >> 32
    }

    /// Creates the term for an item itself, which sorts just before the terms of its levels.
    package init(_ item: ItemKey) { rawValue = UInt64(item.rawValue) << 32 }

    package init(_ location: LocationKey) {
        rawValue = Self.locationMark | UInt64(location.rawValue) << Self.shift
    }

    /// Creates the term for an identifier from its ``IdentityHasher`` hash.
    package init(hash: UInt64) { rawValue = Self.hashMark | hash }

    /// The term's top bits, which select its leaf.
    package var prefix: UInt64 { rawValue >> Self.shift }

    /// The location if this is the term of a stock level, and otherwise nil.
    package var location: LocationKey? {
        guard rawValue < Self.locationMark else { return nil }
        let location = UInt32(truncatingIfNeeded: rawValue)
        return location == 0 ? nil : LocationKey(location)
    }

    /// The item, if this is the term of a stock level.
    var item: ItemKey { ItemKey(UInt32(rawValue >> 32)) }

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// Records that the journal row with a sequence number concerns a term.
package struct JournalIndexEntry: IndexEntry, Equatable {
    package var term: IndexTerm
    package var sequence: UInt64

    package init(term: IndexTerm, sequence: UInt64) {
        self.term = term
        self.sequence = sequence
    }

    package var key: UInt64 { term.rawValue }
}

/// The terms that a query looks for: a single term, or an item with all its levels.
package struct IndexTermRange: Equatable, Sendable {
    var terms: ClosedRange<IndexTerm>

    package init(_ term: IndexTerm) { terms = term...term }

    /// Creates the range that covers an item and all its levels.
    package init(_ item: ItemKey) {
        let first = IndexTerm(item)
        terms = first...IndexTerm(rawValue: first.rawValue | 0xFFFF_FFFF)
    }

    func contains(_ term: IndexTerm) -> Bool { terms.contains(term) }

    /// Whether a pending entry with `term` matches this range.
    ///
    /// A level's pending entry also matches the level's location, which gets its own entry only in a segment. Terms
    /// come in random order, so the comparisons are arranged to be nearly always false, which helps branch prediction.
    @inline(__always)
    func isConcerned(by term: IndexTerm) -> Bool {
        let (first, last) = (terms.lowerBound.rawValue, terms.upperBound.rawValue)
        if term.rawValue &- first <= last - first { return true }
        let asLocation = IndexTerm.locationMark | (term.rawValue & 0xFFFF_FFFF) << IndexTerm.shift
        return asLocation == first && term.location != nil
    }
}
