package import Raft

/// The durable log: one ordered stream of frames in segment files, with a single writer.
///
/// This class is synchronous, and the simulator drives it directly; ``LogWriter`` runs it on a thread. Writing and
/// syncing are separate steps: what ``appendGroup(of:startingAt:)`` wrote becomes durable with ``sync()``, which
/// advances ``durableTicket``.
///
/// Invariant: readers see only data that was written, so the index is never ahead of the files.
package final class LogStorage {
    /// The cluster and node that own this log.
    package let identity: LogIdentity
    /// The reader for this log's entries, which any thread may use.
    package let reader: LogReader
    /// The state that recovery found when the log was opened.
    package let recovered: RecoveredLog
    package let limits: LogLimits

    /// The term and vote as last written.
    package private(set) var hardState: HardState
    /// The ticket of the last batch written.
    package private(set) var writtenTicket = Ticket.zero
    /// The ticket of the last batch synced.
    package private(set) var durableTicket = Ticket.zero
    package private(set) var counters = LogCounters()

    let preallocator: SegmentPreallocator
    private let directory: LogDirectory
    private let lock: any FileLock
    private let index: SharedIndex
    private var terms: LogTerms
    private var oldestSegment: UInt64
    private var builder: FrameBuilder
    private var frames: FrameWriter

    init(
        identity: LogIdentity,
        limits: LogLimits,
        directory: LogDirectory,
        lock: any FileLock,
        watermark: SyncWatermark,
        outcome: Recovery.Outcome
    ) {
        let salt = LogSalt(incarnation: identity.incarnation)
        let replay = outcome.replay
        self.identity = identity
        self.limits = limits
        self.directory = directory
        self.lock = lock
        hardState = replay.hardState
        terms = replay.index.terms
        oldestSegment = replay.oldestSegment
        index = SharedIndex(replay.index)
        reader = LogReader(index: index, salt: salt)
        builder = FrameBuilder(salt: salt, terms: terms, hardState: hardState)
        preallocator = SegmentPreallocator(
            directory: directory,
            limits: limits,
            prepared: outcome.prepared
        )
        frames = FrameWriter(
            after: outcome,
            watermark: watermark,
            incarnation: identity.incarnation,
            segmentBytes: limits.segmentBytes
        )
        recovered = RecoveredLog(
            hardState: hardState,
            base: terms.base,
            lastIndex: terms.last,
            termRuns: terms.runs,
            configurationIndexes: replay.configurations,
            report: outcome.report
        )
    }

    /// The last index that was written.
    package var lastIndex: LogIndex { terms.last }

    /// The position just before the log's first entry.
    package var base: LogPosition { terms.base }

    /// The failure that ended all writing (rule 17).
    package var failure: LogError? { frames.failure }

    // MARK: Writing

    /// Writes as many consecutive `persist` commands from `start` as fit in one write, and returns the next array
    /// index.
    ///
    /// The entries can be read at once, and are durable after ``sync()``. A batch that installs a snapshot is written
    /// alone, and is durable at once.
    ///
    /// If the disk is full, it throws ``LogError/noSpace(_:)`` and ``failure`` stays nil. Nothing has taken effect
    /// then, and the call can be retried. Any other error stops all writing.
    package func appendGroup(
        of commands: [LogCommand],
        startingAt start: Int
    ) throws(LogError) -> Int {
        try frames.checkAlive()
        if case .persist(let batch) = commands[start], let install = batch.install {
            try write(batch, installing: install)
            return start + 1
        }
        builder.begin(after: terms, hardState: hardState, ticket: writtenTicket)
        var next = start
        while next < commands.count, case .persist(let batch) = commands[next],
            batch.install == nil
        {
            let size = try checkedSize(of: batch)
            guard next == start || builder.payloadBytes + size <= limits.groupPayloadMax else {
                break
            }
            do { try builder.append(batch) } catch { throw frames.fail(error) }
            next += 1
        }
        guard next > start else { return next }
        builder.pad()
        try ensureSpace(for: builder.frameBytes, reserve: limits.reservedBytes)
        try write()
        return next
    }

    private func checkedSize(of batch: PersistBatch) throws(LogError) -> Int {
        let size = batch.sizeEstimate
        guard size <= limits.batchBytesMax else {
            throw frames.fail(.tooLarge(bytes: size, limit: limits.batchBytesMax))
        }
        return size
    }

    /// Writes all batches, in one write or several; they are durable after ``sync()``.
    ///
    /// If the disk is full, only some may have been written, as ``writtenTicket`` shows.
    package func append(_ batches: [PersistBatch]) throws(LogError) {
        let commands = batches.map { LogCommand.persist($0) }
        var next = 0
        while next < commands.count {
            next = try appendGroup(of: commands, startingAt: next)
        }
    }

    /// Makes all written batches durable.
    package func sync() throws(LogError) {
        guard try frames.sync() else { return }
        durableTicket = writtenTicket
        counters.syncs += 1
        if frames.end >= limits.prepareAheadBytes { preallocator.prepareAhead(frames.segment + 1) }
    }

    /// Syncs the `SyncWatermark`, which the writer does when it is idle.
    ///
    /// On a full disk the watermark stays unsynced, and a later call tries again.
    package func settle() throws(LogError) {
        do { try frames.syncWatermark() } catch { if failure != nil { throw error } }
    }

    /// Whether the watermark is behind or unsynced, so that ``settle()`` has work to do.
    package var isUnsettled: Bool { frames.hasUnsyncedWatermark }

    // MARK: Compacting and resetting

    /// Durably drops the segments whose entries are all at or below `index`, except the segment being written.
    ///
    /// The caller must be sure that those entries are not needed. Returns the log's new base, or nil if no segment
    /// could be dropped. Throws as ``appendGroup(of:startingAt:)`` does.
    package func compact(through index: LogIndex) throws(LogError) -> LogPosition? {
        try frames.checkAlive()
        guard let plan = self.index.withLock({ $0.compaction(through: index) }) else { return nil }
        builder.begin(after: terms, hardState: hardState, ticket: writtenTicket)
        builder.append(compaction: plan.base, oldestSegment: plan.oldestSegment)
        builder.pad()
        try ensureSpace(for: builder.frameBytes, reserve: 0)
        try write()
        try sync()
        try retireSegments(below: plan.oldestSegment)
        return plan.base
    }

    /// Durably discards the whole log and restarts it after `base`, the position of an installed snapshot.
    ///
    /// The term and vote are kept.
    package func reset(to base: LogPosition) throws(LogError) {
        try frames.checkAlive()
        // The frame records its own segment's number, so the segment must be chosen first.
        try ensureSpace(for: limits.reservedBytes, reserve: 0)
        builder.begin(after: terms, hardState: hardState, ticket: writtenTicket)
        builder.append(reset: base, oldestSegment: frames.segment)
        builder.pad()
        try write()
        try sync()
        try retireSegments(below: frames.segment)
    }

    /// Durably writes a batch that installs a snapshot, with all of its other parts in the same frame.
    ///
    /// If the log keeps the entries after the snapshot, it also keeps earlier entries that share a segment with them.
    private func write(
        _ batch: PersistBatch,
        installing install: SnapshotInstall
    ) throws(LogError) {
        // The estimate covers a batch's ordinary parts; the extra bytes cover the reset or compaction part.
        let size = try checkedSize(of: batch) + 256
        try ensureSpace(for: size, reserve: 0)
        builder.begin(after: terms, hardState: hardState, ticket: writtenTicket)
        var oldest = oldestSegment
        if !install.keepsSuffix {
            oldest = frames.segment
            builder.append(reset: install.last, oldestSegment: oldest)
        } else if terms.term(at: install.last.index) != install.last.term {
            throw frames.fail(
                .outOfOrder("the log does not contain the snapshot's position \(install.last)")
            )
        } else if let plan = index.withLock({ $0.compaction(through: install.last.index) }) {
            oldest = plan.oldestSegment
            builder.append(compaction: plan.base, oldestSegment: oldest)
        }
        do { try builder.append(batch) } catch { throw frames.fail(error) }
        builder.pad()
        precondition(builder.frameBytes <= size, "the frame must fit in the space reserved for it")
        try write()
        try sync()
        try retireSegments(below: oldest)
    }

    private func retireSegments(below oldest: UInt64) throws(LogError) {
        do {
            try directory.retireSegments(oldestSegment..<oldest)
        } catch {
            throw frames.fail(LogError(error))
        }
        oldestSegment = oldest
    }

    /// Syncs the log and its watermark, and unlocks the directory so that it can be opened again.
    ///
    /// A log that has failed writes nothing.
    package func close() throws(LogError) {
        defer {
            preallocator.close()
            lock.release()
            frames.fail(.poisoned(by: "the log was closed"))
        }
        guard failure == nil else { return }
        try sync()
        try settle()
    }
}

// MARK: - Purging

extension LogStorage {
    /// Takes the next step towards removing the entries up to `last` from every file, spares included.
    ///
    /// Compaction alone can't do this, because it never drops the newest segment. So the purge ends that segment
    /// early, and drops it once all its entries are at or below `limit`. Call this until it reports `isDone`. `base` is
    /// the log's new base if segments were dropped. Throws as ``appendGroup(of:startingAt:)`` does.
    package func purge(
        through last: LogIndex,
        limit: LogIndex
    ) throws(LogError) -> (base: LogPosition?, isDone: Bool) {
        try frames.checkAlive()
        guard last <= lastIndex else { return (nil, false) }
        var base: LogPosition?
        if let segment = index.withLock({ $0.newestSegment(reaching: last) }) {
            if segment.number == frames.segment { try beginSegment() }
            guard segment.lastIndex <= limit else { return (nil, false) }
            base = try compact(through: segment.lastIndex)
            guard oldestSegment > segment.number else { return (base, false) }
        }
        do { try preallocator.removeSpares() } catch { throw frames.fail(LogError(error)) }
        return (base, true)
    }

    /// Requests the segment that a purge would start, and returns false while the purge would have to wait for it.
    func prepareToPurge(through last: LogIndex) -> Bool {
        guard index.withLock({ $0.newestSegment(reaching: last) })?.number == frames.segment
        else { return true }
        preallocator.prepareAhead(frames.segment + 1)
        return preallocator.isReady
    }
}

// MARK: - Writing a frame

extension LogStorage {
    /// Makes sure that the current segment has space for the next frame, starting a new segment if needed.
    private func ensureSpace(for frameBytes: Int, reserve: Int) throws(LogError) {
        if frames.needsSegment(for: frameBytes, reserve: reserve) { try beginSegment() }
        try frames.makeSpace(for: frameBytes)
    }

    private func beginSegment() throws(LogError) {
        try sync()
        let file = try frames.beginSegment(
            from: preallocator,
            hardState: hardState,
            terms: terms,
            oldestSegment: oldestSegment
        )
        let number = frames.segment
        index.withLock { $0.beginSegment(number, file: file) }
        counters.segments += 1
    }

    /// Writes the builder's frame, and updates the in-memory state to match.
    private func write() throws(LogError) {
        let offset = try frames.write(&builder)
        terms = builder.terms
        hardState = builder.hardState
        writtenTicket = builder.ticket
        counters.batches += builder.batchCount
        counters.entries += builder.entryCount
        counters.groups += 1
        counters.bytes += builder.frameBytes
        publish(builder.changes, frameOffset: offset)
    }

    /// Applies a written frame's changes to the index that readers use.
    private func publish(_ changes: [FrameBuilder.Change], frameOffset: Int) {
        guard !changes.isEmpty else { return }
        index.withLock { index in
            for change in changes {
                switch change {
                case .reset(let base): index.reset(to: base)
                case .compact(let base, let oldest): index.compact(to: base, oldestSegment: oldest)
                case .truncate(let from): index.truncate(from: from)
                case .append(let term, var location):
                    location.offset += UInt32(frameOffset)
                    index.append(term, at: location)
                }
            }
        }
    }
}

extension LogLimits {
    /// The space that batches leave free in each segment, so that a compaction can still be written on a full disk.
    fileprivate var reservedBytes: Int { min(4096, segmentBytes / 8) }

    /// The maximum payload of one group write, which always fits in an empty segment.
    fileprivate var groupPayloadMax: Int {
        let available = segmentBytes - SegmentHeader.byteCount - Frame.headerBytes - reservedBytes
        return min(groupBytesMax, available - Frame.alignment)
    }
}

extension PersistBatch {
    /// The approximate size of the batch's encoding, in bytes.
    fileprivate var sizeEstimate: Int {
        entries.reduce(128) { $0 + EntryRecord.headerBytes + 1 + $1.payload.count }
    }
}
