import Raft

/// Writes frames to the segment files in order, and tracks which of them are durable.
///
/// Invariants: a segment is started only after all earlier frames were synced; a written frame is never rewritten; and
/// nothing is written after the first failure (rule 17). A write that fails for lack of space is not such a failure,
/// and can be retried. A sync that fails for lack of space is one.
struct FrameWriter {
    /// The failure that ended all writing.
    private(set) var failure: LogError?
    /// The sequence of the last frame written.
    private(set) var sequence: UInt64
    /// The sequence of the last frame synced.
    private(set) var durableSequence: UInt64
    /// The number of the segment that is being written.
    private(set) var segment: UInt64
    /// The offset in the current segment at which the next frame is written.
    private(set) var end: Int

    private let incarnation: UInt64
    private let segmentBytes: Int
    private var file: any LogFile
    /// The number of bytes of the current segment that are allocated on disk.
    private var fileBytes: Int
    /// The header to write with the current segment's first frame; nil once it is written.
    private var header: SegmentHeader?
    private var watermark: SyncWatermark

    /// Continues writing at the end of the log that recovery found.
    init(
        after outcome: Recovery.Outcome,
        watermark: SyncWatermark,
        incarnation: UInt64,
        segmentBytes: Int
    ) {
        sequence = outcome.replay.sequence
        durableSequence = sequence
        segment = outcome.last.number
        end = outcome.last.end
        file = outcome.last.file
        fileBytes = outcome.last.bytes.count
        self.watermark = watermark
        self.incarnation = incarnation
        self.segmentBytes = segmentBytes
    }

    /// Whether the `SyncWatermark` still has to be written or synced.
    var hasUnsyncedWatermark: Bool {
        (watermark.isUnsynced || watermark.sequence < durableSequence) && failure == nil
    }

    /// Throws if an earlier failure has stopped all writing.
    func checkAlive() throws(LogError) {
        if let failure { throw .poisoned(by: failure.description) }
    }

    /// Stops all writing, and records `error` unless an earlier failure is already recorded.
    @discardableResult
    mutating func fail(_ error: LogError) -> LogError {
        failure = failure ?? error
        return error
    }

    /// Stops all writing, unless the error is a full disk, in which case the call can be retried.
    private mutating func failUnlessFull(_ error: FileSystemError) -> LogError {
        error.reason == .noSpace ? .noSpace(error) : fail(.disk(error))
    }
}

// MARK: - Segments

extension FrameWriter {
    /// Whether a frame must go into a new segment, so that `reserve` bytes stay free in this one.
    func needsSegment(for frameBytes: Int, reserve: Int) -> Bool {
        end > SegmentHeader.byteCount && end + frameBytes > segmentBytes - reserve
    }

    /// Switches to a new segment and returns its file; the header is written with the first frame.
    mutating func beginSegment(
        from preallocator: SegmentPreallocator,
        hardState: HardState,
        terms: LogTerms,
        oldestSegment: UInt64
    ) throws(LogError) -> any LogFile {
        precondition(
            durableSequence == sequence,
            "all earlier frames must be durable before a new segment starts"
        )
        // A power cut may lose the new header, and then only the watermark proves that the last frame here was durable.
        try syncWatermark()
        do {
            file = try preallocator.take(segment + 1)
        } catch {
            throw failUnlessFull(error)
        }
        segment += 1
        header = SegmentHeader(
            number: segment,
            firstSequence: sequence + 1,
            previousEnd: end,
            hardState: hardState,
            base: terms.base,
            last: LogPosition(index: terms.last, term: terms.lastTerm ?? .zero),
            oldestSegment: oldestSegment
        )
        end = SegmentHeader.byteCount
        fileBytes = segmentBytes
        return file
    }

    /// Extends the segment if the frame doesn't fit in its remaining space.
    ///
    /// The extension is filled with zeros first, so that a full disk shows before any of the frame is written.
    mutating func makeSpace(for frameBytes: Int) throws(LogError) {
        let needed = end + frameBytes
        guard needed > fileBytes else { return }
        do {
            try file.writeZeros(from: fileBytes, to: needed)
        } catch {
            throw failUnlessFull(error)
        }
        fileBytes = needed
    }
}

// MARK: - Frames

extension FrameWriter {
    /// Seals the builder's frame, writes it at the end of the current segment, and returns its offset.
    mutating func write(_ builder: inout FrameBuilder) throws(LogError) -> Int {
        let offset = end
        builder.seal(
            at: offset,
            of: segment,
            sequence: sequence + 1,
            durableSequence: durableSequence,
            header: header.map { ($0, incarnation) }
        )
        let isFirst = header != nil
        do {
            try file.write(
                builder.bytes.span.bytes.extracting((isFirst ? 0 : FrameBuilder.frameStart)...),
                at: isFirst ? 0 : offset
            )
        } catch {
            // A copy-on-write file system needs space even to overwrite the segment's zeros. A part of the frame may
            // be in the file: the repeated write covers it, and after a crash it is a torn tail.
            throw failUnlessFull(error)
        }
        header = nil
        end += builder.frameBytes
        sequence += 1
        return offset
    }

    /// Syncs all written frames and updates the watermark; returns false if there was nothing to sync.
    mutating func sync() throws(LogError) -> Bool {
        try checkAlive()
        guard durableSequence < sequence else { return false }
        do { try file.sync() } catch { throw fail(LogError(error)) }
        durableSequence = sequence
        do {
            try watermark.write(sequence)
        } catch {
            // The frames are durable, and a watermark that lags is still correct. `syncWatermark` catches up.
            if error.reason != .noSpace { throw fail(.disk(error)) }
        }
        return true
    }

    /// Writes and syncs the `SyncWatermark`.
    mutating func syncWatermark() throws(LogError) {
        try checkAlive()
        do { try watermark.write(durableSequence) } catch { throw failUnlessFull(error) }
        do { try watermark.sync() } catch { throw fail(LogError(error)) }
    }
}
