import CLIOutput
import Foundation
package import Ledger
package import Node
import Raft
import RaftLog

/// A backup directory, which holds a series of backups (generations) and the log entries archived since.
package struct BackupFolder {
    /// One backup in the directory, named like `20261125T180000Z-POSITION-CLUSTER.backup`.
    ///
    /// Files with other names are never deleted.
    package struct Generation {
        package let name: String
        package let position: UInt64
        package let origin: LogOrigin?

        /// Parses a backup's file name, or returns nil if the name has another form.
        ///
        /// It also reads the file's label to set the `origin` property, which is nil if the label can't be read.
        init?(name: String, in folder: BackupFolder) {
            guard let match = name.wholeMatch(of: #/\d{8}T\d{6}Z-(\d+)-[0-9a-f]{32}\.backup/#),
                let position = UInt64(match.1)
            else { return nil }
            self.name = name
            self.position = position
            origin = try? BackupFile(folder.path(of: name)).label.origin
        }

        /// Returns whether the backup was completed before `time`, judging by the timestamp in its name.
        package func isWhole(before time: LogTime) -> Bool { name < BackupFolder.stamp(time) }
    }

    package let path: String

    /// Returns nil unless `path` is an existing directory.
    package init?(_ path: String) {
        guard path != "-", !path.isEmpty, access(path + "/.", F_OK) == 0 else { return nil }
        self.path = path
    }

    package func path(of name: String) -> String { "\(path)/\(name)" }

    /// Lists the backups in the directory, oldest first.
    package func generations() throws -> [Generation] {
        try PosixFileSystem().list(path).compactMap { Generation(name: $0, in: self) }
    }

    /// Lists the archive files.
    ///
    /// Each cluster's files are sorted by their first entry.
    package func segments() throws -> [ArchiveSegment] {
        try PosixFileSystem().list(path).compactMap(ArchiveSegment.init(name:))
    }

    /// Renames a verified backup in this directory to be the newest generation, updates `backup.prom`, and returns the
    /// new path.
    package func adopt(_ draft: String, _ label: BackupLabel, volumesMissing: Int) throws -> String
    {
        let now = LogTime.now
        let file = path(of: "\(Self.stamp(now))-\(label.position)-\(label.cluster).backup")
        try PosixFileSystem().rename(draft, to: file)
        let metrics = """
            # HELP estoque_backup_timestamp_seconds When the last backup was verified, in seconds since 1970.
            # TYPE estoque_backup_timestamp_seconds gauge
            estoque_backup_timestamp_seconds \(now.microseconds / 1_000_000)
            # HELP estoque_backup_position The last position that the last backup contains.
            # TYPE estoque_backup_position gauge
            estoque_backup_position \(label.position)
            # HELP estoque_backup_volumes_missing Volumes that the last backup needs, and that no node could supply.
            # TYPE estoque_backup_volumes_missing gauge
            estoque_backup_volumes_missing \(volumesMissing)

            """
        try PosixFileSystem().replace(path(of: "backup.prom"), in: path, with: Array(metrics.utf8))
        return file
    }

    /// Deletes all but the newest `count` backups, and the archive files that every remaining backup already contains.
    ///
    /// Only earlier states of the same log are deleted. A backup with a higher position than the new one is kept: it
    /// comes from a node that had more entries, or from an earlier ledger without an id.
    ///
    /// Returns the number of backups that were kept because they are not earlier states of the same log.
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
