import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import Shapes

struct PurchaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "purchase",
        abstract: "Order goods from suppliers, receive them, and undo mistakes.",
        discussion: """
            An order starts as a draft. Once it is placed, its open units count as incoming at its location. It closes \
            when everything has arrived, or when you close it.
            """,
        subcommands: [
            PurchaseCreate.self, PurchaseEdit.self, PurchasePlace.self, PurchaseReceive.self,
            PurchaseClose.self,
            PurchaseCancel.self, PurchaseGet.self, PurchaseListing.self, PurchaseInvoices.self,
            PurchaseReopen.self, PurchaseReverse.self, PurchaseReturn.self, PurchaseTakeBack.self,
        ]
    )
}

struct PurchaseCreate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create",
        abstract: "Create a purchase order, as a draft unless --place is given.",
        discussion: """
            A line without a cost takes the supplier's. Costs are in the supplier's currency.

            Example: estoque purchase create TEA-250=48 MUG-1=12:54.00 BOLT=5000@0.0149 --from leaf --to store-7
            """
    )

    @Argument(
        help: "\(PairArgument.purchaseForm).",
        transform: PairArgument.purchase
    )
    var lines: [PairArgument]

    @Option(help: ArgumentHelp("The supplier.", valueName: "supplier"))
    var from: SupplierID

    @Option(
        help: ArgumentHelp("The location to which the goods are delivered.", valueName: "location")
    )
    var to: LocationID

    @Flag(help: "Place the order at once.")
    var place = false

    @OptionGroup var details: PurchaseDetails
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(reading: { client in
            let currency = try await client.knownSupplier(from).currency
            return CreatePurchaseOrder(
                supplier: from,
                location: to,
                lines: try await client.purchaseLines(lines, currency: currency),
                expected: details.expected,
                note: details.note ?? "",
                isPlaced: place
            ).command
        })
    }
}

struct PurchaseEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Change an open order's date or note, or replace all of its lines.",
        discussion: """
            A placed order's line keeps its unit cost unless you give another, and can't be less than what has arrived.

            Example: estoque purchase edit PO12 TEA-250=60 MUG-1=12@4.40 --expected 2027-02-03
            """
    )

    @OptionGroup var target: PurchaseTarget

    @Argument(
        help: "\(PairArgument.purchaseForm) (default: the lines stay).",
        transform: PairArgument.purchase
    )
    var lines: [PairArgument] = []

    @OptionGroup var details: PurchaseDetails

    @Option(help: "Refuse the edit unless the order has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard lines.isEmpty, details.expected == nil, details.note == nil else { return }
        throw ValidationError("give lines, --expected or --note")
    }

    func run() async throws {
        try await write.run(reading: { client in
            let currency = try await client.knownPurchaseOrder(target.order).currency
            return UpdatePurchaseOrder(
                order: target.order,
                lines: lines.isEmpty
                    ? nil : try await client.purchaseLines(lines, currency: currency),
                expected: details.expected,
                note: details.note,
                expectedVersion: expectedVersion
            ).command
        })
    }
}

struct PurchasePlace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "place",
        abstract: "Place a draft. Without a date, the supplier's lead time decides.",
        discussion: "Example: estoque purchase place PO12"
    )

    @OptionGroup var target: PurchaseTarget
    @OptionGroup var details: PurchaseDetails
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let payload = UpdatePurchaseOrder(
            order: target.order,
            expected: details.expected,
            note: details.note,
            action: .place
        )
        try await write.run(payload.command)
    }
}

struct PurchaseReceive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "receive",
        abstract: "Record a delivery: all open units, or the given lines.",
        discussion: """
            Write a line as SKU=OK:REJECTED, with the units that arrived in good condition and those that arrived \
            damaged.

            Example: estoque purchase receive PO12 TEA-250=44:2 MUG-1=12 --close
            """
    )

    @OptionGroup var target: PurchaseTarget

    @Argument(
        help: "\(PairArgument.deliveryForm) (default: all open units arrived in good condition).",
        transform: PairArgument.delivery
    )
    var lines: [PairArgument] = []

    @Flag(help: "This is the last delivery: cancel the units that are still missing.")
    var close = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(reading: { client in
            let location = try await client.knownPurchaseOrder(target.order).location
            return ReceivePurchase(
                order: target.order,
                location: location,
                lines: try await client.deliveryLines(lines),
                closes: close
            ).command
        })
    }
}

struct PurchaseClose: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "close",
        abstract: "End a placed order, and cancel the units that have not arrived.",
        discussion: "Example: estoque purchase close PO12"
    )

    @OptionGroup var target: PurchaseTarget
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(UpdatePurchaseOrder(order: target.order, action: .close).command)
    }
}

struct PurchaseCancel: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel an order of which nothing has arrived.",
        discussion: "Example: estoque purchase cancel PO12"
    )

    @OptionGroup var target: PurchaseTarget
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(UpdatePurchaseOrder(order: target.order, action: .cancel).command)
    }
}

struct PurchaseGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a purchase order with its lines.",
        discussion: "Example: estoque purchase get PO12"
    )

    @OptionGroup var target: PurchaseTarget
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let order = try await connection.withClient {
            try await $0.knownPurchaseOrder(target.order)
        }
        Report(
            json: ["purchaseOrder": order.json],
            tables: Table.details(order),
            notes: order.note.isEmpty ? [] : [order.note]
        )
        .print(as: connection.output)
    }
}

struct PurchaseListing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List purchase orders, newest first.",
        discussion: "Example: estoque purchase list --state expected --to store-7"
    )

    @Option(
        help: "Which orders to list: open (the default), draft, expected, closed or all.",
        transform: { text -> PurchaseOrderFilter in
            guard let state = PurchaseOrderFilter(rawValue: text) else {
                throw ValidationError("it must be open, draft, expected, closed or all")
            }
            return state
        }
    )
    var state: PurchaseOrderFilter?

    @Option(help: ArgumentHelp("Only the orders with this supplier.", valueName: "supplier"))
    var from: SupplierID?

    @Option(help: ArgumentHelp("Only the orders for this location.", valueName: "location"))
    var to: LocationID?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let rows = try await connection.withClient {
            try await $0.purchaseOrders(state ?? .open, at: to, from: from)
        }
        Report(json: ["purchaseOrders": .array(rows.map(\.json))], tables: [.purchaseOrders(rows)])
            .print(as: connection.output)
    }
}

struct PurchaseInvoices: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invoices",
        abstract: "List the invoices that were booked, newest first.",
        discussion: "Example: estoque purchase invoices --order PO12"
    )

    @Option(help: "Only the invoices of this order.", transform: PurchaseTarget.number)
    var order: PurchaseOrderID?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let rows = try await connection.withClient { try await $0.invoices(order: order) }
        Report(json: ["invoices": .array(rows.map(\.json))], tables: [.invoices(rows)]).print(
            as: connection.output
        )
    }
}
