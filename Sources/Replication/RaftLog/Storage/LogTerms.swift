import Raft

/// The range of a log's indexes and the term of each entry, run-length encoded.
///
/// Invariant: the runs increase in index and term, and exactly cover `base.index + 1 ... last`, except while recovery
/// reads a log whose oldest segments were deleted.
struct LogTerms: Hashable, Sendable {
    /// The position just before the log's first entry.
    private(set) var base: LogPosition
    /// The index of the last entry, `base.index` if there is none.
    private(set) var last: LogIndex
    /// The first index of each term in the log.
    private(set) var runs: [TermRun] = []

    /// An empty log that begins after `base`.
    init(base: LogPosition) {
        self.base = base
        last = base.index
    }

    /// Creates the partial view that a segment header gives: the log's two ends, and no terms in between.
    init(base: LogPosition, last: LogPosition) {
        self.base = base
        self.last = last.index
        if last.index > base.index { runs = [TermRun(first: last.index, term: last.term)] }
    }

    /// The term of an entry, or of the base; `nil` outside the log.
    func term(at index: LogIndex) -> Term? {
        guard index != base.index else { return base.term }
        guard index > base.index, index <= last else { return nil }
        let following = runs.firstPosition { $0.first > index }
        return following > 0 ? runs[following - 1].term : nil
    }

    /// The term of the last entry; `nil` only while recovery does not know it yet.
    var lastTerm: Term? { term(at: last) }

    /// Records that an entry of this term was appended.
    mutating func append(_ term: Term) {
        last = last.next
        if let run = runs.last, run.term == term { return }
        runs.append(TermRun(first: last, term: term))
    }

    /// Drops all entries from `index` on.
    mutating func truncate(from index: LogIndex) {
        guard index <= last else { return }
        last = index.previous
        while let run = runs.last, run.first > last { runs.removeLast() }
    }

    /// Drops the entries through `position`, which is in the log or in a segment deleted before recovery.
    mutating func compact(to position: LogPosition) {
        base = position
        let following = runs.firstPosition { $0.first > position.index.next }
        if following > 0 {
            runs.removeFirst(following - 1)
            runs[0].first = position.index.next
            if position.index == last { runs = [] }
        }
    }

    /// Discards all entries, and restarts the log after `position`.
    mutating func reset(to position: LogPosition) { self = Self(base: position) }
}

extension Array {
    /// Returns the first index whose element satisfies `isLate`, by binary search; all later elements must satisfy it
    /// too.
    func firstPosition(where isLate: (Element) -> Bool) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if isLate(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
