import Node
import Raft
import TestSupport
import Testing

struct ArchiveSegmentTests {
    private static func entries(_ indices: [UInt64], seed: UInt64 = 1) -> [Entry] {
        var random = SplitMix(seed: seed)
        return indices.map { index in
            let payload = (0..<random.next() % 20).map { _ in UInt8(random.next() % 256) }
            return Entry(term: 3, index: LogIndex(index), kind: .command, payload: payload)
        }
    }

    @Test(arguments: 1...5 as ClosedRange<UInt64>)
    func `an archive segment decodes only if it is complete and undamaged`(seed: UInt64) throws {
        let entries = Self.entries([7, 8, 9], seed: seed)
        let ledger = seed == 1 ? .legacy : LedgerID(high: seed, low: 7)
        let chunk = try #require(
            ArchiveSegment(of: entries, cluster: "c1", ledger: ledger, node: "eu-west/1")
        )
        let bytes = chunk.encode(entries)
        #expect(ArchiveSegment(name: chunk.name)?.decode(bytes) == entries)
        for place in bytes.indices {
            var damaged = bytes
            damaged[place] ^= 1 << seed
            #expect(chunk.decode(damaged) == nil)
            #expect(chunk.decode(Array(bytes[..<place])) == nil)
        }
    }

    @Test(arguments: ["c2-7-9-n1", "c1-6-9-n1", "c1-7-8-n1", "c1-7-10-n1"])
    func `an archive segment fails to decode under a name with another cluster or range`(
        name: String
    ) throws {
        let entries = Self.entries([7, 8, 9])
        let chunk = try #require(
            ArchiveSegment(of: entries, cluster: "c1", ledger: .legacy, node: "n1")
        )
        let other = try #require(ArchiveSegment(name: name + ".entries"))
        #expect(other.decode(chunk.encode(entries)) == nil)
    }

    @Test func `archive segments of different ledgers cannot be mistaken for each other`()
        throws
    {
        let entries = Self.entries([7, 8, 9])
        let pieces = [.legacy, LedgerID(high: 1, low: 1), LedgerID(high: 1, low: 2)].compactMap {
            ArchiveSegment(of: entries, cluster: "c1", ledger: $0, node: "n.1")
        }
        #expect(Set(pieces.map(\.name)).count == 3)
        for written in pieces {
            #expect(ArchiveSegment(name: written.name) == written)
            for read in pieces {
                #expect((read.decode(written.encode(entries)) != nil) == (read == written))
            }
        }
    }

    @Test(arguments: [
        "c1-9-7-n1.entries", "c1-0-7-n1.entries", "c1-7-9-n1.entries.tmp", ".entries",
    ])
    func `a file name with an invalid range or suffix is not taken for an archive segment`(
        name: String
    ) { #expect(ArchiveSegment(name: name) == nil) }
}
