/// Tracks, for each variable, the smallest key among the operations that are not linearized yet.
struct OpenMinima<Key: Comparable> {
    private struct Column {
        var entries: [(key: Key, operation: Int)] = []
        /// No entry before this one is open.
        var cursor = 0
    }

    private var columns: [Column]
    /// For each operation, the column and index of each of its entries.
    private var cells: [[(slot: Slot, rank: Int)]]

    init(variables: Int, operations: Int) {
        columns = Array(repeating: Column(), count: variables)
        cells = Array(repeating: [], count: operations)
    }

    /// Gives an operation a key at a variable, which must happen before `sort()`.
    mutating func add(_ key: Key, _ operation: Int, at slot: Slot) {
        columns[slot.index].entries.append((key, operation))
    }

    /// Sorts the keys, which must happen once before any query.
    mutating func sort() {
        for index in columns.indices {
            columns[index].entries.sort { ($0.key, $0.operation) < ($1.key, $1.operation) }
            for (rank, entry) in columns[index].entries.enumerated() {
                cells[entry.operation].append((Slot(index: index), rank))
            }
        }
    }

    /// Returns the smallest key at a variable among the open operations.
    mutating func least(at slot: Slot, _ isOpen: (Int) -> Bool) -> Key? {
        var cursor = columns[slot.index].cursor
        let count = columns[slot.index].entries.count
        while cursor < count, !isOpen(columns[slot.index].entries[cursor].operation) { cursor += 1 }
        columns[slot.index].cursor = cursor
        return cursor < count ? columns[slot.index].entries[cursor].key : nil
    }

    /// Makes an operation's keys count again after the search has backtracked over it.
    mutating func reopen(_ operation: Int) {
        for cell in cells[operation] {
            columns[cell.slot.index].cursor = min(columns[cell.slot.index].cursor, cell.rank)
        }
    }
}
