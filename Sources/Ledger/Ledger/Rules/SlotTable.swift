/// Finds elements of a growing array by a key, without a cost for the short arrays that are usual.
///
/// The array only grows, its keys are unique, and the same array is passed every time.
struct SlotTable<Key: SlotKey> {
    /// Up to here a scan is faster than a table.
    private static var scanMax: Int { 64 }

    /// Open addressing, half empty at least: an element's index plus one, at its key's home or behind it with no gap in between.
    private var places: [UInt32] = []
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
        if 2 * elements.count > places.count {
            let width = Int.bitWidth - (4 * elements.count).leadingZeroBitCount
            places = Array(repeating: 0, count: 1 << width)
            count = 0
        }
        while count < elements.count {
            let free = place(of: keyOf(elements[count])) { _ in false }
            count += 1
            places[free] = UInt32(count)
        }
        let found = places[place(of: key) { keyOf(elements[$0]) == key }]
        return found == 0 ? nil : Int(found) - 1
    }

    /// The first place from the key's home on that is free, or has a slot that matches.
    private func place(of key: Key, matches: (_ slot: Int) -> Bool) -> Int {
        let mask = places.count - 1
        var place = key.slotHash & mask
        while places[place] != 0, !matches(Int(places[place]) - 1) { place = (place + 1) & mask }
        return place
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
