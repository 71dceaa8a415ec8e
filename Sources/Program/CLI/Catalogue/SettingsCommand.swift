import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerClient

struct SettingsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "settings",
        abstract: "Show or set the whole chain's name, logo, time zone, currency and more.",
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
            let minutes =
                settings.requestMinutes > 0
                ? settings.requestMinutes : LedgerSettings.defaultRequestMinutes
            let days =
                settings.backingDays > 0 ? settings.backingDays : LedgerSettings.defaultBackingDays
            let table = Table(
                of: [settings],
                .left("TIME ZONE") { Table.Cell($0.timeZone.isEmpty ? "-" : $0.timeZone) },
                .left("CURRENCY") { Table.Cell($0.currency.isEmpty ? "-" : $0.currency) },
                .right("REQUEST MINUTES") { _ in "\(minutes)" },
                .right("BACKING DAYS") { _ in "\(days)" },
                .right("DAILY COUNTS") { "\($0.countListSize)" },
                .left("NAME") { Table.Cell($0.shopName.isEmpty ? "-" : $0.shopName) },
                .left("LOGO") { Table.Cell($0.logo.fileEnding ?? "-") },
                .left("IMAGE HOSTS") { Table.Cell($0.imageHosts.isEmpty ? "-" : $0.imageHosts) }
            )
            let json: JSONValue = [
                "timeZone": .string(settings.timeZone), "currency": .string(settings.currency),
                "requestMinutes": .integer(Int64(settings.requestMinutes)),
                "backingDays": .integer(Int64(settings.backingDays)),
                "dailyCounts": .integer(Int64(settings.dailyCounts)),
                "shopName": .string(settings.shopName), "imageHosts": .string(settings.imageHosts),
                "hasLogo": .bool(!settings.logo.bytes.isEmpty),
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
            An empty value ('') removes a setting, and 0 restores a number's default.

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

    @Option(
        help: ArgumentHelp(
            "How long a request waits for its offline store; at first \(LedgerSettings.defaultRequestMinutes).",
            valueName: "minutes"
        )
    )
    var requestMinutes: Int32?

    @Option(
        help: ArgumentHelp(
            "How long goods from a request's backing take to reach the customer; at first \(LedgerSettings.defaultBackingDays).",
            valueName: "days"
        )
    )
    var backingDays: Int32?

    @Option(
        help: ArgumentHelp(
            "How many items each location is asked to count a day; at first \(LedgerSettings.defaultDailyCounts).",
            valueName: "items"
        )
    )
    var dailyCounts: Int32?

    @Option(
        help: ArgumentHelp(
            "The name that the storefront and the back office show.",
            valueName: "name"
        )
    )
    var shopName: String?

    @Option(
        help: ArgumentHelp(
            "A PNG, JPEG or WebP picture of at most \(Logo.bytesMax / 1_024) KiB.",
            valueName: "file"
        ),
        transform: Self.readLogo
    )
    var logo: Logo?

    @Option(
        help: ArgumentHelp(
            "The origins from which the pages may load items' pictures, separated by spaces.",
            valueName: "origins"
        )
    )
    var imageHosts: String?

    @OptionGroup var write: WriteOptions

    private var change: SetSettings {
        SetSettings(
            timeZone: timeZone,
            currency: currency?.uppercased(),
            requestMinutes: requestMinutes,
            backingDays: backingDays,
            shopName: shopName,
            logo: logo,
            imageHosts: imageHosts,
            dailyCounts: dailyCounts
        )
    }

    private static func readLogo(_ path: String) throws -> Logo {
        guard !path.isEmpty else { return Logo() }
        // One byte too many is enough for the command's validation to refuse a large file.
        guard
            let data = try? FileHandle(forReadingAtPath: path)?.read(upToCount: Logo.bytesMax + 1),
            !data.isEmpty
        else { throw ValidationError("the file doesn't exist, can't be read or is empty") }
        return Logo(bytes: Array(data))
    }

    func validate() throws {
        guard change != SetSettings() else {
            throw ValidationError("nothing to change: give a setting, such as --currency")
        }
    }

    func run() async throws { try await write.run(change.command) }
}
