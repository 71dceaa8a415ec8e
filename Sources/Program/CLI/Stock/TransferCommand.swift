import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct TransferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "transfer",
        abstract: "Move goods from one location to another.",
        discussion: """
            A transfer is created, shipped and received. Shipping and receiving can each take several steps. Units in \
            transit count as incoming at the destination. Write a line as SKU=QUANTITY.
            """,
        subcommands: [
            TransferCreate.self, TransferGet.self, TransferList.self, TransferShip.self,
            TransferReceive.self, TransferCancel.self,
        ]
    )
}

/// The argument that names the transfer on which a command acts.
struct TransferTarget: ParsableArguments {
    @Argument(help: "The transfer's id.")
    var id: TransferID
}

struct TransferCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Plan a transfer. No stock moves yet.",
        discussion: """
            Example: estoque transfer create TEA-250=40 MUG-1=12 --from depot --to store-7
            """
    )

    @Argument(help: "SKU=QUANTITY.", transform: Arguments.itemLine)
    var lines: [TypedLine<ItemLine>]

    @Option(help: ArgumentHelp("The source location.", valueName: "location"))
    var from: LocationID

    @Option(help: ArgumentHelp("The destination location.", valueName: "location"))
    var to: LocationID

    @Option(help: "The transfer's id (default: the request id).")
    var id: TransferID?

    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, requestID in
            .createTransfer(
                CreateTransfer(
                    // Default to the request id, so that a retry of the request names the same transfer.
                    transfer: id ?? TransferID(unchecked: requestID.text),
                    from: from,
                    to: to,
                    lines: try lines.resolved(measures),
                    document: document.document
                )
            )
        }
    }
}

struct TransferGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a transfer with its lines.",
        discussion: "Example: estoque transfer get t-17"
    )

    @OptionGroup var target: TransferTarget
    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.transfer(target.id, consistency)
        } report: { transfer, measures in
            (["transfer": transfer.json(measures)], Table.details(transfer, measures))
        }
    }
}

struct TransferList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract:
            "List all transfers, page by page: first those in volumes, then the others by age.",
        discussion: "Example: estoque transfer list --page-size 50"
    )

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.transfers(request)
        } report: { transfers, measures in
            (["transfers": .array(transfers.map { $0.json(measures) })], [.transfers(transfers)])
        }
    }
}

struct TransferShip: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "ship",
        abstract: "Record that goods left the source: all planned units, or the given lines.",
        discussion: "Example: estoque transfer ship t-17 TEA-250=20"
    )

    @OptionGroup var target: TransferTarget

    @Argument(
        help: "SKU=QUANTITY (default: all units that have not been shipped).",
        transform: Arguments.itemLine
    )
    var lines: [TypedLine<ItemLine>] = []

    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            ShipTransfer(
                transfer: target.id,
                lines: try lines.resolved(measures),
                document: document.document
            ).command
        }
    }
}

struct TransferReceive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "receive",
        abstract: "Record that goods arrived: all units in transit, or the given lines.",
        discussion: """
            Write a line as SKU=OK:REJECTED:LOST, with the units that arrived in good condition, arrived damaged, and \
            were lost. You can leave out trailing zeros.

            Example: estoque transfer receive t-17 TEA-250=18:1:1 MUG-1=12
            """
    )

    @OptionGroup var target: TransferTarget

    @Argument(
        help: "SKU=OK:REJECTED:LOST (default: all units in transit arrived in good condition).",
        transform: Arguments.arrivalLine
    )
    var lines: [TypedLine<ArrivalLine>] = []

    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(naming: lines.skus) { measures, _ in
            ReceiveTransfer(
                transfer: target.id,
                lines: try lines.resolved(measures),
                document: document.document
            ).command
        }
    }
}

struct TransferCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel a transfer. Units in transit go back to the source.",
        discussion: "Example: estoque transfer cancel t-17 --reason truck-broke-down"
    )

    @OptionGroup var target: TransferTarget

    @Option(help: "A reason code, such as truck-broke-down.")
    var reason: Reference?

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(.cancelTransfer(CancelTransfer(transfer: target.id, reason: reason)))
    }
}
