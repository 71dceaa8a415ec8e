import ArgumentParser
import CLIArguments
import Ledger
import LedgerClient

struct SearchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "search",
        abstract:
            "Find items by words in their title and options, by a barcode, or by the start of their SKU.",
        discussion: """
            Each word must be in the item's title, its product's title or its options. The last word may be \
            incomplete. Without any words, all items are listed, page by page. A barcode can be in any form that a \
            scanner sends, such as UPC-E, ISBN or GS1.

            Example: estoque search green te --page-size 20
            """
    )

    @Argument(help: "The words to look for in titles and options.")
    var words: [String] = []

    @Option(
        help: ArgumentHelp("Find only items whose SKU starts with this text.", valueName: "text")
    )
    var skuPrefix: String?

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            "Also recognize the labels of this store's scales.",
            valueName: "location"
        )
    )
    var location: LocationID?

    @OptionGroup var selection: ItemSelection

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            var scaleLabels = ""
            if let location { scaleLabels = try await client.location(location).value.scaleLabels }
            return try await client.searchItems(
                words.isEmpty ? nil : words.joined(separator: " "),
                skuPrefix: skuPrefix,
                includeArchived: selection.archived,
                product: selection.product,
                groupsProducts: selection.group,
                scaleLabels: scaleLabels,
                page: request
            )
        } report: { items in
            selection.report(items)
        }
    }
}
