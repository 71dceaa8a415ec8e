import TestSupport
import Testing

@testable import Ledger

/// Tests the hash index with which long commands look up the levels that they have changed.
struct SlotTableTests {
    /// A key whose hash always selects the table's last bucket, so that all keys collide and probing wraps around.
    private struct Colliding: SlotKey {
        let number: Int
        var slotHash: Int { -1 }
    }

    /// Alternates random lookups and insertions, and checks each lookup against a dictionary.
    private func compare<Key: SlotKey>(keys: Int, _ key: (Int) -> Key) throws {
        var random = SplitMix(seed: 1)
        var table = SlotTable<Key>()
        var elements: [Key] = []
        var slots: [Int: Int] = [:]
        for _ in 0..<keys {
            let asked = Int.random(in: 0..<keys, using: &random)
            try #require(table.slot(of: key(asked), in: elements) { $0 } == slots[asked])
            for _ in 0..<Int.random(in: 0...3, using: &random) {
                let number = Int.random(in: 0..<keys, using: &random)
                guard slots[number] == nil else { continue }
                slots[number] = elements.count
                elements.append(key(number))
            }
        }
    }

    @Test func `a slot table finds every level key while it grows`() throws {
        try compare(keys: 5_000) {
            LevelKey(location: LocationKey(UInt32($0 % 50)), item: ItemKey(UInt32($0 / 50)))
        }
    }

    @Test func `a slot table distinguishes keys with the same hash`() throws {
        try compare(keys: 400) { Colliding(number: $0) }
    }
}
