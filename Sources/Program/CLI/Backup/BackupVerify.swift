import ArgumentParser
import Backup
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerDatabase
import LedgerVerify
import ProcessSupport

/// Verifies a backup file without contacting a cluster.
struct BackupVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Check that a backup is undamaged and that its ledger is consistent.",
        discussion: """
            The backup is unpacked into the directory for temporary files ($TMPDIR, or /tmp). The command verifies \
            its checksums, runs SQLite's integrity check, checks every invariant of the ledger, and compares the \
            ledger's digest with the one that the node reported. It also checks the volumes in the folder 'volumes' \
            beside the file, and lists those that are missing or damaged.

            Example: estoque backup verify ledger.backup
            """
    )

    @Argument(help: "The backup file; - is standard input.", completion: .file())
    var file: String

    @Option(help: "The output format: table for people, json for programs.")
    var output: OutputFormat = .table

    func run() async throws {
        let backup = try BackupFile(file)
        let (report, sealed) = try backup.check()
        let volumes = BackupVolumes(sealed, of: backup.label, on: VolumeArchive(beside: file))
        let inventory = volumes.inventory(volumes.volumeArchive.isSound)
        let isSame = report.digest.description == backup.label.digest
        let isSound = isSame && report.violationCount == 0
        var notes = report.violations.map { "invariant \($0.invariant): \($0.detail)" }
        let found: JSONValue = [
            "items": .number(report.items),
            "levels": .number(report.levels),
            "reservations": .number(report.reservations),
            "journalRows": .number(report.journalRows),
            "violations": .array(notes.map { JSONValue.string($0) }),
            "isWell": .bool(isSound),
        ]
        if isSound {
            notes.append(
                "The backup is undamaged and its ledger is consistent, up to position \(report.position)."
            )
        }
        notes += inventory.notes(
            in: volumes.volumeArchive.directory,
            remedy: "To fetch them from the nodes, back up into a directory."
        )
        if backup.label.isUnconfirmed { notes.append(BackupLabel.unconfirmedNote) }
        Report(json: backup.label.json + found + inventory.json, tables: [], notes: notes).print(
            as: output
        )
        guard isSame else {
            throw CommandFailure(
                "the backup's digest differs from the one that the node reported. Take a new backup"
            )
        }
        guard isSound else {
            throw CommandFailure("the backup's ledger violates the invariants listed above")
        }
    }
}
