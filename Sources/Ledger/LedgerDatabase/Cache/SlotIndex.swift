/// Where the elements of an array are, found by the hashes of their keys.
///
/// It is what makes a dictionary slow here that it lacks: the keys stay where the elements are, and the
/// hash is the caller's, cheaper than Swift's. Nobody walks it, so its order reaches nothing.
///
/// It grows by linear hashing, one small table at a time, so that no answer waits for millions of entries to move.
package struct SlotIndex {
    /// On average; a table that is next to be split has twice as many.
    private static let entriesPerTable = 8_192
    /// The lowest bits of a hash choose the place in a table, those above them the table.
    private static let indexBits: UInt32 = 16

    private(set) var tables = [SlotTable()]
    /// The least run of ones that covers the number of every table.
    private var mask = 0
    private(set) var count = 0

    package init() {}

    /// The slot under a hash for which `matches` holds.
    @inline(__always)
    package func slot(_ hash: UInt64, where matches: (Int) -> Bool) -> Int? {
        tables[table(hash)].slot(hash, where: matches)
    }

    /// Has the processor fetch what a search for the hash begins with.
    func prefetch(_ hash: UInt64) { tables[table(hash)].prefetch(hash) }

    /// The first slot under a hash, which is nearly always the only one.
    func guess(_ hash: UInt64) -> Int? { slot(hash) { _ in true } }

    /// Adds a slot that is not in it.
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

    /// Splits the table that has stood in for the new one.
    private mutating func addTable() {
        mask |= tables.count
        let number = tables.count & (mask >> 1)
        let old = tables[number]
        tables[number] = SlotTable(capacity: 2 * Self.entriesPerTable)
        tables.append(SlotTable(capacity: 2 * Self.entriesPerTable))
        old.visit { slot, hash in tables[table(hash)].insert(slot, hash: hash) }
    }
}
