import Foundation
package import Ledger
package import LedgerDatabase
import Node
import ProcessSupport
package import Raft

/// Rolls a backup's database forward by applying the log entries that were archived after the backup.
package struct ArchiveReplay {
    package enum Goal {
        case end
        case position(UInt64)
        /// Stops before the first entry at or after this time.
        case before(LogTime)

        func includes(_ entry: Entry) -> Bool {
            switch self {
            case .end: true
            case .position(let last): entry.index.rawValue <= last
            case .before(let time): entry.command.map { $0.stamp < time } ?? true
            }
        }
    }

    /// The number of entries per transaction.
    ///
    /// A batch spans several archive files, because they are small.
    private static let batchEntries = 4_096

    private let folder: BackupFolder
    /// The remaining archive files, sorted by first entry.
    ///
    /// Files from different nodes may overlap.
    private var segments: ArraySlice<ArchiveSegment>
    /// The index of the last entry that has been applied to the database.
    package private(set) var reached: LogIndex
    /// The number of archive files that belong to the backup's log.
    ///
    /// `foreignCount` counts those of other clusters or ledgers.
    package let ownCount: Int
    package let foreignCount: Int

    package init(_ folder: BackupFolder, after label: BackupLabel) throws {
        self.folder = folder
        let all = try folder.segments()
        segments = all.filter { $0.origin == label.origin }[...]
        ownCount = segments.count
        foreignCount = all.count - segments.count
        reached = LogIndex(label.position)
    }

    /// Whether the archive has entries after the last one that was applied.
    var hasMore: Bool { segments.contains { $0.range.upperBound > reached } }

    /// Applies archived entries until `goal`.
    ///
    /// Throws if the archive has a gap, or ends before a goal position.
    package mutating func apply(
        to file: DatabaseFile,
        until goal: Goal,
        answered: (LogIndex, Answer) -> Void = { _, _ in }
    ) throws {
        try file.apply({ try batch(from: $0, until: goal) }, answered: answered)
        if case .position(let last) = goal, reached.rawValue < last {
            throw CommandFailure("the archive ends at position \(reached), before \(last)")
        }
    }

    /// Reads the next batch of entries.
    ///
    /// A gap ends the batch, and only the next call throws, so the entries before the gap are applied.
    private mutating func batch(from first: LogIndex, until goal: Goal) throws -> [Entry] {
        var batch: [Entry] = []
        while batch.count < Self.batchEntries {
            let next = first.advanced(by: batch.count)
            if case .position(let last) = goal, next.rawValue > last { break }
            let found = batch.isEmpty ? try entries(from: next) : (try? entries(from: next)) ?? []
            let wanted = found.prefix(while: goal.includes)
            guard let last = wanted.last else { break }
            batch += wanted
            reached = last.index
        }
        return batch
    }

    /// Returns the entries from `next` to the end of one archive file, or none if the archive ends before `next`.
    private mutating func entries(from next: LogIndex) throws -> ArraySlice<Entry> {
        segments = segments.drop { $0.range.upperBound < next }
        guard let first = segments.first else { return [] }
        var problem = "the archive lacks positions \(next) to \(first.range.lowerBound.previous)"
        for segment in segments.prefix(while: { $0.range.lowerBound <= next })
        where segment.range.contains(next) {
            do throws(CommandFailure) {
                return try read(segment).drop { $0.index < next }
            } catch {
                problem = error.description
            }
        }
        throw CommandFailure(
            """
            \(problem); add another node's archive files, or restore without the later entries: --to-position \
            \(next.previous)
            """
        )
    }

    /// Reads and decodes an archive file.
    ///
    /// It is opened read-only, because it may be on another machine or a read-only disk.
    private func read(_ segment: ArchiveSegment) throws(CommandFailure) -> [Entry] {
        let path = folder.path(of: segment.name)
        guard let bytes = FileManager.default.contents(atPath: path) else {
            throw CommandFailure(
                "\(path) can't be read (if another user owns it, run the restore as root)"
            )
        }
        guard let entries = segment.decode(Array(bytes)) else {
            throw CommandFailure("\(segment.name) is damaged")
        }
        return entries
    }

    /// Returns the erasures after the last entry that was applied, including those beyond a gap.
    package func remainingErasures() -> [Request] {
        var erasures: [Request] = []
        forEachRemaining { _, entry in
            guard case .request(let request, _) = entry.content,
                request.command.kind == .eraseRecipients
            else { return }
            erasures.append(request)
        }
        return erasures
    }

    /// Visits each readable entry after the last one that was applied, in order, skipping over gaps.
    func forEachRemaining(_ visit: (LogIndex, LedgerEntry) throws -> Void) rethrows {
        var through = reached
        for segment in segments where segment.range.upperBound > through {
            for entry in (try? read(segment)) ?? [] where entry.index > through {
                through = entry.index
                if let command = entry.command { try visit(entry.index, command) }
            }
        }
    }
}

extension Entry {
    /// The decoded ledger entry, or nil for Raft's own entries.
    fileprivate var command: LedgerEntry? {
        kind == .command ? try? LedgerEntry.decode(payload.span.bytes) : nil
    }
}
