import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport

struct RetentionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retention",
        abstract:
            "Set or show how long old history stays in the database before it moves into volumes.",
        discussion: """
            Old journal rows, with their sales, closed reservations and closed transfers, move into sealed files \
            called volumes. History, exports and returns can still read them. Each node decides where its volumes are \
            and how long it keeps them: see --volumes and --volumes-days of 'estoque node start'.
            """,
        subcommands: [RetentionKeep.self, RetentionShow.self]
    )
}

struct RetentionKeep: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keep",
        abstract:
            "Keep this many days of history in every node's database, starting at the next midnight (UTC).",
        discussion: """
            Raising the number of days does not move rows back from volumes.

            Example: estoque retention keep 90
            """
    )

    @Argument(
        help:
            "The number of days, \(Retention.days.lowerBound) to \(Retention.days.upperBound), or 'all'.",
        transform: { text in
            if text == "all" { return 0 }
            guard let days = UInt32(text), Retention.days.contains(days) else {
                throw ValidationError(
                    "must be \(Retention.days.lowerBound) to \(Retention.days.upperBound) days, or 'all'"
                )
            }
            return days
        }
    )
    var days: UInt32

    @OptionGroup var write: WriteOptions

    func run() async throws { try await write.run(.setRetention(SetRetention(days: days))) }
}

struct RetentionShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract:
            "Show the retention period, and how many journal rows one node has in its database and in volumes.",
        discussion: "Example: estoque retention show --node 10.0.0.2:7011"
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let read = try await connection.withClient { try await $0.retention() }
        let (status, retention) = (read.value, read.value.retention)
        let horizon = retention.horizon.microseconds == 0 ? nil : retention.horizon.text
        let figures: [(head: String, key: String, number: UInt64)] = [
            ("ROWS IN DATABASE", "rowsInDatabase", status.rowsInDatabase),
            ("IN VOLUMES", "rowsInVolumes", status.rowsInVolumes),
            ("DROPPED", "rowsDropped", status.rowsDropped),
            ("VOLUMES", "volumes", UInt64(status.volumes)),
            ("MISSING", "volumesMissing", UInt64(status.volumesMissing)),
        ]
        var table = Table(
            columns: [("NODE", .left), ("DAYS", .right), ("RETIRED BEFORE", .left)]
                + figures.map { ($0.head, .right) }
        )
        let days = retention.days == 0 ? "all" : "\(retention.days)"
        table.add(
            row: ([read.node, days, horizon ?? "-"] + figures.map { "\($0.number)" }).map {
                Table.Cell($0)
            }
        )
        let json: JSONValue = [
            "node": .string(read.node),
            "days": retention.days == 0 ? .null : .number(UInt64(retention.days)),
            "horizon": .text(horizon),
            "directory": .string(status.directory),
        ]
        Report(
            json: json + .object(figures.map { .init(name: $0.key, value: .number($0.number)) }),
            tables: [table],
            notes: ["Volumes are in \(Printable.text(status.directory))."]
        ).print(as: connection.output)
    }
}
