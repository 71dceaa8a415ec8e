import ArgumentParser

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Take backups of the whole ledger, and prove them.",
        discussion: """
            A backup is the ledger's database as of one position, packed by gzip: 'gunzip' makes a file of it that \
            SQLite's own tools read. 'estoque restore' makes a new cluster of it.
            """,
        subcommands: [BackupCreate.self, BackupVerify.self]
    )
}
