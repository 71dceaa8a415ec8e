import Foundation
import Ledger
import LedgerAPI
package import LedgerDatabase
package import Logging
package import Node
import ProcessSupport
import Raft
package import SystemPackage

/// Reads the ledger from a stopped node's data directory, including the end of its log.
///
/// It works on a copy.
package struct StoppedNode {
    package let data: String

    package init(data: String) {
        self.data = data
    }

    package static let logger = Logger(label: "estoque") { _ in LineLogHandler(level: .error) }

    /// The directory that `--volumes` last named, or else the one in the data directory.
    package var volumeArchive: VolumeArchive {
        let directory = DataDirectory(path: data)
        guard let named = try? String(contentsOfFile: directory.shelf, encoding: .utf8) else {
            return VolumeArchive(beside: directory.database)
        }
        return VolumeArchive(directory: named)
    }

    /// Writes a backup, and returns its label and the number of volumes that belong to it.
    package func backUp(
        to output: SystemPackage.FileDescriptor
    ) throws -> (BackupLabel, volumes: Int) {
        let work = try WorkDirectory.selfDeleting()
        defer { work.removeIfTemporary() }
        let path = DataDirectory(path: work.path).database
        var label = try withFiles { BackupLabel(try $0.backUp(to: path), of: $0) }
        let reader = try DatabaseFile(path: path, cluster: label.cluster).openSnapshotReader()
        label.ledger = LedgerID(of: try reader.header()) ?? .legacy
        let volumeArchive = volumeArchive
        volumeArchive.assign(to: label.ledger)
        label.droppedThrough = (try? volumeArchive.dropped()) ?? 0
        let volumes = try reader.sealedVolumes().count { $0.rows.upperBound > label.droppedThrough }
        let writer = try BackupWriter(label, to: output)
        let copy = try FileHandle(forReadingFrom: URL(filePath: path))
        while let chunk = try copy.read(upToCount: 1 << 20), !chunk.isEmpty {
            try writer.add(Array(chunk))
        }
        try writer.finish()
        return (label, volumes)
    }

    package func withFiles<Value>(_ body: (SurvivingNode) throws -> Value) throws -> Value {
        do {
            let survivor = try SurvivingNode(in: DataDirectory(path: data), logger: Self.logger)
            defer { try? survivor.close() }
            return try body(survivor)
        } catch {
            throw CommandFailure("\(data) can't be read: \(error)")
        }
    }
}
