/// Caches one table's rows: all uncommitted rows, and a bounded number of clean ones.
///
/// Invariant: a cached row is always the newest version. A row that a write batch changed is *pinned* until that batch
/// is committed **and** the cache's owner has been notified. So after a cache miss, a SQLite read transaction that
/// begins later sees every write of every evicted row, and no read returns an outdated row.
///
/// Eviction uses the clock algorithm: a row that was used since the hand last passed it gets a second chance.
struct RowCache<Key: SlotKey, Value> {
    private struct Slot {
        var key: Key
        var value: Value
        /// The last write batch that changed the row, or 0 if the row was only read.
        var written: UInt64
        /// The write batch that must be committed before the row can be evicted.
        var pinned: UInt64
        var isReferenced: Bool
    }

    /// The number of slots that one eviction examines before it settles for any unpinned one.
    private static var stepsMax: Int { 16 }
    /// The row count at which the cache reserves its full capacity at once.
    private static var smallMax: Int { 1_024 }

    private(set) var index = SlotIndex()
    private var slots: [Slot] = []
    private var hand = 0
    private let countMax: Int

    /// The last committed write batch; rows that are pinned by it or by earlier batches may be evicted.
    var committed: UInt64 = 0

    /// Creates a cache of up to `countMax` clean rows; only the writer's backlog limits the pinned rows.
    init(countMax: Int) {
        self.countMax = max(countMax, 1)
    }

    /// The number of cached rows, whether clean or pinned.
    var count: Int { slots.count }

    /// Returns the cached row, if any, and keeps it cached at least until write batch `pinned` is committed.
    mutating func find(_ key: Key, pinning pinned: UInt64 = 0) -> Value? {
        guard let slot = slot(of: key) else { return nil }
        slots[slot].isReferenced = true
        if slots[slot].pinned < pinned { slots[slot].pinned = pinned }
        return slots[slot].value
    }

    /// Returns the cached row, if any, without marking it as recently used.
    func peek(_ key: Key) -> Value? {
        slot(of: key).map { slots[$0].value }
    }

    /// Returns the row that probably has this hash, without comparing keys; use it only for prefetching.
    func guess(_ hash: UInt64) -> Value? { index.guess(hash).map { slots[$0].value } }

    func prefetchRow(_ hash: UInt64) {
        if let slot = index.guess(hash) { slots.prefetch(slot) }
    }

    @inline(__always)
    private func slot(of key: Key) -> Int? {
        index.slot(key.slotHash) { slots[$0].key == key }
    }

    /// Caches a row that was just read from SQLite.
    /// - Precondition: The row is not cached yet.
    mutating func insert(_ value: Value, for key: Key, pinning pinned: UInt64 = 0) {
        put(
            Slot(key: key, value: value, written: 0, pinned: pinned, isReferenced: false)
        )
    }

    /// A row's value before a write, and the write batch that pinned it then.
    struct Previous {
        var value: Value
        var pinned: UInt64
    }

    /// Says whether a write is the first to its row in the current write batch.
    enum Written {
        /// This is the batch's first write to the row; `previous` is the value that was cached before, if any.
        case first(previous: Previous?)
        /// The same write batch has already written the row.
        case again
    }

    /// Caches a row's new value, and pins it until write batch `pinned`, or by default `batch`, is committed.
    @discardableResult
    mutating func write(
        _ value: Value,
        for key: Key,
        batch: UInt64,
        pinning pinned: UInt64? = nil
    ) -> Written {
        guard let slot = slot(of: key) else {
            put(
                Slot(
                    key: key,
                    value: value,
                    written: batch,
                    pinned: pinned ?? batch,
                    isReferenced: false
                )
            )
            return .first(previous: nil)
        }
        slots[slot].isReferenced = true
        guard slots[slot].written != batch else {
            slots[slot].value = value
            return .again
        }
        let previous = Previous(value: slots[slot].value, pinned: slots[slot].pinned)
        slots[slot].value = value
        slots[slot].written = batch
        slots[slot].pinned = pinned ?? batch
        return .first(previous: previous)
    }

    /// Pins a cached row until `batch` is committed, replacing any earlier pin.
    mutating func pin(_ key: Key, until batch: UInt64) {
        guard let slot = slot(of: key) else { return }
        slots[slot].pinned = batch
    }

    private mutating func put(_ slot: Slot) {
        guard slots.count >= countMax, let victim = evictable() else {
            // Growing the array would copy megabytes while answers wait, whereas untouched capacity costs nothing.
            // Reserve double, because pinned rows may exceed `countMax`.
            if slots.count == Self.smallMax { slots.reserveCapacity(2 * countMax) }
            index.insert(slots.count, hash: slot.key.slotHash)
            slots.append(slot)
            return
        }
        index.remove(victim, hash: slots[victim].key.slotHash)
        index.insert(victim, hash: slot.key.slotHash)
        slots[victim] = slot
    }

    private mutating func evictable() -> Int? {
        var fallback: Int?
        for _ in 0..<min(Self.stepsMax, slots.count) {
            let slot = hand
            hand = slot + 1 == slots.count ? 0 : slot + 1
            guard slots[slot].pinned <= committed else { continue }
            guard slots[slot].isReferenced else { return slot }
            slots[slot].isReferenced = false
            fallback = slot
        }
        return fallback
    }
}
