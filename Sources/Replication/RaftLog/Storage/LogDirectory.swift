import Raft

/// The files in a log's directory.
///
/// `identity` names the cluster and node, `lock` keeps a second process out, `synced` is the ``SyncWatermark``, and
/// each `NUMBER.segment` holds a part of the log. A `NUMBER.spare` is a retired segment: its contents are meaningless,
/// and its disk space is reused for a future segment.
struct LogDirectory: Sendable {
    /// The maximum number of retired segments kept for reuse, which is enough for a steady load; the others are
    /// deleted.
    static let sparesMax = 2

    private static let segmentSuffix = ".segment"
    private static let spareSuffix = ".spare"
    private static let digitCount = 20

    let fileSystem: any FileSystem
    let path: String

    var identityPath: String { path + "/identity" }
    var identityDraftPath: String { path + "/identity.tmp" }
    var lockPath: String { path + "/lock" }
    var watermarkPath: String { path + "/synced" }

    func segmentPath(_ number: UInt64) -> String { path(number, Self.segmentSuffix) }

    /// Returns the numbers of all segment files in ascending order.
    func segmentNumbers() throws(FileSystemError) -> [UInt64] { try numbers(Self.segmentSuffix) }

    private func path(_ number: UInt64, _ suffix: String) -> String {
        let digits = String(number)
        return path + "/" + String(repeating: "0", count: Self.digitCount - digits.count) + digits
            + suffix
    }

    private func numbers(_ suffix: String) throws(FileSystemError) -> [UInt64] {
        try fileSystem.list(path)
            .filter { $0.hasSuffix(suffix) && $0.utf8.count == Self.digitCount + suffix.utf8.count }
            .compactMap { UInt64($0.prefix(Self.digitCount)) }.sorted()
    }

    /// Durably creates a zero-filled segment, reusing a spare file if there is one.
    func createSegment(_ number: UInt64, bytes: Int) throws(FileSystemError) -> any LogFile {
        let segment = segmentPath(number)
        let spare = try numbers(Self.spareSuffix).first.map { path($0, Self.spareSuffix) }
        do {
            if let spare {
                // Sync the earlier rename first, so that a power cut can't bring the old segment back half wiped.
                try fileSystem.syncDirectory(path)
                try fill(spare, withZeros: bytes)
                try fileSystem.rename(spare, to: segment)
            } else {
                try fill(segment, withZeros: bytes)
            }
            try fileSystem.syncDirectory(path)
            return try fileSystem.open(segment, create: false)
        } catch {
            // A half-filled segment is useless, and takes up space on a disk that may be full.
            try? fileSystem.remove(spare ?? segment)
            throw error
        }
    }

    /// Fills a file with zeros, syncing after each chunk so that the log's own syncs never wait long behind it.
    private func fill(_ name: String, withZeros bytes: Int) throws(FileSystemError) {
        let file = try fileSystem.open(name, create: true)
        if try file.size() > bytes { try file.truncate(to: bytes) }
        let chunkBytes = 256 << 10
        for offset in stride(from: 0, to: bytes, by: chunkBytes) {
            try file.writeZeros(from: offset, to: min(bytes, offset + chunkBytes))
            try file.sync()
        }
    }

    /// Retires compacted segments, oldest first, keeping up to `sparesMax` as spares and deleting the rest.
    ///
    /// Freeing disk space and allocating it again costs more than overwriting it, and can stall all syncs on the disk.
    func retireSegments(_ retired: Range<UInt64>) throws(FileSystemError) {
        guard !retired.isEmpty else { return }
        var spares = try numbers(Self.spareSuffix).count
        for number in retired {
            let (segment, spare) = (segmentPath(number), path(number, Self.spareSuffix))
            // A rename can fail on a full disk; then the segment is deleted instead.
            if spares < Self.sparesMax, (try? fileSystem.rename(segment, to: spare)) != nil {
                spares += 1
            } else {
                try fileSystem.remove(segment)
            }
        }
        try fileSystem.syncDirectory(path)
    }

    /// Deletes the spare files, which still contain the entries of the segments that they were.
    func removeSpares() throws(FileSystemError) {
        let spares = try numbers(Self.spareSuffix)
        for number in spares { try fileSystem.remove(path(number, Self.spareSuffix)) }
        if !spares.isEmpty { try fileSystem.syncDirectory(path) }
    }

    /// Removes segments, oldest first; a crash in between leaves some to be removed on the next start.
    func removeSegments(_ numbers: some Sequence<UInt64>) throws(FileSystemError) {
        var hasRemoved = false
        for number in numbers {
            try fileSystem.remove(segmentPath(number))
            hasRemoved = true
        }
        if hasRemoved { try fileSystem.syncDirectory(path) }
    }
}

extension LogDirectory {
    /// Returns the directory's identity, or nil if the log has not been completely created yet.
    func readIdentity() throws(LogError) -> LogIdentity? {
        do {
            guard try fileSystem.exists(identityPath) else { return nil }
            let file = try fileSystem.open(identityPath, create: false)
            let bytes = try file.read(at: 0, count: 4096)
            return try LogIdentity.decode(bytes, file: identityPath)
        } catch let error as FileSystemError {
            throw LogError(error)
        } catch let error as LogError {
            throw error
        } catch {
            throw .disk(FileSystemError(.open, identityPath, .other("\(error)")))
        }
    }

    /// Creates a log with one empty segment.
    ///
    /// The identity file is renamed into place last, so its presence proves that everything else is durable.
    func create(_ identity: LogIdentity, segmentBytes: Int) throws(FileSystemError) {
        let draft = try fileSystem.open(identityDraftPath, create: true)
        try draft.truncate(to: 0)
        try draft.write(identity.encoded().span.bytes, at: 0)
        try draft.sync()
        try fileSystem.syncDirectory(path)
        try removeSegments(try segmentNumbers())

        let header = SegmentHeader(
            number: 1,
            firstSequence: 1,
            previousEnd: 0,
            hardState: .init(),
            base: .zero,
            last: .zero,
            oldestSegment: 1
        )
        var bytes = [UInt8](repeating: 0, count: SegmentHeader.byteCount)
        let salt = LogSalt(incarnation: identity.incarnation)
        header.encode(into: &bytes, salt: salt, incarnation: identity.incarnation)
        let segment = try createSegment(1, bytes: segmentBytes)
        try segment.write(bytes.span.bytes, at: 0)
        try segment.sync()

        let watermark = try fileSystem.open(watermarkPath, create: true)
        try watermark.truncate(to: 0)
        try watermark.sync()
        try fileSystem.syncDirectory(path)
        try fileSystem.rename(identityDraftPath, to: identityPath)
        try fileSystem.syncDirectory(path)
    }
}
