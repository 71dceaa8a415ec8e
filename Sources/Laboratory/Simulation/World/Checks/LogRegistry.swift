import Raft

/// Every entry that any node ever had, with a hash of the whole log up to that entry.
///
/// Raft's log matching property says that two logs with an entry of the same index and term are equal up to there. So
/// each (index, term) has one hash, and it is enough to check an entry once, when a node appends it.
struct LogRegistry: Sendable {
    private struct Known: Sendable {
        let term: Term
        let hash: UInt64
        let entry: Entry
    }

    /// For each index (starting at 1), the entries of all terms that were ever there.
    private var places: [[Known]] = []

    /// Records an entry that a node appended after a log with the hash `previous`, and returns the new log's hash.
    ///
    /// Throws if another log has the same index and term with a different history.
    mutating func note(_ entry: Entry, after previous: UInt64) throws(Violation) -> UInt64 {
        var hash = RunningHash(previous)
        hash.add(entry.term.rawValue)
        hash.add(UInt64(entry.kind.rawValue))
        hash.add(entry.payload)
        let offset = Int(entry.index.rawValue) - 1
        while places.count <= offset { places.append([]) }
        if let known = places[offset].first(where: { $0.term == entry.term }) {
            guard known.hash == hash.value else {
                throw Violation(.logsMatch, "two different logs end with \(entry.position)")
            }
            return known.hash
        }
        places[offset].append(Known(term: entry.term, hash: hash.value, entry: entry))
        return hash.value
    }

    /// Returns the entry at `index` of the log that has this hash there.
    func entry(at index: LogIndex, hash: UInt64) -> Entry? {
        let offset = Int(index.rawValue) - 1
        guard places.indices.contains(offset) else { return nil }
        return places[offset].first { $0.hash == hash }?.entry
    }
}
