import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct SaleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sale",
        abstract: "Show sales, and record returns.",
        discussion:
            "'estoque stock sell' records a sale. The sale's id is the value of --sale, or else the request id.",
        subcommands: [SaleGet.self, SaleReturn.self]
    )
}

/// The argument that names the sale on which a command acts.
struct SaleTarget: ParsableArguments {
    @Argument(help: "The sale's id.")
    var id: SaleID
}

struct SaleGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a sale and its returns.",
        discussion: "Example: estoque sale get receipt-881"
    )

    @OptionGroup var target: SaleTarget
    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.sale(target.id, consistency)
        } report: { sale in
            (["sale": sale.json], [.sale(sale)])
        }
    }
}

struct SaleReturn: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return",
        abstract: "Record a return of sold units, up to the quantity sold (EXCEEDS_SOLD_QUANTITY).",
        discussion: """
            Each line names the location where the units were sold. Use --to if they were returned to another \
            location.

            Example: estoque sale return receipt-881 TEA-250@store-7=1 --damaged --reason torn
            """
    )

    @OptionGroup var target: SaleTarget
    @OptionGroup var goods: ReturnOptions
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(.returnGoods(goods.command(of: .sale(target.id))))
    }
}

/// The options that describe returned goods, shared by `sale return` and `reservation return`.
struct ReturnOptions: ParsableArguments {
    @Argument(help: "SKU@SOLD-AT=QUANTITY.", transform: Arguments.returnLine)
    var lines: [ReturnLine]

    @Option(
        help: ArgumentHelp(
            "The location to which the goods were returned (default: where they were sold).",
            valueName: "location"
        )
    )
    var to: LocationID?

    @Flag(help: "The goods can't be sold again, so add them to unavailable stock.")
    var damaged = false

    @Option(help: "A reason code, such as changed-mind.")
    var reason: Reference?

    @OptionGroup var document: DocumentOption

    func command(of origin: ReturnGoods.Origin) -> ReturnGoods {
        ReturnGoods(
            origin: origin,
            lines: lines.map { line in
                var line = line
                line.location = to
                return line
            },
            disposition: damaged ? .damaged : .restock,
            reason: reason,
            document: document.document
        )
    }
}

struct ReservationReturn: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return",
        abstract:
            "Record a return of fulfilled units, up to the quantity handed over (EXCEEDS_SOLD_QUANTITY).",
        discussion:
            "Example: estoque reservation return cart-17 TEA-250@store-7=1 --reason changed-mind"
    )

    @OptionGroup var target: ReservationTarget
    @OptionGroup var goods: ReturnOptions
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(.returnGoods(goods.command(of: .reservation(target.id))))
    }
}
