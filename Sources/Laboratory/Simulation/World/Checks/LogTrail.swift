import Raft

/// A log represented by one hash per index, which covers all entries up to that index.
struct LogTrail: Sendable, Equatable {
    /// The hash of an empty log.
    static let origin: UInt64 = 0x1234_5678_9ABC_DEF0

    private var hashes: [UInt64] = []
    /// The term of each entry.
    private var terms: [Term] = []

    var lastIndex: LogIndex { LogIndex(UInt64(hashes.count)) }
    var lastTerm: Term { terms.last ?? 0 }
    var lastHash: UInt64 { hashes.last ?? Self.origin }

    /// Returns the hash of the log up to an index, or nil beyond the log's end.
    func hash(at index: LogIndex) -> UInt64? {
        guard index > 0 else { return Self.origin }
        return index <= lastIndex ? hashes[Int(index.rawValue) - 1] : nil
    }

    func term(at index: LogIndex) -> Term? {
        guard index > 0 else { return 0 }
        return index <= lastIndex ? terms[Int(index.rawValue) - 1] : nil
    }

    mutating func append(_ hash: UInt64, term: Term) {
        hashes.append(hash)
        terms.append(term)
    }

    mutating func truncate(from index: LogIndex) {
        let retainedCount = Int(index.rawValue) - 1
        guard retainedCount < hashes.count else { return }
        hashes.removeSubrange(retainedCount...)
        terms.removeSubrange(retainedCount...)
    }

    /// Replaces this log with another log's prefix up to `index`.
    mutating func replace(with other: LogTrail, through index: LogIndex) {
        self = other
        truncate(from: index.next)
    }
}
