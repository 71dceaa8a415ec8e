import ArgumentParser
import CLIArguments
import Foundation
import ImportExport
import Ledger
import LedgerClient

struct ExportStock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract:
            "Export all stock levels as a count sheet: fill in the column 'counted' and import it.",
        discussion: """
            With --at, the sheet covers one location, includes titles, and is sorted by shelf. An item's shelf is the \
            property 'shelf' of its offer at that location, or else of the item itself.

            Example: estoque export stock count-2026-11.csv --at store-7
            """
    )

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp("Export only this location, sorted by shelf.", valueName: "location")
    )
    var location: LocationID?

    @Option(
        help: ArgumentHelp(
            "The name of the property that holds an item's shelf.",
            valueName: "name"
        )
    )
    var shelf = "shelf"

    @OptionGroup var options: ExportOptions

    func run() async throws {
        guard let location else {
            return try await options.run(ExportRows.stock, hasQuantities: true) { client, page in
                try await client.levels(page)
            } records: {
                [ExportRows.fields($0, $1[$0.sku])]
            }
        }
        try await options.write(ExportRows.shelves, hasQuantities: true) { client, write in
            for entry in try await shelves(of: location, at: client) {
                try write([ExportRows.fields(entry)])
            }
        }
    }

    /// Returns the stock at a location, sorted by shelf and then by title.
    private func shelves(
        of location: LocationID,
        at client: EstoqueClient
    ) async throws -> [ShelfEntry] {
        // Look up the location first, so that an unknown one gives an error instead of an empty list.
        _ = try await client.location(location)
        var entries: [SKU: ShelfEntry] = [:]
        try await options.read(client) {
            try await $0.levels(at: location, $1)
        } onPage: { page, measures in
            for view in page { entries[view.sku] = ShelfEntry(view, measures[view.sku]) }
        }
        try await options.read(client, ExportItems.page) { page, _ in
            for item in page where entries[item.sku] != nil {
                entries[item.sku]?.title = item.displayName
                entries[item.sku]?.shelf = item.attributes.value(of: shelf)
            }
        }
        try await options.read(client) {
            try await $0.offers(at: location, $1)
        } onPage: { page, _ in
            for offer in page {
                let named = offer.attributes.value(of: shelf)
                if !named.isEmpty { entries[offer.sku]?.shelf = named }
            }
        }
        return entries.values.sorted()
    }
}
