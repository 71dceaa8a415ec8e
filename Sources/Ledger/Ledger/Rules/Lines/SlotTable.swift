/// Finds elements of a growing array by a key, without a cost for the short arrays that are usual.
///
/// The array only grows, its keys are unique, and the same array is passed every time.
struct SlotTable<Key: SlotKey> {
    /// Up to here a scan is faster than a table.
    private static var scanMax: Int { 64 }

    /// Open addressing, half empty at least: an element's index plus one, at its key's home or behind it with no gap in between.
    private var buckets: [UInt32] = []
    private var count = 0

    /// The index of the element with this key.
    mutating func slot<Element>(
        of key: Key,
        in elements: [Element],
        by keyOf: (Element) -> Key
    ) -> Int? {
        guard elements.count > Self.scanMax else {
            return elements.firstIndex { keyOf($0) == key }
        }
        if 2 * elements.count > buckets.count {
            let width = Int.bitWidth - (4 * elements.count).leadingZeroBitCount
            buckets = Array(repeating: 0, count: 1 << width)
            count = 0
        }
        while count < elements.count {
            let free = bucket(of: keyOf(elements[count])) { _ in false }
            count += 1
            buckets[free] = UInt32(count)
        }
        let found = buckets[bucket(of: key) { keyOf(elements[$0]) == key }]
        return found == 0 ? nil : Int(found) - 1
    }

    /// The first place from the key's home on that is free, or has a slot that matches.
    private func bucket(of key: Key, matches: (_ slot: Int) -> Bool) -> Int {
        let mask = buckets.count - 1
        var bucket = key.slotHash & mask
        while buckets[bucket] != 0, !matches(Int(buckets[bucket]) - 1) {
            bucket = (bucket + 1) & mask
        }
        return bucket
    }
}

/// What a ``SlotTable`` finds elements by.
protocol SlotKey: Equatable {
    /// Its lowest bits count.
    var slotHash: Int { get }
}

extension LevelKey: SlotKey {
    /// The ledger gives these numbers out, so they need none of the standard hasher's costly care.
    var slotHash: Int {
        var hash = MixHash()
        hash.add(rawValue)
        return Int(truncatingIfNeeded: hash.value)
    }
}
