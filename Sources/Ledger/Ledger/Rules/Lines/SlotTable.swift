/// A hash index into an append-only array, which allocates nothing while the array is short.
///
/// The caller must pass the same array every time, and the array's keys must be unique.
struct SlotTable<Key: SlotKey> {
    /// The array length up to which a linear search is faster than a hash table.
    private static var scanMax: Int { 64 }

    /// A linear-probing table that is at most half full; each bucket holds an element's index plus one, or 0 if empty.
    private var buckets: [UInt32] = []
    private var count = 0

    /// Returns the index of the element with this key, or nil if there is none.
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

    /// Probes from the key's hash, and returns the first bucket that is empty or whose element matches.
    private func bucket(of key: Key, matches: (_ slot: Int) -> Bool) -> Int {
        let mask = buckets.count - 1
        var bucket = key.slotHash & mask
        while buckets[bucket] != 0, !matches(Int(buckets[bucket]) - 1) {
            bucket = (bucket + 1) & mask
        }
        return bucket
    }
}

/// A key by which a ``SlotTable`` can look up elements.
protocol SlotKey: Equatable {
    /// The key's hash, of which the table uses the lowest bits.
    var slotHash: Int { get }
}

extension LevelKey: SlotKey {
    /// A cheap hash, which is safe because the ledger assigns these keys and clients can't choose them.
    var slotHash: Int {
        var hash = MixHash()
        hash.add(rawValue)
        return Int(truncatingIfNeeded: hash.value)
    }
}
