import ArgumentParser
import Backup
import CLIArguments
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import LedgerDatabase
import LedgerVerify
import ProcessSupport
import SystemPackage

/// Fetches a backup from a running node, or reads it from a stopped node's data directory.
struct BackupCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Write a backup to a file, or add a new one to a backup directory.",
        discussion: """
            Any node can supply the backup, even a learner. The node keeps serving while it copies its database, and \
            needs free disk space for that copy. The backup contains every write that was acknowledged before it \
            began. The file appears, or replaces an old one, only when it is complete.

            In a directory, the backup is verified and then gets a unique name. Volumes (files of old journal rows) \
            that the directory lacks are copied into its folder 'volumes', and backup.prom reports the result to \
            Prometheus. A single file contains no volumes.

            Example: estoque backup create ledger.backup --node 10.0.0.2:7011
            """
    )

    @Argument(help: "The file or directory to write to; - is standard output.", completion: .file())
    var file: String

    @Option(
        help: ArgumentHelp(
            """
            The number of backups to keep in a directory. Older ones are deleted, with their archived entries \
            (default: keep all).
            """,
            valueName: "number"
        )
    )
    var keep: Int?

    @OptionGroup var source: QuorumBypassOptions
    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard let keep else { return }
        guard keep > 0 else { throw ValidationError("--keep must be at least 1") }
        guard BackupFolder(file) != nil else {
            throw ValidationError("--keep needs a backup directory, but \(file) is not a directory")
        }
    }

    /// A finished backup, with the details that the command prints about it.
    private struct Outcome {
        let path: String
        let label: BackupLabel
        let volumes: JSONValue
        let notes: [String]
    }

    func run() async throws {
        let outcome: Outcome
        do {
            if let folder = BackupFolder(file) {
                outcome = try await addGeneration(to: folder)
            } else {
                outcome = try await writeSingleFile()
            }
        } catch let error as FileError {
            throw CommandFailure("\(error)")
        }
        source.warn()
        let destination = outcome.path == file ? "the backup" : outcome.path
        let notes =
            ["Everything up to position \(outcome.label.position) is in \(destination)."]
            + outcome.notes
        guard file != "-" else { return Terminal.err(notes.joined(separator: "\n")) }
        let json = outcome.label.json + ["file": .string(outcome.path)] + outcome.volumes
        Report(json: json, tables: [], notes: notes).print(as: connection.output)
    }

    private func writeSingleFile() async throws -> Outcome {
        let (label, volumes) = try await write(to: file)
        let warning = """
            Warning: a single file contains no volumes, and this ledger has \(volumes), which hold its old history. \
            Back up into a directory to include them.
            """
        return Outcome(
            path: file,
            label: label,
            volumes: ["volumes": .number(0), "volumesMissing": .number(UInt64(volumes))],
            notes: volumes > 0 ? [warning] : []
        )
    }

    /// Adds a new backup to a backup directory.
    ///
    /// Old backups are deleted only after the new one has been verified.
    private func addGeneration(to folder: BackupFolder) async throws -> Outcome {
        let draft = folder.path(of: "unproven-\(UUID().uuidString).backup")
        let (label, _) = try await write(to: draft)
        let (report, sealed) = try BackupFile(draft).check()
        guard report.violationCount == 0, report.digest.description == label.digest else {
            throw CommandFailure(
                """
                the backup from \(label.node) failed verification. Use another node with --node, and for details run: \
                estoque backup verify \(draft)
                """
            )
        }
        var volumeArchive = VolumeArchive(beside: draft)
        volumeArchive.owner = "backup of \(label.node)"
        let volumes = BackupVolumes(sealed, of: label, on: volumeArchive)
        try await copyNewVolumes(volumes)
        let names = try volumeArchive.names()
        let inventory = volumes.inventory { names.contains($0.name) }
        let path = try folder.adopt(draft, label, volumesMissing: inventory.missing.count)
        var notes = inventory.notes(
            in: volumeArchive.directory,
            remedy: "Name every node with --node, or copy the files there."
        )
        if let keep, case let foreign = try folder.prune(after: label, at: path, keeping: keep),
            foreign > 0
        {
            notes.append(
                """
                Backups in \(file) that --keep did not delete, because they are not earlier states of this cluster's \
                ledger: \(foreign).
                """
            )
        }
        return Outcome(path: path, label: label, volumes: inventory.json, notes: notes)
    }

    /// Copies the volumes that the backup directory lacks, each from the first node that has it.
    private func copyNewVolumes(_ volumes: BackupVolumes) async throws {
        let names = try volumes.volumeArchive.names()
        let wanted = volumes.sealed.filter { !names.contains($0.name) && !volumes.wasDropped($0) }
        guard !wanted.isEmpty else { return }
        if let data = source.data {
            let volumeArchive = StoppedNode(data: data).volumeArchive
            for volume in wanted {
                _ = try await volumes.volumeArchive.copy(volume, from: volumeArchive)
            }
            return
        }
        try await connection.withClient { client in
            var lacking = wanted
            for node in try connection.nodes() {
                do {
                    for volume in lacking {
                        let isCopied = try await volumes.volumeArchive.add(volume) {
                            try await client.read(volume, at: $0, from: node)
                        }
                        if isCopied { lacking.removeAll { $0 == volume } }
                    }
                } catch let error as EstoqueError {
                    Terminal.err("could not fetch volumes from \(node): \(error)")
                }
            }
        }
    }

    /// Writes the backup's file, and returns its label and the number of volumes that belong to it.
    private func write(to path: String) async throws -> (BackupLabel, volumes: Int) {
        let output = try AtomicFile(path, isPrivate: true)
        let written =
            if let data = source.data {
                try StoppedNode(data: data).backUp(to: output.descriptor)
            } else {
                try await connection.withClient { try await fetch(from: $0, to: output) }
            }
        try output.finish()
        return written
    }

    /// Streams a backup from a node into `output`.
    ///
    /// If the stream breaks, the download restarts from the beginning at another node, because the database pages of
    /// two nodes differ.
    private func fetch(
        from client: EstoqueClient,
        to output: AtomicFile
    ) async throws -> (BackupLabel, volumes: Int) {
        var request = ProtoBackupRequest()
        request.withoutQuorum = source.withoutQuorum
        var others = try connection.nodes().count - 1
        while true {
            // The stream has no deadline, so this request is the one that enforces --timeout.
            _ = try await source.position(at: client)
            // Ignore errors, because a node that can't reach its volumes can still supply a backup.
            let retention = try? await client.ask(ProtoGetRetentionRequest())
            let receiver = BackupReceiver(
                output.descriptor,
                isUnconfirmed: source.withoutQuorum,
                droppedThrough: retention?.rowsDropped ?? 0
            )
            do {
                try await client.stream(request, isRepeatable: true, onMessage: receiver.take)
            } catch {
                guard error.code == .unavailable, others > 0, receiver.hasBegun, output.restart()
                else { throw error }
                others -= 1
                Terminal.err("The backup was interrupted. Restarting it from another node.")
                continue
            }
            let volumes = retention.map { Int($0.volumes) + Int($0.volumesMissing) } ?? 0
            return (try receiver.finish(), volumes)
        }
    }
}

extension EstoqueClient {
    /// Reads a chunk of a volume's file from one node, or returns nil if that node lacks the volume.
    fileprivate func read(
        _ volume: Volume,
        at offset: Int,
        from node: NodeAddress
    ) async throws(EstoqueError) -> [UInt8]? {
        var request = ProtoReadVolumeRequest()
        request.firstRow = volume.rows.lowerBound
        request.lastRow = volume.rows.upperBound
        request.checksum = volume.checksum
        request.offset = UInt64(offset)
        let response = try await ask(request, of: node)
        return response.hasChunk ? Array(response.chunk) : nil
    }
}
