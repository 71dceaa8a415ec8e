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
        abstract: "Prove that a backup is whole, and that its books are right.",
        discussion: """
            It is unpacked into the directory for temporary files ($TMPDIR, or /tmp), held against its checksums, \
            and looked through by SQLite; then every invariant of the ledger is checked, and its digest compared \
            with the one that the node had given. The volumes in the folder 'volumes' beside the file are checked \
            too, and those that are missing or damaged are named.

            Example: estoque backup verify ledger.backup
            """
    )

    @Argument(help: "The file; - is standard input.", completion: .file())
    var file: String

    @Option(help: "table for people, json for programs.")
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
                "The backup is whole and its books are right, up to position \(report.position)."
            )
        }
        notes += inventory.notes(
            in: volumes.volumeArchive.directory,
            remedy: "A backup into a directory fetches them from the nodes."
        )
        if backup.label.isUnconfirmed { notes.append(BackupLabel.unconfirmedNote) }
        Report(json: backup.label.json + found + inventory.json, tables: [], notes: notes).print(
            as: output
        )
        guard isSame else {
            throw CommandFailure("the backup's ledger is not the one that the node had")
        }
        guard isSound else { throw CommandFailure("the backup's books are wrong, as named above") }
    }
}
