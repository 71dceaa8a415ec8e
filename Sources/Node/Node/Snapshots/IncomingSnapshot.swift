import Ledger
package import LedgerDatabase
package import Raft
package import RaftLog
package import Replica
package import SQLiteSupport

/// A snapshot that is being received from another node, into a file next to the database.
///
/// Chunks arrive in order. They are synced and recorded at intervals, so that an interrupted transfer can resume, even
/// after a restart. The whole file is verified after the last chunk. An instance is confined to one thread, which may
/// block.
package final class IncomingSnapshot {
    /// The result of starting a transfer or of receiving a chunk.
    package enum Outcome: Equatable {
        /// The sender should continue at this offset, which repeats a chunk if that chunk was rejected.
        case wanted(offset: UInt64)
        /// The whole snapshot has been received, verified and synced.
        case complete
        /// The transfer has failed, and its files have been deleted.
        case failed(String)
    }

    /// The disk operations that `IncomingSnapshot` needs beyond ``FileSystem``.
    package struct Inspection {
        /// This alias exists because the compiler calls an import unused if only a `throws` clause names its type.
        package typealias Failure = DatabaseError

        /// Verifies that the file is a valid database of this cluster.
        package var verify: (_ path: String) throws(Failure) -> DatabaseHeader
        /// Returns the free space on the disk.
        package var freeBytes: () throws(Failure) -> Int

        package init(
            verify: @escaping (_ path: String) throws(Failure) -> DatabaseHeader,
            freeBytes: @escaping () throws(Failure) -> Int
        ) {
            self.verify = verify
            self.freeBytes = freeBytes
        }
    }

    private let fileSystem: any FileSystem
    private let directory: DataDirectory
    private let limits: SnapshotLimits
    private let inspection: Inspection

    private var fetch: SnapshotFetch?
    private var files: Files?
    private var offset: UInt64 = 0
    private var badChunks = 0

    private struct Files {
        let state: any LogFile
        let progressFile: any LogFile
        var progress: IncomingProgress
    }

    package init(
        fileSystem: any FileSystem,
        directory: DataDirectory,
        limits: SnapshotLimits,
        inspection: Inspection
    ) {
        self.fileSystem = fileSystem
        self.directory = directory
        self.limits = limits
        self.inspection = inspection
    }

    /// Starts or resumes receiving a snapshot, and deletes any partial file of a different snapshot.
    package func begin(_ fetch: SnapshotFetch) -> Outcome {
        self.fetch = fetch
        badChunks = 0
        do {
            try resume(fetch.last)
            return .wanted(offset: offset)
        } catch {
            return abandon("\(error)")
        }
    }

    /// Writes the next chunk, and verifies the whole snapshot after the last one.
    package func take(_ chunk: SnapshotChunk, of position: LogPosition) -> Outcome {
        guard let fetch, fetch.last == position else {
            return .failed("no snapshot at \(position) is being received")
        }
        do {
            guard try isAcceptable(chunk, position) else {
                badChunks += 1
                guard badChunks < limits.badChunksMax else {
                    return abandon("\(badChunks) chunks in a row were corrupt or out of order")
                }
                return .wanted(offset: offset)
            }
            badChunks = 0
            try append(chunk)
            guard offset == chunk.totalBytes else { return .wanted(offset: offset) }
            try finish(fetch)
            // Close the file before SQLite opens it, because closing any descriptor releases all of the process's POSIX
            // locks on that file.
            files = nil
            self.fetch = nil
            return .complete
        } catch {
            return abandon("\(error)")
        }
    }

    /// Deletes the partial file of an abandoned transfer.
    func drop() throws(FileSystemError) {
        fetch = nil
        try removeFiles()
    }

    /// Gives up the transfer and deletes its files.
    private func abandon(_ reason: String) -> Outcome {
        fetch = nil
        do throws(FileSystemError) {
            try removeFiles()
        } catch {
            return .failed("\(reason); cleaning up failed too: \(error)")
        }
        return .failed(reason)
    }

    // MARK: - Chunks

    /// Returns whether the chunk is intact and next in order; a chunk of a different file restarts the transfer.
    private func isAcceptable(_ chunk: SnapshotChunk, _ position: LogPosition) throws -> Bool {
        let sum = chunk.bytes.withUnsafeBytes { CheckedRecord.checksum($0) }
        guard sum == chunk.checksum, !chunk.bytes.isEmpty else { return false }
        let description = SnapshotDescription(
            last: position,
            byteCount: chunk.totalBytes,
            checksum: chunk.totalChecksum
        )
        if let files, files.progress.description != description {
            // The chunk is from another node's snapshot, which has the same contents but different bytes.
            try removeFiles()
        }
        guard chunk.offset == offset else { return false }
        if files == nil { try createFiles(description) }
        return true
    }

    private func append(_ chunk: SnapshotChunk) throws {
        guard var files else { return }
        try files.state.write(chunk.bytes.span.bytes, at: Int(chunk.offset))
        offset = chunk.end
        let isLast = offset == chunk.totalBytes
        if isLast || offset - files.progress.durableBytes >= limits.incomingSyncBytes {
            try files.state.sync()
            files.progress.durableBytes = offset
            try files.progress.write(to: files.progressFile)
        }
        self.files = files
    }

    private func finish(_ fetch: SnapshotFetch) throws {
        guard let files else { return }
        let description = files.progress.description
        let checksum = try SnapshotDescription.checksum(
            of: files.state,
            byteCount: description.byteCount
        )
        guard try files.state.size() == Int(description.byteCount),
            checksum == description.checksum
        else { throw IncomingSnapshotError.wrongChecksum }
        let header = try inspection.verify(directory.incoming)
        guard header.ledger.position.rawValue == fetch.last.index.rawValue,
            header.term == fetch.last.term.rawValue
        else {
            throw IncomingSnapshotError.otherPosition("\(header.ledger.position)", header.term)
        }
        guard Membership.decode(header.membership) == fetch.configuration else {
            throw IncomingSnapshotError.otherMembers
        }
    }

    // MARK: - Files

    private func resume(_ position: LogPosition) throws(FileSystemError) {
        files = nil
        offset = 0
        let progress = try IncomingProgress.read(fileSystem, directory.progress)
        guard let progress, progress.description.last == position, progress.durableBytes > 0,
            try fileSystem.exists(directory.incoming)
        else {
            try removeFiles()
            return
        }
        let state = try fileSystem.open(directory.incoming, create: false)
        guard try state.size() >= Int(progress.durableBytes) else {
            try removeFiles()
            return
        }
        // Bytes after the durable part may be garbage, so they are written again. If the snapshot is complete, request
        // its last byte again, because receiving the last chunk is what triggers verification.
        offset = min(progress.durableBytes, progress.description.byteCount - 1)
        files = Files(
            state: state,
            progressFile: try fileSystem.open(directory.progress, create: false),
            progress: progress
        )
    }

    private func createFiles(_ description: SnapshotDescription) throws {
        let needed = description.byteCount.addingReportingOverflow(limits.incomingReserveBytes)
        guard description.byteCount <= limits.incomingBytesMax else {
            throw IncomingSnapshotError.tooLarge(
                description.byteCount,
                limit: limits.incomingBytesMax
            )
        }
        let freeBytes = UInt64(clamping: try inspection.freeBytes())
        guard !needed.overflow, needed.partialValue <= freeBytes else {
            throw IncomingSnapshotError.notEnoughSpace(description.byteCount, freeBytes: freeBytes)
        }
        let state = try fileSystem.open(directory.incoming, create: true)
        try state.truncate(to: 0)
        let progressFile = try fileSystem.open(directory.progress, create: true)
        try progressFile.truncate(to: 0)
        try fileSystem.syncDirectory(directory.path)
        files = Files(
            state: state,
            progressFile: progressFile,
            progress: IncomingProgress(description: description, durableBytes: 0)
        )
    }

    private func removeFiles() throws(FileSystemError) {
        files = nil
        offset = 0
        for path in [directory.progress, directory.incoming] where try fileSystem.exists(path) {
            try fileSystem.remove(path)
        }
        try fileSystem.syncDirectory(directory.path)
    }
}

/// The reason why a snapshot from another node was rejected.
enum IncomingSnapshotError: Error, CustomStringConvertible {
    case wrongChecksum
    case otherPosition(String, UInt64)
    case otherMembers
    case tooLarge(UInt64, limit: UInt64)
    case notEnoughSpace(UInt64, freeBytes: UInt64)

    var description: String {
        switch self {
        case .wrongChecksum: "the snapshot's checksum doesn't match"
        case .otherPosition(let position, let term):
            "the snapshot is at position \(position) of term \(term), which is not what was offered"
        case .otherMembers: "the snapshot's members differ from those that were offered"
        case .tooLarge(let bytes, let limit):
            "the snapshot has \(bytes) bytes, more than the limit of \(limit)"
        case .notEnoughSpace(let bytes, let freeBytes):
            "the snapshot has \(bytes) bytes, and the disk has only \(freeBytes) free"
        }
    }
}
