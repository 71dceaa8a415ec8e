import ArgumentParser
import ImportExport

struct ImportSuppliers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "suppliers",
        abstract: "Create suppliers, or update the fields that the file has.",
        discussion: """
            Required column: supplier (its id). Optional columns: name and currency (required for new suppliers), \
            tax_id, contact, lead_days, tolerance.

            Example: estoque import suppliers suppliers.csv --currency EUR
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(SupplierRows.self, options) }
}

struct ImportSupplierItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "supplier-items",
        abstract: "Set the codes, packs and costs with which suppliers sell items.",
        discussion: """
            Required columns: supplier (its id, name or tax id), sku. Optional columns: code, pack_size, pack_unit, and \
            pack_cost or unit_cost. An item's first line prices new orders. Codes that the file doesn't have are kept.

            Example: estoque import supplier-items price-list.xlsx --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(SupplierItemRows.self, options) }
}

struct ImportMinMax: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "minmax",
        abstract: "Set the minimums and maximums of items at locations.",
        discussion: """
            Required columns: sku, location (or --at), minimum, maximum. Two zeros remove both values.

            Example: estoque import minmax minimums.csv --at store-7
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(MinimumRows.self, options) }
}

struct ImportPurchaseOrders: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "purchase-orders",
        abstract: "Create purchase orders, with a line of the file for each of their lines.",
        discussion: """
            Required columns: order (its number in the other system), supplier, location (or --at), sku, quantity. \
            Optional columns: cost (the line's total) or unit_cost, received or open, state (draft, placed, closed, \
            cancelled), expected, note. Only what is still to come is ordered. Each order gets a new number, and its \
            note begins with the old one, by which a later import recognizes it.

            Example: estoque import purchase-orders open-orders.csv --place
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(PurchaseOrderRows.self, options) }
}

struct ImportOpeningCosts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "opening-costs",
        abstract: "Give a cost to stock that has none.",
        discussion: """
            Required columns: sku, unit_cost. Optional columns: location (default: all locations), currency. Import the \
            stock first. Units that have a cost keep it.

            Example: estoque import opening-costs costs.csv --currency EUR
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(OpeningCostRows.self, options) }
}
