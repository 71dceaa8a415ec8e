/// A hash index that maps keys to slots, which are indices into the caller's array.
///
/// It is faster than a `Dictionary` because the keys stay in the array and the caller supplies a cheap hash. It can't
/// be iterated, so its order never affects a result.
/// It grows by linear hashing, one small table at a time, so that no answer waits for millions of entries to be
/// rehashed.
package struct SlotIndex {
    /// The average number of entries per table; the table that is next to be split has twice as many.
    private static let entriesPerTable = 8_192
    /// The number of low hash bits that select a bucket within a table; the bits above them select the table.
    private static let indexBits: UInt32 = 16

    private(set) var tables = [SlotTable()]
    /// The smallest all-ones bit mask that covers every table's number.
    private var mask = 0
    private(set) var count = 0

    package init() {}

    /// Returns the slot with this hash for which `matches` is true.
    @inline(__always)
    package func slot(_ hash: UInt64, where matches: (Int) -> Bool) -> Int? {
        tables[table(hash)].slot(hash, where: matches)
    }

    /// Loads the bucket at which a search for `hash` starts into the CPU cache.
    func prefetch(_ hash: UInt64) { tables[table(hash)].prefetch(hash) }

    /// Returns the first slot with this hash without comparing keys; it is nearly always the only one.
    func guess(_ hash: UInt64) -> Int? { slot(hash) { _ in true } }

    /// Adds a slot, which must not be in the index yet.
    package mutating func insert(_ slot: Int, hash: UInt64) {
        tables[table(hash)].insert(slot, hash: hash)
        count += 1
        if count > tables.count * Self.entriesPerTable { addTable() }
    }

    package mutating func remove(_ slot: Int, hash: UInt64) {
        tables[table(hash)].remove(slot, hash: hash)
        count -= 1
    }

    private func table(_ hash: UInt64) -> Int {
        let number = Int(UInt32(truncatingIfNeeded: hash) >> Self.indexBits) & mask
        return number < tables.count ? number : number & (mask >> 1)
    }

    /// Adds a table, and moves its share of entries out of the table that has held them so far.
    private mutating func addTable() {
        mask |= tables.count
        let number = tables.count & (mask >> 1)
        let old = tables[number]
        tables[number] = SlotTable(capacity: 2 * Self.entriesPerTable)
        tables.append(SlotTable(capacity: 2 * Self.entriesPerTable))
        old.visit { slot, hash in tables[table(hash)].insert(slot, hash: hash) }
    }
}
