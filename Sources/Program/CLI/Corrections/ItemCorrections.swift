import ArgumentParser
import CLIArguments
import Ledger

struct ItemRename: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rename",
        abstract: "Give an item another SKU. The old one stays as an alias for good.",
        discussion: """
            The item keeps its stock, costs, documents and history.

            Example: estoque item rename TEA-25O TEA-250
            """
    )

    @Argument(help: "The item's SKU.")
    var sku: SKU

    @Argument(help: ArgumentHelp("The new SKU.", valueName: "new-sku"))
    var newSKU: SKU

    @Option(help: "Refuse the change unless the item has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(
            RenameItem(sku: sku, newSKU: newSKU, expectedVersion: expectedVersion).command
        )
    }
}

struct ItemChangeUnit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "change-unit",
        abstract: "Change the unit of an item that has only opening stock (UNIT_FIXED).",
        discussion: """
            Quantities keep their number of whole units, so 12 pieces become 12 kg. Prices and costs stay those of one unit.

            Example: estoque item change-unit OLIVES --unit kg
            """
    )

    @Argument(help: "The item's SKU.")
    var sku: SKU

    @Option(
        help: "The new unit: piece, or one of \(Measure.units.joined(separator: ", ")).",
        transform: ItemDetails.parsedUnit
    )
    var unit: String

    @Option(
        help:
            "The decimal places of quantities, 0 to 4 (default: what suits --unit, such as 3 for kg)."
    )
    var decimals: Int?

    @Option(help: "Refuse the change unless the item has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard (0...Measure.decimalsMax).contains(decimals ?? 0) else {
            throw ValidationError("--decimals must be 0 to \(Measure.decimalsMax)")
        }
    }

    func run() async throws {
        let measure = Measure(unit: unit, decimals: decimals ?? Measure.defaultDecimals(for: unit))
        try await write.run(
            ChangeUnit(sku: sku, measure: measure, expectedVersion: expectedVersion).command
        )
    }
}
