import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

struct StockCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Show stock levels, and receive, sell, adjust or count stock.",
        discussion: """
            Write a line of stock as SKU@LOCATION=QUANTITY, such as TEA-250@store-7=3. A measured item's quantity is \
            in its unit, such as CHEESE@store-7=1.250. The lines of one command are applied together or not at all.
            """,
        subcommands: [
            StockGet.self, StockList.self, StockAvailability.self, StockReceive.self,
            StockReverse.self, StockReturnToSupplier.self, StockAdjust.self,
            StockSell.self, StockCount.self, StockMark.self, StockWriteOff.self, StockPolicy.self,
            StockAsOf.self,
        ]
    )
}

struct StockGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show the exact stock of an item at a location.",
        discussion: "Example: estoque stock get TEA-250@store-7 --consistency linearizable"
    )

    @OptionGroup var target: LevelTarget
    @OptionGroup var read: ReadOptions

    func run() async throws {
        let (sku, location) = try target.level()
        try await read.run { client, consistency in
            try await client.stockLevel(sku, at: location, consistency)
        } report: { view, measures in
            (["level": view.json(measures)], [.levels([view], measures)])
        }
    }
}

struct StockList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the exact stock levels at all locations or at one, page by page.",
        discussion: "Example: estoque stock list --at store-7"
    )

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp("List only this location.", valueName: "location")
    )
    var location: LocationID?

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            guard let location else { return try await client.levels(request) }
            // Look up the location first, so that an unknown one gives an error instead of an empty list.
            _ = try await client.location(location)
            return try await client.levels(at: location, request)
        } report: { levels, measures in
            (["levels": levels.json(measures)], [.levels(levels, measures)])
        }
    }
}

struct StockAvailability: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "availability",
        abstract: "Show how many units the digital channel may sell, for up to 100 items.",
        discussion: "Example: estoque stock availability TEA-250 MUG-1 --at store-7"
    )

    @Argument(help: "The items' SKUs.")
    var skus: [SKU]

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            "Count only this location (default: all locations that sell online).",
            valueName: "location"
        )
    )
    var location: LocationID?

    @OptionGroup var read: ReadOptions

    func validate() throws {
        guard skus.count <= 100 else { throw ValidationError("give at most 100 items at a time") }
    }

    func run() async throws {
        try await read.run { client, consistency in
            try await client.availability(skus, at: location, consistency)
        } report: { entries, measures in
            (
                ["items": .array(entries.map { $0.json(measures) })],
                [.availabilities(entries, measures)]
            )
        }
    }
}

struct StockReceive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "receive",
        abstract: "Record that goods arrived, and add them to the stock on hand.",
        discussion: """
            A line without a --cost takes the item's last known cost.

            Example: estoque stock receive TEA-250@store-7=40 MUG-1@store-7=12 --document DN-1007
            """
    )

    @Argument(help: "SKU@LOCATION=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>]

    @OptionGroup var cost: DeliveryCostOptions
    @OptionGroup var document: DocumentOption
    @OptionGroup var confirmation: ReallyOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let costs = try await cost.costs(of: lines.skus, write)
        try await write.run(naming: lines.skus) { measures, _ in
            Receive(
                lines: try lines.resolved(measures),
                document: document.document,
                really: confirmation.really,
                costs: costs
            ).command
        } check: { request, measures, _ in
            try confirmation.confirm(request.command, measures)
        }
    }
}

struct StockAdjust: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "adjust",
        abstract: "Correct stock by a difference, with a reason.",
        discussion: """
            Quantities are differences and may be negative. Removed units count as shrinkage, so undo a wrong delivery with \
            'estoque stock reverse'.

            Example: estoque stock adjust TEA-250@store-7=-2 --reason damaged
            """
    )

    @Argument(help: "SKU@LOCATION=DIFFERENCE.", transform: Arguments.signedLine)
    var lines: [TypedLine<StockLine>]

    @Option(help: "A reason code, such as damaged, found or stolen.")
    var reason: Reference

    @OptionGroup var document: DocumentOption
    @OptionGroup var confirmation: ReallyOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            Adjust(
                lines: try lines.resolved(measures),
                reason: reason,
                document: document.document,
                really: confirmation.really
            ).command
        } check: { request, measures, client in
            if case .adjust(let adjust) = request.command {
                try await adjust.checkIsNoReversal(client)
            }
            try confirmation.confirm(request.command, measures)
        }
    }
}

struct StockSell: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sell",
        abstract:
            "Record a sale of all of the lines, or of none if stock is short (INSUFFICIENT_STOCK).",
        discussion: "Example: estoque stock sell TEA-250@store-7=1 --document receipt-881"
    )

    @Argument(help: "SKU@LOCATION=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>]

    @Option(help: "The sale's id, which a later return refers to (default: the request id).")
    var sale: SaleID?

    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            Sell(lines: try lines.resolved(measures), document: document.document, sale: sale)
                .command
        }
    }
}

/// The `--document` option, which links a stock movement to a document such as a delivery note.
struct DocumentOption: ParsableArguments {
    @Option(
        help: "The document that this change belongs to, such as a delivery note or receipt.",
        transform: Self.parsed
    )
    var document: Reference?

    @Sendable static func parsed(_ text: String) throws -> Reference {
        try Arguments.identifier(Reference.documentText(text))
    }
}
