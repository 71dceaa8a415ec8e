package import Raft

/// Reads log entries from any thread, while the writer's thread appends to the log.
///
/// It sees every entry that was written, whether or not it is durable yet. The index is locked only to look up offsets;
/// the files are read, and their checksums verified, outside the lock.
package final class LogReader: Sendable {
    private let index: SharedIndex
    private let salt: LogSalt

    init(index: SharedIndex, salt: LogSalt) {
        self.index = index
        self.salt = salt
    }

    /// The position just before the log's first entry: zero, or that of the last compaction or snapshot.
    package var base: LogPosition { index.withLock { $0.terms.base } }

    /// The index of the first entry; `lastIndex + 1` if the log is empty.
    package var firstIndex: LogIndex { index.withLock { $0.firstIndex } }

    /// The index of the last entry; `base.index` if the log is empty.
    package var lastIndex: LogIndex { index.withLock { $0.terms.last } }

    /// Returns the term of an entry or of `base`, or nil for an index outside the log.
    package func term(at position: LogIndex) -> Term? {
        index.withLock { $0.terms.term(at: position) }
    }

    /// The terms of all entries, run-length encoded as `RestoredState` needs them.
    package var termRuns: [TermRun] { index.withLock { $0.terms.runs } }

    /// The number of segment files in the log.
    package var segmentCount: Int { index.withLock { $0.segments.count } }

    /// Returns the end index and size on disk of each segment file, oldest first.
    package func extents() throws(LogError) -> [LogExtent] {
        let segments = index.withLock { $0.segments }
        var extents: [LogExtent] = []
        do {
            for segment in segments {
                extents.append(
                    LogExtent(endIndex: segment.endIndex, byteCount: try segment.file.size())
                )
            }
        } catch {
            throw LogError(error)
        }
        return extents
    }

    /// Returns the entries from `first` through `last`, or through the end of the log if that comes sooner.
    ///
    /// It stops before the payloads exceed `payloadBytesMax`, but always returns the first entry if that exists. Throws
    /// ``LogError/compacted(first:)`` if `first` was compacted away, and ``LogError/damaged(_:)`` if a checksum fails.
    package func entries(
        from first: LogIndex,
        through last: LogIndex,
        payloadBytesMax: Int
    ) throws(LogError) -> [Entry] {
        let (start, readSpans) = index.withLock { index in
            let readSpans =
                first < index.firstIndex
                ? []
                : index.readSpans(
                    from: first,
                    through: Swift.min(last, index.terms.last),
                    payloadBytesMax: payloadBytesMax
                )
            return (index.firstIndex, readSpans)
        }
        guard first >= start else { throw .compacted(first: start) }
        var entries: [Entry] = []
        entries.reserveCapacity(readSpans.reduce(0) { $0 + $1.locations.count })
        for readSpan in readSpans {
            let outcome = Result { () throws(LogError) in try read(readSpan, into: &entries) }
            try checkStillRetained(readSpan.segment)
            try outcome.get()
        }
        return entries
    }

    /// Throws if the segment was retired during the read, because its file may already have been reused.
    private func checkStillRetained(_ segment: UInt64) throws(LogError) {
        let (oldest, first) = index.withLock { ($0.segments[0].number, $0.firstIndex) }
        guard segment >= oldest else { throw .compacted(first: first) }
    }

    private func read(
        _ readSpan: OffsetIndex.ReadSpan,
        into entries: inout [Entry]
    ) throws(LogError) {
        let range = readSpan.range
        let bytes: [UInt8]
        do {
            bytes = try readSpan.file.read(at: range.lowerBound, count: range.count)
        } catch {
            throw LogError(error)
        }
        var index = readSpan.firstIndex
        for location in readSpan.locations {
            let start = location.range.lowerBound - range.lowerBound
            let entry = EntryRecord.decodeEntry(
                bytes,
                start..<start + location.range.count,
                salt: salt
            )
            guard let entry, entry.index == index else {
                throw .damaged(
                    LogDamage(
                        file: readSpan.file.path,
                        offset: location.range.lowerBound,
                        detail: "the record of entry \(index) fails its check"
                    )
                )
            }
            entries.append(entry)
            index = index.next
        }
    }
}

/// The facts about one segment file that are needed to plan a compaction.
package struct LogExtent: Hashable, Sendable {
    /// The index after the segment's last entry.
    package var endIndex: LogIndex
    /// The segment's size on disk.
    package var byteCount: Int

    package init(endIndex: LogIndex, byteCount: Int) {
        self.endIndex = endIndex
        self.byteCount = byteCount
    }
}
