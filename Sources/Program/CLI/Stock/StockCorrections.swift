import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import JSON
import Ledger
import LedgerClient
import ProcessSupport

struct StockCount: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "count",
        abstract:
            "Record a stock count, and correct the stock by the counted minus the expected quantity.",
        discussion: """
            BOOK is the stock on hand that the ledger showed when counting began. Stock changes by COUNTED minus \
            BOOK, so sales made during the count are preserved. If you also give the level's VERSION from that time, \
            a level that has changed since is left unchanged and reported.

            Example: estoque stock count TEA-250@store-7=12:14 MUG-1@store-7=3:3:8
            """
    )

    @Argument(help: "SKU@LOCATION=COUNTED:BOOK[:VERSION].", transform: Arguments.countLine)
    var lines: [TypedLine<CountLine>]

    @Flag(help: "Apply the count even if it makes the stock on hand negative.")
    var belowZero = false

    @OptionGroup var document: DocumentOption
    @OptionGroup var confirmation: ReallyOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            Count(
                lines: try lines.resolved(measures),
                document: document.document,
                really: confirmation.really
            ).command
        } check: { request, measures, client in
            if !belowZero, try lines.resolved(measures).contains(where: { $0.counted < $0.book }) {
                try await check(request.command, measures, client)
            }
            try confirmation.confirm(request.command, measures)
        }
    }

    /// Throws if the count would make the stock on hand negative, which suggests that a `BOOK` value is wrong.
    private func check(_ count: Command, _ measures: Measures, _ client: EstoqueClient) async throws
    {
        let present = try await CurrentState(
            of: [count],
            client,
            from: try await client.position(),
            exactly: false,
            measures: measures
        )
        do throws(Rejection) {
            _ = try present.remaining(of: count)
        } catch {
            throw CommandFailure("\(error.message); use --below-zero to apply the count anyway")
        }
    }
}

/// The `--reason` option, which records why stock changed.
struct ReasonOption: ParsableArguments {
    @Option(help: "A reason code, such as damaged, on-hold or expired.")
    var reason: Reference
}

struct StockMark: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mark-unavailable",
        abstract:
            "Mark units as unavailable, such as damaged ones. A negative quantity makes them available again.",
        discussion: """
            Example: estoque stock mark-unavailable TEA-250@store-7=2 --reason damaged
            """
    )

    @Argument(help: "SKU@LOCATION=DIFFERENCE.", transform: Arguments.signedLine)
    var lines: [TypedLine<StockLine>]

    @OptionGroup var reason: ReasonOption
    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            MarkUnavailable(
                lines: try lines.resolved(measures),
                reason: reason.reason,
                document: document.document
            ).command
        }
    }
}

struct StockWriteOff: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "write-off",
        abstract:
            "Remove unavailable units from stock, up to the quantity marked (EXCEEDS_UNAVAILABLE).",
        discussion: "Example: estoque stock write-off TEA-250@store-7=2 --reason scrapped"
    )

    @Argument(help: "SKU@LOCATION=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>]

    @OptionGroup var reason: ReasonOption
    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            WriteOff(
                lines: try lines.resolved(measures),
                reason: reason.reason,
                document: document.document
            ).command
        }
    }
}

struct StockPolicy: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract:
            "Set the safety stock and the backorder limit of an item at a location.",
        discussion: """
            Example: estoque stock policy TEA-250@store-7 --safety-stock 2 --backorder-limit 10
            """
    )

    @OptionGroup var target: LevelTarget

    @Option(help: "The number of units that the digital channel may not sell.")
    var safetyStock: TypedQuantity?

    @Option(help: "The number of units by which reservations may exceed the available stock.")
    var backorderLimit: TypedQuantity?

    @Option(help: "Refuse the change unless the level has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard safetyStock != nil || backorderLimit != nil else {
            throw ValidationError("give --safety-stock or --backorder-limit")
        }
        _ = try policy()
    }

    private func policy() throws -> TypedLine<SetStockPolicy> {
        let (sku, location) = try target.level()
        return try TypedLine(sku) { [safetyStock, backorderLimit, expectedVersion] measures in
            func steps(_ typed: TypedQuantity?, _ option: String) throws -> Quantity? {
                try typed?.steps(of: sku, measures, in: 0...LedgerLimits.quantityMax, named: option)
            }
            return SetStockPolicy(
                sku: sku,
                location: location,
                safetyStock: try steps(safetyStock, "--safety-stock"),
                backorderLimit: try steps(backorderLimit, "--backorder-limit"),
                expectedVersion: expectedVersion
            )
        }
    }

    func run() async throws {
        let policy = try policy()
        try await write.run(naming: [policy.sku]) { measures, _ in
            try policy.resolved(measures).command
        }
    }
}

struct StockAsOf: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "as-of",
        abstract: "Show an item's stock at an earlier time or position.",
        discussion: """
            Example: estoque stock as-of TEA-250 --time 2026-11-24T18:00:00Z --at store-7
            """
    )

    @Argument(help: "The item's SKU.")
    var sku: SKU

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp("Show only this location.", valueName: "location")
    )
    var location: LocationID?

    @Option(
        help: "Show the stock after the last change at or before this time.",
        transform: TimeArgument.parsed
    )
    var time: TimeArgument?

    @Option(
        help: "Show the stock after the change at this position.",
        transform: Arguments.position
    )
    var position: Position?

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        guard (time == nil) != (position == nil) else {
            throw ValidationError("give either --time or --position")
        }
    }

    func run() async throws {
        let time = try await connection.localTime(time, at: location)
        let moment: PastMoment =
            position.map(PastMoment.position) ?? .time(time?.time ?? LogTime(microseconds: 0))
        let result = try await connection.withClient { client in
            try await client.stock(of: sku, at: location, asOf: moment)
        }
        let past = result.value
        let notes = [time?.note].compactMap(\.self)
        Report(
            json: [
                "levels": past.levels.json(result.measures),
                "asOfPosition": .number(past.position.rawValue),
            ] + result.stampJSON + .notes(notes),
            tables: [.levels(past.levels, result.measures)],
            notes: notes + [
                "As of position \(past.position.rawValue); the node was at \(result.stampText)."
            ]
        ).print(as: connection.output)
    }
}
