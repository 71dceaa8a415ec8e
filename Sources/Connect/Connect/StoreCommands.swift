import ArgumentParser
import Foundation
import Ledger
import ProcessSupport
import StoreSources

struct InitCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Look at a store's database, and print a draft of the settings.",
        discussion:
            "The command reads the names of tables and columns and some of their values, and changes nothing."
    )

    @Argument(help: "The store's location in the ledger.")
    var store: String

    @Option(
        help: "The ODBC connection string, such as 'DSN=till' or 'Driver=SQLite3;Database=FILE'."
    )
    var connection: String

    @Option(help: "The currency of the store's prices. (default: EUR)")
    var currency: String?

    func run() throws {
        guard let location = LocationID(store) else {
            throw ValidationError("the store's location \(LocationID.rule.words)")
        }
        let draft = try reportingFailure {
            try SettingsDraft(of: connection, for: location, currency: currency)
        }
        Terminal.out(draft.text)
        if currency == nil {
            Terminal.err(
                "The draft takes the prices to be in EUR. If they aren't, give --currency."
            )
        }
    }
}

struct DryRunCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dry-run",
        abstract: "Show what a first load of a store would book, and how its newest rows are read.",
        discussion: "The command writes nothing, and doesn't contact the cluster."
    )

    @OptionGroup var option: StoreArgument

    @Option(
        help: ArgumentHelp(
            "For a store that Debezium reads: a file with one event on each line.",
            valueName: "file"
        )
    )
    var events: String?

    func run() async throws {
        let store = try option.read()
        guard store.usesDebezium == (events != nil) else {
            throw ValidationError(
                "--events is needed for a store that Debezium reads, and only then"
            )
        }
        let dryRun = DryRun(store) { Terminal.out(Printable.text($0)) }
        do {
            if let events {
                try await dryRun.read(events: Data(contentsOf: URL(filePath: events)))
            } else {
                try await dryRun.readDatabase()
            }
        } catch {
            throw CommandFailure(Printable.text("\(error)"))
        }
    }
}

struct RecountCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recount",
        abstract: "Read a store anew, beginning with a count, as after a restore of its database.",
        discussion:
            "A running connector does this within its poll interval, and any other at its start."
    )

    @OptionGroup var option: StoreArgument

    func run() throws {
        let store = try option.read()
        try reportingFailure { try store.requestRecount() }
        Terminal.out("The connector will read \(store.location) anew.")
    }
}

/// The argument that names one of the settings' stores.
struct StoreArgument: ParsableArguments {
    @Argument(help: "The store's location, as in the settings.")
    var store: String

    @OptionGroup var file: SettingsOption

    func read() throws -> SourceSettings {
        let stores = try file.read().stores
        guard let found = stores.first(where: { $0.location.text == store }) else {
            let known = stores.map(\.location.text).joined(separator: ", ")
            throw InvalidSettings(
                description:
                    "\(file.config) has no store \(Printable.text(store)); its stores are [\(known)]"
            )
        }
        return found
    }
}

private func reportingFailure<Value>(_ body: () throws -> Value) throws -> Value {
    do {
        return try body()
    } catch {
        throw CommandFailure(Printable.text("\(error)"))
    }
}
