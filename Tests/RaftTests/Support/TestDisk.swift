import Raft

/// A simulated disk for one node, with its durable state and its pending writes.
struct TestDisk {
    private(set) var hardState: HardState
    private(set) var entries: [Entry]
    private(set) var waiting: [PersistBatch] = []
    /// The position just before the log's first entry.
    private(set) var snapshot: LogPosition
    /// The positions of the snapshots that were durably installed.
    private(set) var installed: [LogPosition] = []

    init(hardState: HardState, snapshot: LogPosition, entries: [Entry]) {
        self.hardState = hardState
        self.snapshot = snapshot
        self.entries = entries
    }

    var lastIndex: LogIndex { snapshot.index.advanced(by: entries.count) }

    mutating func enqueue(_ batches: [PersistBatch]) { waiting += batches }

    /// Completes the oldest write and returns its ticket.
    mutating func completeOldest() -> Ticket? {
        guard !waiting.isEmpty else { return nil }
        let batch = waiting.removeFirst()
        if let install = batch.install {
            if install.keepsSuffix {
                compact(through: install.last.index)
            } else {
                entries = []
                snapshot = install.last
            }
            installed.append(install.last)
        }
        if let new = batch.hardState { hardState = new }
        if let from = batch.truncateFrom { entries.removeAll { $0.index >= from } }
        for entry in batch.entries {
            precondition(entry.index == lastIndex.next, "a gap before \(entry.position)")
            entries.append(entry)
        }
        return batch.ticket
    }

    mutating func compact(through index: LogIndex) {
        guard let entry = entry(at: index) else { return }
        entries.removeAll { $0.index <= index }
        snapshot = entry.position
    }

    mutating func loseWaiting() { waiting = [] }

    func entry(at index: LogIndex) -> Entry? {
        guard index > snapshot.index else { return nil }
        let slot = snapshot.index.next.distance(to: index)
        return slot < entries.count ? entries[slot] : nil
    }
}
