import Foundation
import Ledger
import Raft
import RaftLog
import Replica

/// A directory with generations of backups, and with the entries that nodes have archived since.
struct BackupFolder {
    /// `20261125T180000Z-POSITION-CLUSTER.backup`; files with other names are nobody's to delete.
    struct Generation {
        let name: String
        let position: UInt64
        let cluster: String

        init?(name: String) {
            guard let match = name.wholeMatch(of: #/\d{8}T\d{6}Z-(\d+)-([0-9a-f]{32})\.backup/#),
                let position = UInt64(match.1)
            else { return nil }
            self.name = name
            self.position = position
            cluster = String(match.2)
        }

        /// Its name has the second in which it was whole.
        func isWhole(before time: LogTime) -> Bool { name < BackupFolder.stamp(time) }
    }

    let path: String

    /// Nil unless there is a directory.
    init?(_ path: String) {
        guard path != "-", !path.isEmpty, access(path + "/.", F_OK) == 0 else { return nil }
        self.path = path
    }

    func path(of name: String) -> String { "\(path)/\(name)" }

    /// Oldest first.
    func generations() throws -> [Generation] {
        try PosixFileSystem().list(path).sorted().compactMap(Generation.init)
    }

    /// Those of a cluster by their first entries.
    func pieces() throws -> [ArchivePiece] {
        try PosixFileSystem().list(path).sorted().compactMap(ArchivePiece.init(name:))
    }

    /// Makes a proven backup in this directory its newest generation, and gives its path.
    func adopt(_ draft: String, _ label: BackupLabel) throws -> String {
        let now = LogTime.now
        let file = path(of: "\(Self.stamp(now))-\(label.position)-\(label.cluster).backup")
        try PosixFileSystem().rename(draft, to: file)
        let metrics = """
            # HELP estoque_backup_timestamp_seconds When the last backup was proven, in seconds since 1970.
            # TYPE estoque_backup_timestamp_seconds gauge
            estoque_backup_timestamp_seconds \(now.microseconds / 1_000_000)
            # HELP estoque_backup_position Everything up to this position is in it.
            # TYPE estoque_backup_position gauge
            estoque_backup_position \(label.position)

            """
        try PosixFileSystem().replace(path(of: "backup.prom"), in: path, with: Array(metrics.utf8))
        return file
    }

    /// Deletes all but a cluster's newest generations, and the entries that each of those has already.
    func prune(_ cluster: String, keeping count: Int) throws {
        let all = try generations().filter { $0.cluster == cluster }.sorted {
            $0.position < $1.position
        }
        guard let oldest = all.suffix(count).first else { return }
        let needless = try pieces().filter {
            $0.cluster == cluster && $0.range.upperBound.rawValue <= oldest.position
        }
        for name in all.dropLast(count).map(\.name) + needless.map(\.name) {
            try PosixFileSystem().remove(path(of: name))
        }
    }

    private static func stamp(_ time: LogTime) -> String {
        Date(timeIntervalSince1970: TimeInterval(time.microseconds / 1_000_000))
            .formatted(Date.ISO8601FormatStyle(dateSeparator: .omitted, timeSeparator: .omitted))
    }
}
