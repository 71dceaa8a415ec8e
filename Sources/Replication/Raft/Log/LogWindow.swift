/// The newest entries of the log, held in memory and contiguous up to the log's end.
///
/// It is a ring buffer, so the cost of dropping entries does not depend on how many remain.
struct LogWindow: Sendable {
    private struct Slot {
        var entry: Entry?
        /// The total payload bytes of all entries appended before this slot's entry.
        var start = 0
    }

    /// The index of the first entry held, or of the next one to come if none is.
    private(set) var first: LogIndex
    /// The index after the last entry held.
    private(set) var end: LogIndex
    /// The ring, whose size is a power of two and exceeds `count`, so that the slot for `end` already has its `start`.
    private var slots = [Slot](repeating: Slot(), count: 8)

    /// An empty window whose first entry will have this index.
    init(first: LogIndex) { (self.first, end) = (first, first) }

    var count: Int { first.distance(to: end) }

    /// The payload bytes of all entries held.
    var byteCount: Int { slots[slot(end)].start - slots[slot(first)].start }

    subscript(index: LogIndex) -> Entry {
        guard let entry = slots[slot(index)].entry else {
            preconditionFailure("every index within the window must have an entry")
        }
        return entry
    }

    mutating func append(_ entry: Entry) {
        if count + 1 == slots.count { grow() }
        let slotIndex = slot(end)
        slots[slotIndex].entry = entry
        end = end.next
        slots[slot(end)].start = slots[slotIndex].start + entry.payload.count
    }

    /// Drops every entry from the index on.
    mutating func truncate(from index: LogIndex) {
        guard index >= first else { return removeAll(next: index) }
        while end > index {
            end = end.previous
            slots[slot(end)].entry = nil
        }
    }

    /// Drops every entry before the index.
    mutating func drop(before index: LogIndex) {
        guard index <= end else { return removeAll(next: index) }
        while first < index {
            slots[slot(first)].entry = nil
            first = first.next
        }
    }

    /// Forgets everything; the next entry will have this index.
    mutating func removeAll(next index: LogIndex) { self = LogWindow(first: index) }

    /// Returns the entries from `low` through `high`, both of which must be in the window.
    func entries(from low: LogIndex, through high: LogIndex) -> [Entry] {
        guard low <= high else { return [] }
        return (0..<low.distance(to: high.next)).map { self[low.advanced(by: $0)] }
    }

    /// Returns the total payload bytes from `low` through `high`, both of which must be in the window.
    func byteCount(from low: LogIndex, through high: LogIndex) -> Int {
        low <= high ? slots[slot(high.next)].start - slots[slot(low)].start : 0
    }

    /// Returns the last index of the longest run from `low` that fits both limits; the run has at least one entry.
    func lastFitting(from low: LogIndex, entriesMax: Int, bytesMax: Int) -> LogIndex {
        var lower = low
        var upper = low.advanced(by: min(low.distance(to: end), entriesMax) - 1)
        if byteCount(from: low, through: upper) <= bytesMax { return upper }
        // Binary search: the result is in [lower, upper), and the byte count grows with the index.
        while lower.next < upper {
            let middle = lower.advanced(by: lower.distance(to: upper) / 2)
            let fits = byteCount(from: low, through: middle) <= bytesMax
            if fits { lower = middle } else { upper = middle }
        }
        return lower
    }

    private func slot(_ index: LogIndex) -> Int {
        precondition(first <= index && index <= end, "the index must be within the window")
        return Int(truncatingIfNeeded: index.rawValue) & (slots.count - 1)
    }

    private mutating func grow() {
        let half = slots.count
        slots.append(contentsOf: repeatElement(Slot(), count: half))
        for offset in 0...count {
            let slotIndex = slot(first.advanced(by: offset))
            slots.swapAt(slotIndex & (half - 1), slotIndex)
        }
    }
}
