import CLIOutput
import Foundation
package import Ledger
package import Node
import Raft
import RaftLog

/// A directory with generations of backups, and with the entries that nodes have archived since.
package struct BackupFolder {
    /// `20261125T180000Z-POSITION-CLUSTER.backup`; files with other names are nobody's to delete.
    package struct Generation {
        package let name: String
        package let position: UInt64
        package let origin: LogOrigin?

        /// The origin is in the backup's label, and is nil if that can't be read.
        init?(name: String, in folder: BackupFolder) {
            guard let match = name.wholeMatch(of: #/\d{8}T\d{6}Z-(\d+)-[0-9a-f]{32}\.backup/#),
                let position = UInt64(match.1)
            else { return nil }
            self.name = name
            self.position = position
            origin = try? BackupFile(folder.path(of: name)).label.origin
        }

        /// Its name has the second in which it was whole.
        package func isWhole(before time: LogTime) -> Bool { name < BackupFolder.stamp(time) }
    }

    package let path: String

    /// Nil unless there is a directory.
    package init?(_ path: String) {
        guard path != "-", !path.isEmpty, access(path + "/.", F_OK) == 0 else { return nil }
        self.path = path
    }

    package func path(of name: String) -> String { "\(path)/\(name)" }

    /// Oldest first.
    package func generations() throws -> [Generation] {
        try PosixFileSystem().list(path).compactMap { Generation(name: $0, in: self) }
    }

    /// The archive files, those of each cluster in the order of their first entries.
    package func segments() throws -> [ArchiveSegment] {
        try PosixFileSystem().list(path).compactMap(ArchiveSegment.init(name:))
    }

    /// Makes a proven backup in this directory its newest generation, and gives its path.
    package func adopt(_ draft: String, _ label: BackupLabel, volumesMissing: Int) throws -> String
    {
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
            # HELP estoque_backup_volumes_missing Volumes that the last backup needs, and that no node could supply.
            # TYPE estoque_backup_volumes_missing gauge
            estoque_backup_volumes_missing \(volumesMissing)

            """
        try PosixFileSystem().replace(path(of: "backup.prom"), in: path, with: Array(metrics.utf8))
        return file
    }

    /// Deletes the generations that a new backup makes needless, and the entries that all remaining ones contain.
    ///
    /// Only earlier states of the same log are deleted. A generation with a higher position than the new backup is
    /// not one: it comes from a node that knew more, or from an earlier ledger without an identity.
    ///
    /// - Returns: The number of generations that were left alone for those reasons.
    package func prune(after new: BackupLabel, at path: String, keeping count: Int) throws -> Int {
        let others = try generations().filter { self.path(of: $0.name) != path }
        let earlier = others.filter { $0.origin == new.origin && $0.position <= new.position }
            .sorted { $0.position < $1.position }
        let oldestRetained = earlier.suffix(count - 1).map(\.position).min() ?? new.position
        let needless = try segments().filter {
            $0.origin == new.origin && $0.range.upperBound.rawValue <= oldestRetained
        }
        for name in earlier.dropLast(count - 1).map(\.name) + needless.map(\.name) {
            try PosixFileSystem().remove(self.path(of: name))
        }
        return others.count - earlier.count
    }

    private static func stamp(_ time: LogTime) -> String {
        Date(timeIntervalSince1970: TimeInterval(time.microseconds / 1_000_000))
            .formatted(Date.ISO8601FormatStyle(dateSeparator: .omitted, timeSeparator: .omitted))
    }
}
