import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct LocationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "location",
        abstract: "Manage locations: the stores and warehouses that hold stock.",
        subcommands: [
            LocationUpsert.self, LocationEdit.self, LocationGet.self, LocationList.self,
        ]
    )
}

struct LocationUpsert: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upsert",
        abstract: "Create a location, or replace all of its fields.",
        discussion: """
            Example: estoque location upsert store-7 --name 'Porto, Rua de Santa Catarina'
            """
    )

    @Argument(help: "The location's id, which never changes.")
    var id: LocationID

    @Option(help: "The location's display name.")
    var name: String

    @Option(help: "The kind of location.")
    var kind: LocationWords.Kind = .store

    @Option(help: "Orders take stock from locations with a lower number first.")
    var priority: Int32 = 100

    @Flag(
        name: .customLong("no-online"),
        help: "Don't let the digital channel sell this location's stock."
    )
    var isOffline = false

    @Option(help: "The location's state. A draining location takes no new stock or holds.")
    var state: LocationWords.State = .active

    @OptionGroup var details: LocationDetails

    @Option(
        help:
            "Refuse the edit unless the location has this version; 0 means that it must not exist yet."
    )
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let payload = UpsertLocation(
            id: id,
            name: name,
            kind: kind.value,
            priority: priority,
            sellsOnline: !isOffline,
            state: state.value,
            expectedVersion: expectedVersion
        )
        try await write.run(details.command(completing: payload))
    }
}

/// The values that the command line accepts for a location's kind and state.
enum LocationWords {
    enum Kind: String, CaseIterable, ExpressibleByArgument {
        case store
        case warehouse

        var value: Location.Kind {
            switch self {
            case .store: .store
            case .warehouse: .warehouse
            }
        }
    }

    enum State: String, CaseIterable, ExpressibleByArgument {
        case active
        case draining
        case closed

        var value: Location.State {
            switch self {
            case .active: .active
            case .draining: .draining
            case .closed: .closed
            }
        }
    }
}

struct LocationGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a location.",
        discussion: "Example: estoque location get store-7"
    )

    @Argument(help: "The location's id.")
    var id: LocationID

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.location(id, consistency)
        } report: { location in
            (["location": location.json], [.whole(location)])
        }
    }
}
