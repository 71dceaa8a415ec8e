import Ledger
import LedgerDatabase
import NodeInterface

/// The LRU cache behind `AvailabilityView`, limited by a number of entries and by bytes.
struct ViewEntries {
    /// The cached data for a SKU; `key` and `view` are nil if no such item exists.
    struct Entry {
        let sku: SKU
        /// The item's key, by which the ledger reports changes.
        var key: ItemKey?
        var view: ItemView?
        /// A position since which this entry is known to be unchanged.
        var since: Position
        /// The view's count of location changes when this entry last refreshed its locations.
        var locationChanges: Int
        /// False for a new item that was cached in advance, until its first read.
        var isRequested = true

        static let bytesMin = 256

        /// The approximate memory used by this entry.
        var bytes: Int { Self.bytesMin + (view?.memoryBytes ?? 0) }
    }

    private var entries: [Entry] = []
    private var bySKU = SlotIndex()
    private var byKey = SlotIndex()
    private var order = UseOrder()
    private var unused: [Int] = []
    private(set) var bytes = 0
    let countMax: Int
    let bytesMax: Int

    init(countMax: Int, bytesMax: Int) {
        precondition(countMax > 0 && bytesMax > 0)
        self.countMax = countMax
        self.bytesMax = bytesMax
        // Reserving the maximum is cheap, because untouched pages use no memory.
        entries.reserveCapacity(min(countMax, bytesMax / Entry.bytesMin) + 1)
    }

    var count: Int { entries.count - unused.count }

    func contains(_ sku: SKU) -> Bool { slot(of: sku) != nil }

    /// Returns the slot of a cached entry, which is valid until the next insertion or edit.
    func slot(of sku: SKU) -> Int? { bySKU.slot(sku.slotHash) { entries[$0].sku == sku } }

    func slot(of key: ItemKey) -> Int? { byKey.slot(key.slotHash) { entries[$0].key == key } }

    /// Passes the entry, if cached, to `body` and marks it as recently used; `body` must not change its size.
    mutating func read<Value>(_ sku: SKU, _ body: (inout Entry) -> Value) -> Value? {
        guard let slot = slot(of: sku) else { return nil }
        order.remove(slot)
        order.append(slot)
        entries[slot].isRequested = true
        return body(&entries[slot])
    }

    /// Changes a slot's entry, and evicts entries if the cache has outgrown its limits.
    mutating func edit(_ slot: Int, _ change: (inout Entry) -> Void) {
        let key = entries[slot].key
        bytes -= entries[slot].bytes
        change(&entries[slot])
        bytes += entries[slot].bytes
        if entries[slot].key != key {
            if let key { byKey.remove(slot, hash: key.slotHash) }
            if let key = entries[slot].key { byKey.insert(slot, hash: key.slotHash) }
        }
        shrink()
    }

    mutating func insert(_ entry: Entry) {
        if let slot = slot(of: entry.sku) { return edit(slot) { $0 = entry } }
        order.append(add(entry))
        shrink()
    }

    /// Inserts an entry that nobody has requested, as the first to be evicted, unless its SKU is cached.
    mutating func insertUnused(_ entry: Entry) {
        guard !contains(entry.sku) else { return }
        let slot = add(entry)
        entries[slot].isRequested = false
        order.prepend(slot)
        shrink()
    }

    /// Returns whether nobody has requested a slot's item, although it has a level at the location already.
    func isUnrequested(_ slot: Int, withLevelAt location: LocationID) -> Bool {
        !entries[slot].isRequested && entries[slot].view?.level(at: location) != nil
    }

    mutating func remove(_ slot: Int) {
        order.remove(slot)
        bytes -= entries[slot].bytes
        entries[slot].view = nil
        bySKU.remove(slot, hash: entries[slot].sku.slotHash)
        if let key = entries[slot].key { byKey.remove(slot, hash: key.slotHash) }
        unused.append(slot)
    }

    /// Stores an entry, and returns its slot.
    private mutating func add(_ entry: Entry) -> Int {
        let slot = unused.popLast() ?? entries.count
        if slot == entries.count { entries.append(entry) } else { entries[slot] = entry }
        bySKU.insert(slot, hash: entry.sku.slotHash)
        if let key = entry.key { byKey.insert(slot, hash: key.slotHash) }
        bytes += entry.bytes
        return slot
    }

    private mutating func shrink() {
        while count > countMax || bytes > bytesMax { remove(order.first) }
    }
}

/// A circular doubly linked list of slots, ordered from least to most recently used.
private struct UseOrder {
    /// The link of slot `n` is at index `n + 1`, and index 0 is the sentinel.
    private var links = [(earlier: 0, later: 0)]

    var first: Int { links[0].later - 1 }

    mutating func append(_ slot: Int) { insert(slot, between: links[0].earlier, and: 0) }

    mutating func prepend(_ slot: Int) { insert(slot, between: 0, and: links[0].later) }

    /// Links a slot, which must be either a removed one or the next unused number.
    private mutating func insert(_ slot: Int, between earlier: Int, and later: Int) {
        let link = (earlier: earlier, later: later)
        if slot + 1 == links.count { links.append(link) } else { links[slot + 1] = link }
        links[earlier].later = slot + 1
        links[later].earlier = slot + 1
    }

    mutating func remove(_ slot: Int) {
        let (earlier, later) = links[slot + 1]
        links[earlier].later = later
        links[later].earlier = earlier
    }
}
