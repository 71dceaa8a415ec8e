import DequeModule
import Ledger
import LedgerDatabase

/// The newest rows of the journal, as bytes: what SQLite may not have yet, and some more for whoever follows
/// closely.
///
/// Invariant: every row behind `floor` is here.
struct ChangeTail: Sendable {
    /// Neighbours, a turn of the loop each.
    private var batches = Deque<AppendedRows>()
    private var byteCount = 0
    /// The last row that may be missing here, and its position.
    private(set) var floor: UInt64
    private var floorPosition: Position
    private let bytesRetained: Int

    /// Begins at a state that SQLite has; `bytesRetained` bounds what stays although it has it.
    init(at header: LedgerHeader, bytesRetained: Int) {
        floor = header.journalSequence
        floorPosition = header.position
        self.bytesRetained = bytesRetained
    }

    /// The last row.
    var last: UInt64 { batches.last?.sequences.upperBound ?? floor }

    mutating func append(_ rows: AppendedRows) {
        batches.append(rows)
        byteCount += rows.byteCount
    }

    /// Lets go of what is stored and no longer wanted.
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

    /// The neighbours of a row behind the floor.
    func batch(of sequence: UInt64) -> AppendedRows {
        batches[batches.partitionPoint { $0.sequences.upperBound >= sequence }]
    }

    /// The cursor behind everything up to a position; nil when SQLite has to be asked.
    func sequence(at position: Position) -> UInt64? {
        guard position >= floorPosition else { return nil }
        let index = batches.partitionPoint { $0.positions[$0.positions.count - 1] > position }
        guard index < batches.count else { return last }
        let rows = batches[index]
        return rows.firstSequence + UInt64(rows.positions.partitionPoint { $0 > position }) - 1
    }
}

extension RandomAccessCollection where Index == Int {
    /// Where that begins which holds for everything behind it too, found by halves; the end if nowhere.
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
