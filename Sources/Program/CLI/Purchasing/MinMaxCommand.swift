import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import Shapes

struct MinMaxCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "minmax",
        abstract: "Keep the minimum and the maximum of each item at each location.",
        subcommands: [MinMaxSet.self, MinMaxListing.self]
    )
}

struct MinMaxSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Set minimums and maximums at a location. SKU=0 removes both.",
        discussion: "Example: estoque minmax set TEA-250=12:60 --at store-7"
    )

    @Argument(
        help: "SKU=MINIMUM:MAXIMUM.",
        transform: { try PairArgument($0, form: "SKU=MINIMUM:MAXIMUM") }
    )
    var lines: [PairArgument]

    @Option(help: ArgumentHelp("The location.", valueName: "location"))
    var at: LocationID

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            let points = try lines.map { line in
                let (minimum, maximum) = try line.quantities(measures)
                return ReorderPoint(sku: line.sku, location: at, minimum: minimum, maximum: maximum)
            }
            return SetReorderPoints(points: points).command
        }
    }
}

struct MinMaxListing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the minimums and maximums.",
        discussion: "Example: estoque minmax list --at store-7"
    )

    @Argument(help: "Only this item (default: all items).")
    var sku: SKU?

    @Option(help: ArgumentHelp("Only this location.", valueName: "location"))
    var at: LocationID?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let rows = try await connection.withClient { try await $0.reorderPoints(at: at, sku: sku) }
        Report(json: ["reorderPoints": .array(rows.map(\.json))], tables: [.reorderPoints(rows)])
            .print(as: connection.output)
    }
}
