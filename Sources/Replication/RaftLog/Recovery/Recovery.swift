import Raft

/// Reads a log from its oldest segment to its end, and repairs what a crash left behind.
///
/// At the first invalid frame, recovery distinguishes two cases. If nothing proves that the frame had been synced, a
/// crash tore the last write, and it is discarded. If a later frame, a later segment or the `SyncWatermark` proves that
/// it had been synced, the log is damaged and is refused. Zeros are preallocated space that was never written.
struct Recovery {
    /// The contents of the segment in which the log ends, and the results of scanning it.
    struct LastSegment {
        var number: UInt64
        var file: any LogFile
        var bytes: [UInt8]
        var header: SegmentHeader
        /// The offset of each frame in the segment, starting with the frame numbered `header.firstSequence`.
        var frameOffsets: [Int] = []
        /// The highest sequence that this segment's frames prove to have been durable.
        var provenSequence: UInt64 = 0
        /// The offset at which the segment's last valid frame ends.
        var end = SegmentHeader.byteCount
    }

    /// A recovered log, ready for new writes.
    struct Outcome {
        var replay: LogReplay
        var last: LastSegment
        var prepared: (UInt64, any LogFile)?
        var report: RecoveryReport
    }

    let directory: LogDirectory
    let identity: LogIdentity
    let salt: LogSalt
    let segmentBytes: Int
    /// Enables `KnownBug.takesDamageForTornTail`, which treats all invalid data as a torn tail.
    let takesDamageForTornTail: Bool

    /// Replays the log, checks it for damage, and discards a torn tail.
    func run(watermark: inout SyncWatermark) throws(LogError) -> Outcome {
        do {
            let numbers = try directory.segmentNumbers()
            let run = Self.lastUnbrokenRun(of: numbers)
            var outcome = try scan(run)
            let remainder = run.filter { $0 > outcome.last.number }
            if !takesDamageForTornTail {
                try checkDurableFrames(outcome, remainder: remainder, watermark: watermark)
            }
            try checkBeginning(outcome.replay, numbers: numbers, run: run)
            try repair(&outcome, remainder: remainder, watermark: &watermark)
            try directory.removeSegments(numbers.filter { $0 < outcome.replay.oldestSegment })
            try directory.fileSystem.syncDirectory(directory.path)
            outcome.report.segments = outcome.replay.index.segments.count
            return outcome
        } catch let error as FileSystemError {
            throw LogError(error)
        } catch let error as LogError {
            throw error
        } catch {
            throw .disk(FileSystemError(.read, directory.path, .other("\(error)")))
        }
    }

    /// Returns the longest run of consecutive numbers that ends with the highest one.
    private static func lastUnbrokenRun(of numbers: [UInt64]) -> ArraySlice<UInt64> {
        var start = max(0, numbers.count - 1)
        while start > 0, numbers[start - 1] == numbers[start] - 1 { start -= 1 }
        return numbers[start...]
    }

    private func read(_ number: UInt64) throws -> (file: any LogFile, bytes: [UInt8]) {
        let file = try directory.fileSystem.open(directory.segmentPath(number), create: false)
        return (file, try file.read(at: 0, count: try file.size()))
    }

    private func header(_ bytes: [UInt8], _ number: UInt64) throws(LogError) -> SegmentHeader? {
        try SegmentHeader.decode(
            bytes,
            number: number,
            salt: salt,
            incarnation: identity.incarnation,
            file: directory.segmentPath(number)
        )
    }

    private func damaged(_ file: String, _ offset: Int, _ detail: String) -> LogError {
        .damaged(LogDamage(file: file, offset: offset, detail: detail))
    }
}

// MARK: - Reading

extension Recovery {
    /// Replays the segments in order, up to the first invalid frame or header.
    private func scan(_ run: ArraySlice<UInt64>) throws -> Outcome {
        guard let first = run.first else {
            throw damaged(directory.path, 0, "all segments are missing")
        }
        let (file, bytes) = try read(first)
        guard let header = try header(bytes, first) else {
            throw damaged(file.path, 0, "the header of the oldest segment fails its check")
        }
        var outcome = Outcome(
            replay: LogReplay(header, file: file),
            last: LastSegment(number: first, file: file, bytes: bytes, header: header),
            report: RecoveryReport()
        )
        try scanFrames(&outcome)
        for number in run.dropFirst() {
            let (file, bytes) = try read(number)
            guard let header = try self.header(bytes, number) else { break }
            let previous = outcome.last
            guard outcome.replay.enter(header, file: file, previousEnd: previous.end) else {
                throw damaged(
                    previous.file.path,
                    previous.end,
                    "the log ends here, but segment \(number) continues it elsewhere"
                )
            }
            outcome.last = LastSegment(number: number, file: file, bytes: bytes, header: header)
            try scanFrames(&outcome)
        }
        return outcome
    }

    private func scanFrames(_ outcome: inout Outcome) throws(LogError) {
        while let frame = Frame.decode(
            outcome.last.bytes,
            at: outcome.last.end,
            segment: outcome.last.number,
            salt: salt
        ) {
            if let fault = outcome.replay.apply(frame, of: outcome.last.bytes) {
                throw damaged(outcome.last.file.path, frame.offset, fault)
            }
            outcome.last.frameOffsets.append(frame.offset)
            outcome.last.provenSequence = frame.durableSequence
            outcome.last.end = frame.end
            outcome.report.frames += 1
        }
    }
}

// MARK: - Checking for damage

extension Recovery {
    /// Throws if there is proof that a frame beyond the last valid one had been synced, which means damage.
    private func checkDurableFrames(
        _ outcome: Outcome,
        remainder: [UInt64],
        watermark: SyncWatermark
    ) throws {
        let sequence = outcome.replay.sequence
        let last = outcome.last
        guard watermark.sequence <= sequence else {
            throw damaged(
                last.file.path,
                last.end,
                "frame \(sequence + 1) is not valid, but \(watermark.sequence) frames were synced"
            )
        }
        var proof = lateFrame(in: last.bytes, from: last.end, segment: last.number, sequence)
        for number in remainder where proof == nil {
            let bytes = try read(number).bytes
            let isLater = try header(bytes, number).map { $0.firstSequence > sequence + 1 }
            if isLater == true { proof = "segment \(number)" }
            proof = proof ?? lateFrame(in: bytes, from: 0, segment: number, sequence)
        }
        guard let proof else { return }
        throw damaged(
            last.file.path,
            last.end,
            "frame \(sequence + 1) is not valid, but \(proof) was written after it was synced"
        )
    }

    /// Searches for a frame that was written after frame `sequence + 1` was durable, and returns its description.
    private func lateFrame(
        in bytes: [UInt8],
        from start: Int,
        segment: UInt64,
        _ sequence: UInt64
    ) -> String? {
        guard start < bytes.count, let end = bytes.lastNonZero(in: start..<bytes.count) else {
            return nil
        }
        for offset in stride(from: start, through: end, by: Frame.alignment) {
            if let frame = Frame.decode(bytes, at: offset, segment: segment, salt: salt),
                frame.durableSequence > sequence
            {
                return "frame \(frame.sequence)"
            }
        }
        return nil
    }

    /// Throws if segments or entries are missing at the start of the log.
    private func checkBeginning(
        _ replay: LogReplay,
        numbers: [UInt64],
        run: ArraySlice<UInt64>
    ) throws(LogError) {
        guard let first = run.first else { return }
        let isWanted = { (number: UInt64) in number >= replay.oldestSegment }
        guard first <= replay.oldestSegment,
            !numbers.prefix(upTo: run.startIndex).contains(where: isWanted)
        else {
            throw damaged(
                directory.path,
                0,
                "the segments from \(replay.oldestSegment) to before \(first) are missing"
            )
        }
        guard replay.index.isComplete else {
            throw damaged(
                directory.segmentPath(first),
                0,
                "the entries after \(replay.index.terms.base) are missing"
            )
        }
    }
}

// MARK: - Repairing

extension Recovery {
    /// Makes all valid frames durable, and zeroes or deletes everything after them.
    private func repair(
        _ outcome: inout Outcome,
        remainder: [UInt64],
        watermark: inout SyncWatermark
    ) throws {
        let last = outcome.last
        // A frame may have been read from the page cache after its sync failed, and the kernel would never write it
        // again by itself. So every frame that is not proven durable is rewritten.
        let proven = max(watermark.sequence, last.provenSequence, last.header.firstSequence - 1)
        let unproven =
            if last.header.firstSequence > proven {
                0
            } else {
                last.frameOffsets.dropFirst(Int(proven - last.header.firstSequence) + 1).first
                    ?? last.end
            }
        if unproven < last.end {
            let bytes = last.bytes.span.bytes.extracting(unproven..<last.end)
            try last.file.write(bytes, at: unproven)
            outcome.report.rewrittenBytes = last.end - unproven
        }
        let afterEnd = min(last.end, last.bytes.count)..<last.bytes.count
        if let torn = last.bytes.lastNonZero(in: afterEnd) {
            try last.file.writeZeros(from: last.end, to: torn + 1)
            outcome.report.tornTail = RecoveryReport.TornTail(
                file: last.file.path,
                offset: last.end,
                byteCount: torn + 1 - last.end
            )
        }
        try last.file.sync()
        try watermark.write(outcome.replay.sequence)
        try watermark.sync()
        for number in remainder { try keepOrRemove(number, &outcome) }
    }

    /// Keeps a segment after the log's end if it is the next one and fully preallocated, and deletes it otherwise.
    private func keepOrRemove(_ number: UInt64, _ outcome: inout Outcome) throws {
        let (file, bytes) = try read(number)
        if let end = bytes.lastNonZero(in: 0..<bytes.count), outcome.report.tornTail == nil {
            outcome.report.tornTail = RecoveryReport.TornTail(
                file: file.path,
                offset: 0,
                byteCount: end + 1
            )
        }
        let isNext = number == outcome.last.number + 1
        if isNext, bytes.count == segmentBytes, bytes.isZero(0..<bytes.count) {
            try file.sync()
            outcome.prepared = (number, file)
        } else {
            try directory.removeSegments([number])
        }
    }
}
