import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct SettingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Show or set the time zone and the currency of the whole chain.",
        subcommands: [SettingsGet.self, SettingsSet.self]
    )
}

struct SettingsGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show the ledger's settings.",
        discussion: "Example: estoque settings get"
    )

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.settings(consistency)
        } report: { settings in
            let table = Table(
                of: [settings],
                .left("TIME ZONE") { Table.Cell($0.timeZone.isEmpty ? "-" : $0.timeZone) },
                .left("CURRENCY") { Table.Cell($0.currency.isEmpty ? "-" : $0.currency) }
            )
            let json: JSONValue = [
                "timeZone": .string(settings.timeZone), "currency": .string(settings.currency),
            ]
            return (["settings": json], [table])
        }
    }
}

struct SettingsSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Change the given settings, and keep the others.",
        discussion: """
            An empty value ('') removes a setting.

            Example: estoque settings set --time-zone America/Sao_Paulo --currency BRL
            """
    )

    @Option(
        help: ArgumentHelp(
            "The IANA time zone of new locations, and of those that have none.",
            valueName: "name"
        )
    )
    var timeZone: String?

    @Option(
        help: ArgumentHelp(
            "The currency of prices and costs that are imported or typed without one.",
            valueName: "code"
        )
    )
    var currency: String?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard timeZone != nil || currency != nil else {
            throw ValidationError("nothing to change: give --time-zone or --currency")
        }
    }

    func run() async throws {
        try await write.run(
            SetSettings(timeZone: timeZone, currency: currency?.uppercased()).command
        )
    }
}
