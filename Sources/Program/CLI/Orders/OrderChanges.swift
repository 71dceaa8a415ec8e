import ArgumentParser
import CLIArguments
import Ledger
import LedgerClient

struct OrderMove: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "move",
        abstract: "Move an order, or some of its units, to another location.",
        discussion: """
            The order keeps its number, prices and payment. A move from a store with an agent waits until that store \
            has given the order up. To take a waiting move back, move the order to where it is.

            Example: estoque order move W1042 --to store-9
            """
    )

    @OptionGroup var target: OrderTarget

    @Argument(
        help: "SKU@LOCATION=QUANTITY, at the present location (default: the whole order).",
        transform: Arguments.line
    )
    var lines: [TypedLine<StockLine>] = []

    @Option(help: ArgumentHelp("The order's new location.", valueName: "location"))
    var to: LocationID

    @Flag(help: "The goods themselves have arrived there, so their stock and value move too.")
    var withGoods = false

    @Flag(help: "Wait for no store. If a till hands the goods over all the same, a conflict opens.")
    var force = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(naming: lines.skus) { measures, _ in
            MoveOrder(
                reservation: id,
                destination: to,
                lines: try lines.resolved(measures),
                bringsGoods: withGoods,
                force: force
            ).command
        }
    }
}

struct OrderDecide: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "decide",
        abstract: "End an order's wait without the stores that have not answered.",
        discussion: """
            A request is served from its backing, or declined. A move or a cancellation takes effect, and a conflict \
            opens if a till hands the goods over all the same.

            Example: estoque order decide W1042
            """
    )

    @OptionGroup var target: OrderTarget
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(
            DecideOrder(reservation: await target.resolved(write.connection)).command
        )
    }
}

struct OrderNotFound: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "not-found",
        abstract: "Record that staff can't find goods of an order.",
        discussion: """
            These units, and all others of the item there that are promised to nobody, go off sale until they are \
            counted. A delivery moves to another location by itself. Any other order stays, at risk.

            Example: estoque order not-found W1042 TEA-250@store-7=1
            """
    )

    @OptionGroup var target: OrderTarget

    @Argument(help: "The missing units, as SKU@LOCATION=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>]

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(naming: lines.skus) { measures, _ in
            ReportMissing(reservation: id, lines: try lines.resolved(measures)).command
        }
    }
}
