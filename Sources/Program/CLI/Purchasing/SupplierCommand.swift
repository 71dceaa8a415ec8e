import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport
import Shapes

struct SupplierCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "supplier",
        abstract: "Keep the suppliers, and the codes, packs and costs of their items.",
        subcommands: [
            SupplierSet.self, SupplierListing.self, SupplierItemSet.self, SupplierItemListing.self,
        ]
    )
}

struct SupplierSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Create a supplier, or change the given fields.",
        discussion:
            "Example: estoque supplier set leaf --name 'Leaf & Co' --currency EUR --lead-days 5"
    )

    @Argument(help: "The supplier's id.")
    var id: SupplierID

    @Option(help: "The supplier's name. A new supplier needs one.")
    var name: String?

    @Option(
        help:
            "The currency of the supplier's costs, such as BRL. A new supplier's default is the ledger's."
    )
    var currency: String?

    @Option(
        name: .customLong("tax-id"),
        help: "The tax number, such as a CNPJ, by which invoices find the supplier."
    )
    var taxID: String?

    @Option(help: "Where orders are sent, as free text.")
    var contact: String?

    @Option(help: ArgumentHelp("The usual time from an order to its delivery.", valueName: "days"))
    var leadDays: UInt32?

    @Option(
        help: ArgumentHelp("By how much a delivery may exceed the order.", valueName: "percent")
    )
    var tolerance: UInt32?

    @OptionGroup var version: SupplierVersionOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let payload = SetSupplier(
            supplier: id,
            name: name,
            taxID: taxID?.asTaxID,
            contact: contact,
            currency: currency,
            leadDays: leadDays,
            tolerance: tolerance,
            expectedVersion: version.expectedVersion
        )
        try await write.run(payload.command)
    }
}

struct SupplierListing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the suppliers.",
        discussion: "Example: estoque supplier list"
    )

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let rows = try await connection.withClient { try await $0.suppliers() }
        Report(json: ["suppliers": .array(rows.map(\.json))], tables: [.suppliers(rows)]).print(
            as: connection.output
        )
    }
}

struct SupplierItemSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "item",
        abstract: "Set how a supplier sells an item, or remove the item.",
        discussion: """
            The given fields change the item's first code, which prices new orders.

            Example: estoque supplier item leaf TEA-250 --code T-25 --pack 12 --cost 30.00
            """
    )

    @Argument(help: "The supplier's id.")
    var supplier: SupplierID

    @Argument(help: "The item's SKU.")
    var sku: SKU

    @Option(help: "The supplier's own code for the item.")
    var code: String?

    @Option(help: ArgumentHelp("The quantity in one pack (default: 1).", valueName: "quantity"))
    var pack: TypedQuantity?

    @Option(
        help: ArgumentHelp(
            "The cost of one pack in the supplier's currency, such as 30.00 or 0.0149; 0 is unknown.",
            valueName: "amount"
        )
    )
    var cost: String?

    @Flag(help: "Remove the item, with all of its codes.")
    var remove = false

    @OptionGroup var version: SupplierVersionOption
    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard remove, code != nil || pack != nil || cost != nil else { return }
        throw ValidationError("--remove can't be combined with --code, --pack or --cost")
    }

    func run() async throws {
        if remove {
            return try await write.run(
                .setSupplier(
                    SetSupplier(
                        supplier: supplier,
                        removing: [sku],
                        expectedVersion: version.expectedVersion
                    )
                )
            )
        }
        try await write.run(reading: { client in
            let found = try await client.knownSupplier(supplier)
            let measures = try await client.measures(of: [sku])
            var edit = SupplierItemEdit(
                sku: sku,
                code: code,
                packSize: try pack?.steps(of: sku, measures, named: "--pack")
            )
            if let cost {
                let name = "the cost '\(Printable.text(cost))'"
                let exact = try TypedCost(cost, in: found.currency, named: name).exact
                let (rounded, fraction) = SupplierItem.split(exactCost: exact)
                edit.clearsCost = exact == 0
                if exact > 0 { (edit.packCost, edit.packCostFraction) = (rounded, fraction) }
            }
            return SetSupplier(
                supplier: supplier,
                edits: [edit],
                expectedVersion: version.expectedVersion
            ).command
        })
    }
}

/// The `--expected-version` option of the edits of a supplier and of its items.
struct SupplierVersionOption: ParsableArguments {
    @Option(
        help:
            "Refuse the edit unless the supplier has this version, which every change of its items raises too."
    )
    var expectedVersion: UInt64?
}

struct SupplierItemListing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "items",
        abstract: "List the items of one supplier or all.",
        discussion: "Example: estoque supplier items leaf"
    )

    @Argument(help: "The supplier's id (default: all suppliers).")
    var supplier: SupplierID?

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let rows = try await connection.withClient { client in
            if let supplier { _ = try await client.knownSupplier(supplier) }
            return try await client.supplierItems(of: supplier)
        }
        Report(json: ["items": .array(rows.map(\.json))], tables: [.supplierItems(rows)]).print(
            as: connection.output
        )
    }
}
