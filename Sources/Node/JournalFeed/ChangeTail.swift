import DequeModule
import Ledger
import LedgerDatabase

/// The newest journal rows in encoded form: those that SQLite may lack, and some older ones for recent subscribers.
///
/// Every row after `floor` is present.
struct ChangeTail: Sendable {
    /// Consecutive batches of rows, one for each turn of the node's loop.
    private var batches = Deque<AppendedRows>()
    private var byteCount = 0
    /// The sequence number of the last row that may have been dropped from memory.
    private(set) var floor: UInt64
    private var floorPosition: Position
    private let bytesRetained: Int

    /// Starts empty at a state that SQLite has stored; up to `bytesRetained` of stored rows will stay cached.
    init(at header: LedgerHeader, bytesRetained: Int) {
        floor = header.journalSequence
        floorPosition = header.position
        self.bytesRetained = bytesRetained
    }

    /// The sequence number of the last row.
    var last: UInt64 { batches.last?.sequences.upperBound ?? floor }

    mutating func append(_ rows: AppendedRows) {
        batches.append(rows)
        byteCount += rows.byteCount
    }

    /// Drops the oldest batches that SQLite has stored, while the size exceeds `bytesRetained`.
    mutating func drop(stored: Position) {
        while byteCount > bytesRetained, let first = batches.first,
            let position = first.positions.last,
            position <= stored
        {
            byteCount -= first.byteCount
            floor = first.sequences.upperBound
            floorPosition = position
            batches.removeFirst()
        }
    }

    /// Returns the batch that contains a row, which must be after `floor`.
    func batch(of sequence: UInt64) -> AppendedRows {
        batches[batches.partitionPoint { $0.sequences.upperBound >= sequence }]
    }

    /// Returns the sequence number of the last row at or before `position`, or nil if only SQLite knows it.
    func sequence(at position: Position) -> UInt64? {
        guard position >= floorPosition else { return nil }
        let index = batches.partitionPoint { $0.positions[$0.positions.count - 1] > position }
        guard index < batches.count else { return last }
        let rows = batches[index]
        return rows.firstSequence + UInt64(rows.positions.partitionPoint { $0 > position }) - 1
    }
}

extension RandomAccessCollection where Index == Int {
    /// Binary-searches for the first element that satisfies `holds`, which all later ones must too; `endIndex` if none
    /// does.
    package func partitionPoint(where holds: (Element) -> Bool) -> Int {
        var low = startIndex
        var high = endIndex
        while low < high {
            let middle = low + (high - low) / 2
            if holds(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
