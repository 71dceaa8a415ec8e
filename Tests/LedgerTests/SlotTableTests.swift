import TestSupport
import Testing

@testable import Ledger

/// The table by which long commands find the levels that they have touched.
struct SlotTableTests {
    /// All have their home at the table's end.
    private struct Colliding: SlotKey {
        let number: Int
        var slotHash: Int { -1 }
    }

    /// Asks about drawn keys, adds some at a time, and holds each answer against a dictionary's.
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

    @Test func `levels are found where they are, however the table grows`() throws {
        try compare(keys: 5_000) {
            LevelKey(location: LocationKey(UInt32($0 % 50)), item: ItemKey(UInt32($0 / 50)))
        }
    }

    @Test func `keys that have one home are told apart`() throws {
        try compare(keys: 400) { Colliding(number: $0) }
    }
}
