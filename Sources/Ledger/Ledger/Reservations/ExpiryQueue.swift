/// A binary heap of open holds, ordered by expiry time.
///
/// Extending or closing a hold leaves a stale entry in the heap. `prune` removes stale entries from the top, so that
/// the top entry is always valid.
struct ExpiryQueue: Sendable {
    /// A hold and its expiry time.
    struct Entry: Equatable, Comparable, Sendable {
        let time: LogTime
        /// The hold's creation number, which breaks ties between equal expiry times.
        let creation: UInt64
        let id: ReservationID

        static func < (left: Entry, right: Entry) -> Bool {
            (left.time, left.creation) < (right.time, right.creation)
        }
    }

    private var heap: [Entry] = []

    var first: Entry? { heap.first }

    mutating func insert(_ entry: Entry) {
        heap.append(entry)
        var child = heap.count - 1
        while child > 0 {
            let parent = (child - 1) / 2
            guard heap[child] < heap[parent] else { return }
            heap.swapAt(child, parent)
            child = parent
        }
    }

    /// Removes stale entries from the top of the heap until the top entry is valid.
    mutating func prune(while isStale: (Entry) -> Bool) {
        while let top = heap.first, isStale(top) { removeFirst() }
    }

    private mutating func removeFirst() {
        heap.swapAt(0, heap.count - 1)
        heap.removeLast()
        var parent = 0
        while true {
            let left = 2 * parent + 1
            guard left < heap.count else { return }
            let right = left + 1
            let child = right < heap.count && heap[right] < heap[left] ? right : left
            guard heap[child] < heap[parent] else { return }
            heap.swapAt(child, parent)
            parent = child
        }
    }
}
