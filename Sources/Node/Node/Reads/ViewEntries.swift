import Ledger
import LedgerDatabase
import NodeInterface

/// What the readers' view keeps, bounded by a count and by bytes.
///
/// When either is reached, what was not read for the longest goes.
struct ViewEntries {
    /// What is known of a SKU; `key` and `view` are nil when it names no item.
    struct Entry {
        let sku: SKU
        /// The item's; the ledger names what has changed by it.
        var key: ItemKey?
        var view: ItemView?
        /// It has been as it is from this position on, or longer.
        var since: Position
        /// How many of the changes of locations it has taken up.
        var locationChanges: Int

        static let bytesMin = 256

        /// About what it takes in memory.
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
        // Room that is never touched costs nothing.
        entries.reserveCapacity(min(countMax, bytesMax / Entry.bytesMin) + 1)
    }

    var count: Int { entries.count - unused.count }

    func contains(_ sku: SKU) -> Bool { slot(of: sku) != nil }

    func sku(of key: ItemKey) -> SKU? {
        byKey.slot(key.slotHash) { entries[$0].key == key }.map { entries[$0].sku }
    }

    /// Hands an entry to a reader, who leaves its size as it is; nil when there is none.
    mutating func read<Value>(_ sku: SKU, _ body: (inout Entry) -> Value) -> Value? {
        guard let slot = slot(of: sku) else { return nil }
        order.remove(slot)
        order.append(slot)
        return body(&entries[slot])
    }

    /// Changes an entry, if there is one.
    mutating func edit(_ sku: SKU, _ change: (inout Entry) -> Void) {
        guard let slot = slot(of: sku) else { return }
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
        guard !contains(entry.sku) else { return edit(entry.sku) { $0 = entry } }
        let slot = unused.popLast() ?? entries.count
        if slot == entries.count { entries.append(entry) } else { entries[slot] = entry }
        bySKU.insert(slot, hash: entry.sku.slotHash)
        if let key = entry.key { byKey.insert(slot, hash: key.slotHash) }
        order.append(slot)
        bytes += entry.bytes
        shrink()
    }

    private func slot(of sku: SKU) -> Int? {
        bySKU.slot(sku.slotHash) { entries[$0].sku == sku }
    }

    private mutating func shrink() {
        while count > countMax || bytes > bytesMax {
            let slot = order.first
            order.remove(slot)
            bytes -= entries[slot].bytes
            entries[slot].view = nil
            bySKU.remove(slot, hash: entries[slot].sku.slotHash)
            if let key = entries[slot].key { byKey.remove(slot, hash: key.slotHash) }
            unused.append(slot)
        }
    }
}

/// Slots in a linked ring, the last used at its end.
private struct UseOrder {
    /// A slot's link is at its number plus one; the first one closes the ring.
    private var links = [(earlier: 0, later: 0)]

    var first: Int { links[0].later - 1 }

    /// Takes a slot that was removed, or the next new one.
    mutating func append(_ slot: Int) {
        let link = (earlier: links[0].earlier, later: 0)
        if slot + 1 == links.count { links.append(link) } else { links[slot + 1] = link }
        links[link.earlier].later = slot + 1
        links[0].earlier = slot + 1
    }

    mutating func remove(_ slot: Int) {
        let (earlier, later) = links[slot + 1]
        links[earlier].later = later
        links[later].earlier = earlier
    }
}
