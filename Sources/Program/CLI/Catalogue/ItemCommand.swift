import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ItemCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "item",
        abstract: "Manage the catalogue of items.",
        subcommands: [
            ItemUpsert.self, ItemEdit.self, ItemRename.self, ItemChangeUnit.self, ItemGet.self,
            ItemList.self,
        ]
    )
}

struct ItemUpsert: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upsert",
        abstract: "Create an item, or replace all of its fields.",
        discussion: """
            Fields that you don't give are cleared, except codes, the image, and the settings of measures and \
            variants, which 'estoque item edit' can remove. With --expected-version, the edit is refused \
            (VERSION_MISMATCH) if somebody else has changed the item in the meantime. Version 0 means that the item must \
            not exist yet.

            Example: estoque item upsert TEA-250 --title 'Green tea' --price 2.50 --currency GBP --attribute \
            weight=250g
            """
    )

    @Argument(
        help: "The item's SKU (stock-keeping unit), which only 'estoque item rename' changes."
    )
    var sku: SKU

    @Option(help: "The item's display name.")
    var title: String

    @Option(help: "The price as a decimal number, such as 2.50.")
    var price: String?

    @Option(help: "The ISO 4217 currency code, such as GBP. The default is the ledger's.")
    var currency: String?

    @OptionGroup var details: ItemDetails

    @Option(
        help:
            "Refuse the edit unless the item has this version; 0 means that it must not exist yet."
    )
    var expectedVersion: UInt64?

    @Flag(help: "Mark the item as archived, which takes it off sale.")
    var archived = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        guard price != nil || currency == nil else {
            throw ValidationError("--currency needs --price")
        }
        let money = try await write.money(price: price, currency: currency)
        let item = UpsertItem(
            sku: sku,
            title: title,
            price: money?.amount ?? 0,
            currency: money?.currency ?? "",
            state: archived ? .archived : .active,
            expectedVersion: expectedVersion
        )
        try await write.run(details.command(completing: item))
    }
}

struct ItemGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show an item with its stock at every location.",
        discussion: "Example: estoque item get TEA-250 --output json"
    )

    @Argument(help: "The item's SKU (stock-keeping unit).")
    var sku: SKU

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.item(sku, consistency)
        } report: { stocked, measures in
            (
                ["item": stocked.item.json, "levels": stocked.levels.json(measures)],
                [.whole(stocked.item)]
                    + (stocked.levels.isEmpty ? [] : [.levels(stocked.levels, measures)])
            )
        }
    }
}

struct ItemList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List all items, page by page. To find particular items, use 'estoque search'.",
        discussion: "Example: estoque item list --page-size 50"
    )

    @OptionGroup var selection: ItemSelection

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.searchItems(
                includeArchived: selection.archived,
                product: selection.product,
                groupsProducts: selection.group,
                page: request
            )
        } report: { items in
            selection.report(items)
        }
    }
}
