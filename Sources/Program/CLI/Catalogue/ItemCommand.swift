import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ItemCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "item",
        abstract: "The catalogue: what can be sold.",
        subcommands: [ItemUpsert.self, ItemEdit.self, ItemGet.self, ItemList.self]
    )
}

struct ItemUpsert: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "upsert",
        abstract: "Create an item, or replace what is in it.",
        discussion: """
            Everything that isn't given is emptied, but for barcodes and image, which `item edit` takes away. \
            With --expected-version an item that somebody \
            else has changed meanwhile is left alone and the edit refused (VERSION_MISMATCH); 0 \
            means that there must be none yet.

            Example: estoque item upsert TEA-250 --title 'Green tea' --price 2.50 --currency GBP \
            --attribute weight=250g
            """
    )

    @Argument(help: "The stock-keeping unit; never changes.")
    var sku: SKU

    @Option(help: "What people call it.")
    var title: String

    @Option(help: "A decimal number, such as 2.50; needs --currency.")
    var price: String?

    @Option(help: "ISO 4217, such as GBP.")
    var currency: String?

    @OptionGroup var details: ItemDetails

    @Option(help: "Refuse unless this is its version; 0: must not exist.")
    var expectedVersion: UInt64?

    @Flag(help: "No longer sold.")
    var archived = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        guard (price == nil) == (currency == nil) else {
            throw ValidationError("--price and --currency come together")
        }
        let money = try Money(price: price, currency: currency)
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
        abstract: "Show an item with its stock everywhere.",
        discussion: "Example: estoque item get TEA-250 --output json"
    )

    @Argument(help: "The stock-keeping unit.")
    var sku: SKU

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.item(sku, consistency)
        } report: { stocked in
            (
                ["item": stocked.item.json, "levels": .array(stocked.levels.map(\.json))],
                [.whole(stocked.item)] + (stocked.levels.isEmpty ? [] : [.levels(stocked.levels)])
            )
        }
    }
}

struct ItemList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List all items, page by page; 'estoque search' finds some of them.",
        discussion: "Example: estoque item list --page-size 50"
    )

    @Flag(help: "Also items that are no longer sold.")
    var archived = false

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.searchItems(includeArchived: archived, page: request)
        } report: { items in
            (["items": .array(items.map(\.json))], [.list(items)])
        }
    }
}
