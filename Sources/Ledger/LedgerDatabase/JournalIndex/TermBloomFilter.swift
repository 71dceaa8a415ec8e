import Ledger

/// A Bloom filter over index terms, with four bytes for each entry.
struct TermBloomFilter {
    private let words: [UInt64]

    init(_ terms: [IndexTerm]) {
        var words = [UInt64](repeating: 0, count: terms.count / 2 + 1)
        func insert(_ term: IndexTerm) {
            let (word, bits) = Self.bitPosition(of: term, among: words.count)
            words[word] |= bits
        }
        for term in terms {
            insert(term)
            guard let location = term.location else { continue }
            insert(IndexTerm(location))
            insert(IndexTerm(term.item))
        }
        self.words = words
    }

    /// Whether any term of `range` may be present.
    ///
    /// Checking the first term is enough, because each level's item is inserted too, and an item's range starts with
    /// it.
    func mayHave(_ range: IndexTermRange) -> Bool {
        let (word, bits) = Self.bitPosition(of: range.terms.lowerBound, among: words.count)
        return words[word] & bits == bits
    }

    /// Maps a term to four bits of a single word, so that a lookup needs one memory access.
    private static func bitPosition(
        of term: IndexTerm,
        among count: Int
    ) -> (word: Int, bits: UInt64) {
        let product = term.rawValue.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
        let hash = product.high ^ product.low
        func bit(_ shift: UInt64) -> UInt64 { 1 &<< (hash &>> shift) }
        let word = hash.multipliedFullWidth(by: UInt64(count)).high
        return (Int(word), bit(0) | bit(6) | bit(12) | bit(18))
    }
}
