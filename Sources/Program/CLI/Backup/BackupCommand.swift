import ArgumentParser

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Create and verify backups of the whole ledger.",
        discussion: """
            A backup is the ledger's database at one position, compressed with gzip. After 'gunzip', SQLite's own \
            tools can read it. 'estoque restore' creates a new cluster from a backup.
            """,
        subcommands: [BackupCreate.self, BackupVerify.self]
    )
}
