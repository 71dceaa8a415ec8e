import ArgumentParser
import CLIArguments
import ImportExport
import Ledger
import LedgerClient

struct ExportSuppliers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "suppliers",
        abstract: "Export all suppliers.",
        discussion: "Example: estoque export suppliers suppliers.csv"
    )

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.write(PurchasingExport.suppliers) { client, write in
            for row in try await client.suppliers() { try write([PurchasingExport.fields(row)]) }
        }
    }
}

struct ExportSupplierItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "supplier-items",
        abstract: "Export the codes, packs and costs of all suppliers' items.",
        discussion: "Example: estoque export supplier-items price-list.xlsx"
    )

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.write(PurchasingExport.supplierItems) { client, write in
            for row in try await client.supplierItems() {
                try write([PurchasingExport.fields(row)])
            }
        }
    }
}

struct ExportMinMax: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "minmax",
        abstract: "Export the stored minimums and maximums.",
        discussion: "Example: estoque export minmax minimums.csv --at store-7"
    )

    @Option(help: ArgumentHelp("Export only this location.", valueName: "location"))
    var at: LocationID?

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.write(PurchasingExport.minimums) { client, write in
            for row in try await client.reorderPoints(at: at) {
                try write([PurchasingExport.fields(row)])
            }
        }
    }
}

struct ExportPurchaseOrders: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "purchase-orders",
        abstract: "Export all purchase orders, oldest first, with one row for each of their lines.",
        discussion: "Example: estoque export purchase-orders orders.csv"
    )

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.write(PurchasingExport.orders) { client, write in
            for order in try await client.purchaseOrders(.all).reversed() {
                try write(PurchasingExport.fields(order))
            }
        }
    }
}

struct ExportOpeningCosts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "opening-costs",
        abstract: "Export the average cost of all stock: fill in the empty costs and import it.",
        discussion: """
            For the stock's value, use 'estoque cost value --csv'.

            Example: estoque export opening-costs costs.xlsx --at store-7
            """
    )

    @Option(help: ArgumentHelp("Export only this location.", valueName: "location"))
    var at: LocationID?

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.write(PurchasingExport.openingCosts) { client, write in
            let position = try await options.source.position(at: client)
            let report = try await client.stockValue(
                CostSelection(by: .level, at: at),
                .session(minPosition: position)
            )
            for row in report.rows where row.figures.onHand != 0 {
                try write([PurchasingExport.fields(row, currency: report.currency ?? "")])
            }
        }
    }
}
