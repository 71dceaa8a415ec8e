import Raft

/// An in-memory index of where each log entry is on disk, at eight bytes per entry.
///
/// Invariant: segment numbers increase, and each segment's `endIndex` is the next one's `firstIndex`. A segment may
/// have no entries left after a truncation.
struct OffsetIndex: Sendable {
    /// The location of an entry's record in its segment.
    struct RecordLocation: Hashable, Sendable {
        var offset: UInt32
        var byteCount: UInt32

        var range: Range<Int> { Int(offset)..<Int(offset) + Int(byteCount) }
        var payloadBytes: Int { Int(byteCount) - EntryRecord.headerBytes }
    }

    /// The entries of one segment that are part of the log.
    struct Segment: Sendable {
        let number: UInt64
        let file: any LogFile
        var firstIndex: LogIndex
        /// A lower bound on the indexes whose bytes are in the file, including entries that were discarded.
        var lowestIndex: LogIndex
        var locations: [RecordLocation] = []

        var endIndex: LogIndex { firstIndex.advanced(by: locations.count) }
    }

    /// The terms of the indexed entries.
    private(set) var terms: LogTerms
    /// The segments on disk, oldest first.
    private(set) var segments: [Segment] = []

    init(terms: LogTerms) { self.terms = terms }

    /// The index of the first entry; one more than the last if there is none.
    var firstIndex: LogIndex { terms.base.index.next }

    /// Adds a new, empty segment that starts after the last entry.
    mutating func beginSegment(_ number: UInt64, file: any LogFile) {
        let first = terms.last.next
        segments.append(Segment(number: number, file: file, firstIndex: first, lowestIndex: first))
    }

    /// Adds the next entry, which is in the newest segment.
    mutating func append(_ term: Term, at location: RecordLocation) {
        terms.append(term)
        segments[segments.count - 1].locations.append(location)
    }

    /// Drops all entries from `index` on.
    mutating func truncate(from index: LogIndex) {
        terms.truncate(from: index)
        for position in segments.indices.reversed() {
            let surplus = index.distance(to: segments[position].endIndex)
            guard surplus > 0 else { break }
            let count = segments[position].locations.count
            segments[position].locations.removeLast(Swift.min(surplus, count))
            // A segment that was emptied now starts at the new end of the log.
            segments[position].firstIndex = Swift.min(segments[position].firstIndex, index)
            segments[position].lowestIndex = Swift.min(segments[position].lowestIndex, index)
        }
    }

    /// Drops the entries through `base`, and the segments below `oldestSegment`.
    mutating func compact(to base: LogPosition, oldestSegment: UInt64) {
        terms.compact(to: base)
        segments.removeFirst(segments.firstPosition { $0.number >= oldestSegment })
    }

    /// Discards all entries and all segments but the newest, and restarts the log after `base`.
    mutating func reset(to base: LogPosition) {
        terms.reset(to: base)
        segments.removeFirst(Swift.max(0, segments.count - 1))
        for position in segments.indices {
            segments[position].firstIndex = base.index.next
            segments[position].lowestIndex = Swift.min(segments[position].lowestIndex, firstIndex)
            segments[position].locations = []
        }
    }

    /// Whether the index has a location for every entry after the base.
    var isComplete: Bool {
        segments.first?.firstIndex == firstIndex && segments.last?.endIndex == terms.last.next
    }
}

extension OffsetIndex {
    /// Returns the new base and the oldest remaining segment for a compaction through `index`.
    ///
    /// Only whole segments are dropped, and never the newest. The result is nil if no segment can be dropped.
    func compaction(through index: LogIndex) -> (base: LogPosition, oldestSegment: UInt64)? {
        let isRetained = { (segment: Segment) in segment.endIndex > index.next }
        let droppable = segments.dropLast().prefix { !isRetained($0) }
        guard let newest = droppable.last else { return nil }
        let lastDropped = newest.endIndex.previous
        guard let term = terms.term(at: lastDropped) else { return nil }
        let base = LogPosition(index: lastDropped, term: term)
        return (base, segments[droppable.endIndex].number)
    }

    /// Returns the number and the last index of the newest segment whose file may hold an entry up to `index`.
    func newestSegment(reaching index: LogIndex) -> (number: UInt64, lastIndex: LogIndex)? {
        segments.last { $0.lowestIndex <= index }.map { ($0.number, $0.endIndex.previous) }
    }

    /// A byte range of a segment that is read in one call, with the entries that it contains.
    struct ReadSpan: Sendable {
        let segment: UInt64
        let file: any LogFile
        let firstIndex: LogIndex
        var locations: ArraySlice<RecordLocation>

        /// The bytes from the start of the first entry's record to the end of the last one's.
        var range: Range<Int> {
            guard let first = locations.first, let last = locations.last else { return 0..<0 }
            return first.range.lowerBound..<last.range.upperBound
        }
    }

    /// Returns the byte ranges to read for the entries from `first` through `last`, up to `payloadBytesMax`.
    ///
    /// The first entry is always included if it exists.
    func readSpans(
        from first: LogIndex,
        through last: LogIndex,
        payloadBytesMax: Int
    ) -> [ReadSpan] {
        var result: [ReadSpan] = []
        var available = payloadBytesMax
        var index = first
        var position = Swift.max(0, segments.firstPosition { $0.firstIndex > first } - 1)
        while position < segments.count, index <= last {
            let segment = segments[position]
            let start = segment.firstIndex.distance(to: index)
            let wanted = Swift.min(
                segment.locations.count,
                segment.firstIndex.distance(to: last) + 1
            )
            var end = start
            var isFull = false
            while end < wanted {
                let payloadBytes = segment.locations[end].payloadBytes
                isFull = payloadBytes > available && index > first
                if isFull { break }
                available -= payloadBytes
                end += 1
                index = index.next
                let isFar =
                    end < wanted && segment.locations[end].isFar(from: segment.locations[end - 1])
                if isFar { break }
            }
            if end > start {
                result.append(
                    ReadSpan(
                        segment: segment.number,
                        file: segment.file,
                        firstIndex: segment.firstIndex.advanced(by: start),
                        locations: segment.locations[start..<end]
                    )
                )
            }
            if isFull { break }
            if end == wanted { position += 1 }
        }
        return result
    }
}

extension OffsetIndex.RecordLocation {
    /// Returns whether the gap after the previous record, left by truncated entries, costs more to read than a second
    /// call.
    fileprivate func isFar(from previous: Self) -> Bool {
        range.lowerBound - previous.range.upperBound > 4096
    }
}
