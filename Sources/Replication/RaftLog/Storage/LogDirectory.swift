import Raft

/// The files of one log and their names.
///
/// `identity` says whose it is, `lock` keeps a second process out, `synced` is the
/// ``SyncWatermark``, and each `NUMBER.segment` is a piece of the log. A `NUMBER.spare` was one: its
/// contents mean nothing, and its room is for a segment to come.
struct LogDirectory: Sendable {
    /// Enough for a steady load; of a log that was kept long, the rest is removed.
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

    /// The numbers of all segment files, rising.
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

    /// Makes a segment of real zeros and its name durable; out of a spare, if there is one.
    func createSegment(_ number: UInt64, bytes: Int) throws(FileSystemError) -> any LogFile {
        let segment = segmentPath(number)
        let spare = try numbers(Self.spareSuffix).first.map { path($0, Self.spareSuffix) }
        do {
            if let spare {
                // A power cut must not give it its old name back once it is being wiped.
                try fileSystem.syncDirectory(path)
                try fill(spare, withZeros: bytes)
                try fileSystem.rename(spare, to: segment)
            } else {
                try fill(segment, withZeros: bytes)
            }
            try fileSystem.syncDirectory(path)
            return try fileSystem.open(segment, create: false)
        } catch {
            // Half a segment helps nobody and takes the space that may be what is missing.
            try? fileSystem.remove(spare ?? segment)
            throw error
        }
    }

    /// Each chunk is synced before the next, so that the disk is never busy with it for long while
    /// the log waits for its own sync.
    private func fill(_ name: String, withZeros bytes: Int) throws(FileSystemError) {
        let file = try fileSystem.open(name, create: true)
        if try file.size() > bytes { try file.truncate(to: bytes) }
        let chunkBytes = 256 << 10
        for offset in stride(from: 0, to: bytes, by: chunkBytes) {
            try file.writeZeros(from: offset, to: min(bytes, offset + chunkBytes))
            try file.sync()
        }
    }

    /// Ends segments that the log no longer has, oldest first: as spares while those are few.
    ///
    /// To give room back and take it anew costs more than to write it again, and can hold up all syncs of a disk.
    func retireSegments(_ retired: Range<UInt64>) throws(FileSystemError) {
        guard !retired.isEmpty else { return }
        var spares = try numbers(Self.spareSuffix).count
        for number in retired {
            let (segment, spare) = (segmentPath(number), path(number, Self.spareSuffix))
            // A full disk may have no room for a new name.
            if spares < Self.sparesMax, (try? fileSystem.rename(segment, to: spare)) != nil {
                spares += 1
            } else {
                try fileSystem.remove(segment)
            }
        }
        try fileSystem.syncDirectory(path)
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
    /// The identity, or `nil` if the directory has not been made yet, or not to its end.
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

    /// Makes a log with one empty segment.
    ///
    /// The identity gets its name last: where it is, everything else had been durable before.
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
