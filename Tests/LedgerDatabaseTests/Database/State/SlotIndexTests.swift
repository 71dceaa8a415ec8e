import Ledger
import TestSupport
import Testing

@testable import LedgerDatabase

@Suite struct SlotIndexTests {
    /// Fewer hash bits cause more collisions; with none, all entries form a single probe sequence.
    @Test(arguments: [0, 2, 5, 32])
    func `a slot index finds the same keys as a dictionary after random insertions and removals`(
        hashBits: UInt64
    ) {
        func hash(_ key: Int) -> UInt64 {
            let mixed = SlotHash.of(UInt64(key))
            // Hash to the last buckets of any table, so that probing wraps around its end.
            return hashBits == 0 ? .max : mixed >> (64 - hashBits) | ~0 << hashBits
        }
        var generator = SplitMix(seed: hashBits)
        var index = SlotIndex()
        var keys: [Int?] = []
        var model: [Int: Int] = [:]
        for _ in 0..<4_000 {
            let key = Int(generator.next() % 300)
            let found = index.slot(hash(key)) { keys[$0] == key }
            #expect(found == model[key])
            if let slot = found, generator.next() % 2 == 0 {
                index.remove(slot, hash: hash(key))
                keys[slot] = nil
                model[key] = nil
            } else if found == nil {
                let slot = keys.firstIndex(of: nil) ?? keys.count
                if slot == keys.count { keys.append(key) } else { keys[slot] = key }
                index.insert(slot, hash: hash(key))
                model[key] = slot
            }
            #expect(index.count == model.count)
        }
        for key in 0..<300 {
            #expect(index.slot(hash(key)) { keys[$0] == key } == model[key])
        }
    }

    @Test func `a large slot index splits into small tables and still finds every entry`() {
        var index = SlotIndex()
        func hash(_ slot: Int) -> UInt64 { UInt64(slot).slotHash }
        for slot in 0..<150_000 {
            index.insert(slot, hash: hash(slot))
            if slot.isMultiple(of: 3) { index.remove(slot / 3, hash: hash(slot / 3)) }
        }
        #expect(index.tables.allSatisfy { $0.count < 20_000 })
        let found = (0..<160_000).filter { slot in index.slot(hash(slot)) { $0 == slot } != nil }
        #expect(found == Array(50_000..<150_000))
    }

    @Test func `equal keys have equal slot hashes, and different keys rarely collide`() {
        var seen: Set<UInt64> = []
        for number in 0..<20_000 {
            let text = String(repeating: "x", count: number % 20) + "\(number)"
            let sku = SKU(unchecked: text)
            #expect(sku.slotHash == SKU(unchecked: String(text.reversed().reversed())).slotHash)
            seen.insert(sku.slotHash & 0xFFFF_FFFF)
            let key = LevelKey(
                location: LocationKey(UInt32(number % 100)),
                item: ItemKey(UInt32(number / 100))
            )
            seen.insert(key.slotHash & 0xFFFF_FFFF)
        }
        // With 40,000 hashes of 32 bits, about one run in five has a single collision by chance.
        #expect(seen.count >= 39_990)
    }

    @Test func `StateBytes returns the state stored for a key, and 0 for other keys`() {
        var states = StateBytes()
        #expect(states[1] == 0)
        states[7] = 2
        #expect((0...9).map { states[$0] } == [0, 0, 0, 0, 0, 0, 0, 2, 0, 0])
        states[7] = 1
        states[3] = 2
        #expect(states[7] == 1 && states[3] == 2)
    }
}
