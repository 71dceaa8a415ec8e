import Foundation
import Ledger
import LedgerAPI
import LedgerStore
import Raft
import RaftLog
import Replica
import SystemPackage

/// Brings a backup's database forward by the entries that were archived after it.
struct ArchiveReplay {
    enum Goal {
        case end
        case position(UInt64)
        /// Nothing from this time on.
        case before(LogTime)

        func includes(_ entry: Entry) -> Bool {
            switch self {
            case .end: true
            case .position(let last): entry.index.rawValue <= last
            case .before(let time): entry.command.map { $0.stamp < time } ?? true
            }
        }
    }

    private let folder: BackupFolder
    /// By their first entries; those of several nodes overlap.
    private var pieces: ArraySlice<ArchivePiece>
    /// The last entry that the database has.
    private(set) var reached: LogIndex

    init(_ folder: BackupFolder, after label: BackupLabel) throws {
        self.folder = folder
        pieces = try folder.pieces().filter { $0.cluster == label.cluster }[...]
        reached = LogIndex(label.position)
    }

    /// Fails rather than stop short of the goal unnoticed.
    mutating func apply(to file: StoreFile, until goal: Goal) throws {
        try file.apply { next in
            if case .position(let last) = goal, next.rawValue > last { return [] }
            let entries = try entries(from: next).prefix(while: goal.includes)
            reached = entries.last?.index ?? reached
            return Array(entries)
        }
        if case .position(let last) = goal, reached.rawValue < last {
            throw CommandFailure("the archive ends at position \(reached), before \(last)")
        }
    }

    /// Some entries that begin at an index; none behind the archive's end.
    private mutating func entries(from next: LogIndex) throws -> ArraySlice<Entry> {
        pieces = pieces.drop { $0.range.upperBound < next }
        guard let first = pieces.first else { return [] }
        for piece in pieces.prefix(while: { $0.range.lowerBound <= next }) {
            guard piece.range.contains(next), let entries = try read(piece) else { continue }
            return entries.drop { $0.index < next }
        }
        let trouble =
            first.range.contains(next)
            ? "\(first.name) is damaged"
            : "the archive lacks positions \(next) to \(first.range.lowerBound.previous)"
        throw CommandFailure(
            "\(trouble); add what another node has archived, or go without the rest: --to-position \(next.previous)"
        )
    }

    private func read(_ piece: ArchivePiece) throws -> [Entry]? {
        piece.decode(try PosixFileSystem().contents(of: folder.path(of: piece.name)))
    }

    /// Writes a line of JSON for each request that can be read behind what was applied, and counts them.
    func listLeftOut(in path: String) throws -> Int {
        let file = try FreshFile(path)
        var (through, count) = (reached, 0)
        for piece in pieces where piece.range.upperBound > through {
            var lines = ""
            for entry in try read(piece) ?? [] where entry.index > through {
                through = entry.index
                guard let command = entry.command, case .request(let request, _) = command.content
                else { continue }
                let (kind, json) = try request.described()
                lines += """
                    {"position":\(entry.index),"time":"\(command.stamp.text)","kind":"\(kind)","request":\(json)}

                    """
                count += 1
            }
            try file.descriptor.writeAll(lines.utf8)
        }
        if count > 0 { try file.finish() }
        return count
    }
}

extension Entry {
    /// Nil for the entries of consensus itself.
    fileprivate var command: LedgerEntry? {
        kind == .command ? try? LedgerEntry.decode(payload.span.bytes) : nil
    }
}
