import ArgumentParser
import Foundation
import Ledger
import LedgerStore

/// Proves a backup without a cluster.
struct BackupVerify: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Prove that a backup is whole, and that its books are right.",
        discussion: """
            It is unpacked into the directory for temporary files ($TMPDIR, or /tmp), held against its checksums, \
            and looked through by SQLite; then every invariant of the ledger is checked, and its digest compared \
            with the one that the node had given.

            Example: estoque backup verify ledger.backup
            """
    )

    @Argument(help: "The file; - is standard input.", completion: .file())
    var file: String

    @Option(name: .long, help: "table for people, json for programs.")
    var output: OutputFormat = .table

    func run() async throws {
        let backup = try BackupFile(file)
        let report = try backup.check()
        let isSame = report.digest.description == backup.label.digest
        let isWell = isSame && report.violationCount == 0
        var notes = report.violations.map { "invariant \($0.invariant): \($0.detail)" }
        let found: JSONValue = [
            "items": .number(report.items),
            "levels": .number(report.levels),
            "reservations": .number(report.reservations),
            "journalRows": .number(report.journalRows),
            "violations": .array(notes.map { JSONValue.string($0) }),
            "isWell": .bool(isWell),
        ]
        if isWell {
            notes.append(
                "The backup is whole and its books are right, up to position \(report.position)."
            )
        }
        if backup.label.isUnconfirmed { notes.append(BackupLabel.unconfirmedNote) }
        Report(json: backup.label.json + found, tables: [], notes: notes).print(as: output)
        guard isSame else {
            throw CommandFailure("the backup's ledger is not the one that the node had")
        }
        guard isWell else { throw CommandFailure("the backup's books are wrong, as named above") }
    }
}

extension BackupFile {
    /// Unpacks it among the temporary files, and checks every invariant of its ledger.
    func check() throws -> VerifyReport {
        let directory = try WorkDirectory.forCopy()
        defer { directory.removeIfTemporary() }
        let file = StoreFile(path: "\(directory.path)/ledger.sqlite", cluster: label.cluster)
        try unpack(to: file.path)
        do throws(StoreError) {
            _ = try file.verifyImmutable()
            return try file.openWholeReader().verify()
        } catch {
            throw CommandFailure("\(error)")
        }
    }
}
