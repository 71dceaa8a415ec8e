import TestSupport
import Testing

@testable import LedgerDatabase

struct IndexSortTests {
    /// The masks make the terms differ in all bits, in none, in the lowest only, or at both ends.
    @Test(arguments: [0, 1, 24, 25, 5_000], [UInt64.max, 0, 0x1F, 0x8000_03FF_0000_0007])
    func `the radix sort orders index entries exactly as a comparison sort does`(
        count: Int,
        mask: UInt64
    ) {
        var generator = SplitMix(seed: 6)
        var indexEntries = (0..<count).map { _ in
            JournalIndexEntry(
                term: IndexTerm(rawValue: generator.next() & mask),
                sequence: generator.next() % 100
            )
        }
        let expected = indexEntries.sorted { ($0.term, $0.sequence) < ($1.term, $1.sequence) }
        IndexSort.sort(&indexEntries)
        #expect(indexEntries == expected)
    }

}
