import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ItemEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Change the given fields of an item, and keep the others.",
        discussion: """
            --attribute replaces all of the item's properties. --archive takes the item off sale, and is refused \
            while stock is left (STOCK_REMAINS).

            Example: estoque item edit TEA-250 --price 2.40 --currency GBP --expected-version 3
            """
    )

    @Argument(help: "The item's SKU (stock-keeping unit).")
    var sku: SKU

    @Option(help: "The item's display name.")
    var title: String?

    @Option(help: "The price as a decimal number, such as 2.50.")
    var price: String?

    @Option(
        help:
            "The ISO 4217 currency code, such as GBP. The default is that of the present price, or else the ledger's."
    )
    var currency: String?

    @OptionGroup var details: ItemDetails

    @Flag(help: "Take the item off sale.")
    var archive = false

    @Flag(help: "Put an archived item back on sale.")
    var restore = false

    @Option(help: "Refuse the edit unless the item has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    private var fields: UpsertItem.Fields {
        var fields = details.fields
        if title != nil { fields.insert(.title) }
        if price != nil { fields.insert(.price) }
        if archive || restore { fields.insert(.state) }
        return fields
    }

    func validate() throws {
        guard price != nil || currency == nil else {
            throw ValidationError("--currency needs --price")
        }
        guard !(archive && restore) else {
            throw ValidationError("use either --archive or --restore, not both")
        }
        guard !fields.isEmpty else {
            throw ValidationError("nothing to change: give at least one field, such as --title")
        }
    }

    func run() async throws {
        let money = try await write.money(price: price, currency: currency) {
            try await $0.item(sku, .linearizable).value.item.currency
        }
        let edit = UpsertItem(
            sku: sku,
            title: title ?? "",
            price: money?.amount ?? 0,
            currency: money?.currency ?? "",
            state: archive ? .archived : .active,
            expectedVersion: expectedVersion,
            fields: fields
        )
        try await write.run(details.command(completing: edit))
    }
}

struct LocationEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Change the given fields of a location, and keep the others.",
        discussion: "Example: estoque location edit store-7 --state draining"
    )

    @Argument(help: "The location's id.")
    var id: LocationID

    @Option(help: "The location's display name.")
    var name: String?

    @Option(help: "The kind of location.")
    var kind: LocationWords.Kind?

    @Option(help: "Orders take stock from locations with a lower number first.")
    var priority: Int32?

    @Flag(
        inversion: .prefixedNo,
        help: "Whether the digital channel may sell this location's stock."
    )
    var online: Bool?

    @Option(help: "The location's state. A draining location takes no new stock or holds.")
    var state: LocationWords.State?

    @Option(
        help: "A line that changes stock by more units than this needs --really; 0 means no limit."
    )
    var quantityBound: Int32?

    @OptionGroup var details: LocationDetails

    @Option(help: "Refuse the edit unless the location has this version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    private var fields: UpsertLocation.Fields {
        var fields = details.fields
        if name != nil { fields.insert(.name) }
        if kind != nil { fields.insert(.kind) }
        if priority != nil { fields.insert(.priority) }
        if online != nil { fields.insert(.sellsOnline) }
        if quantityBound != nil { fields.insert(.quantityBound) }
        if state != nil { fields.insert(.state) }
        return fields
    }

    func validate() throws {
        guard !fields.isEmpty else {
            throw ValidationError("nothing to change: give at least one field, such as --name")
        }
    }

    func run() async throws {
        var edit = UpsertLocation(
            id: id,
            name: name ?? "",
            kind: kind?.value ?? .store,
            priority: priority ?? 0,
            sellsOnline: online ?? false,
            state: state?.value ?? .active,
            expectedVersion: expectedVersion,
            fields: fields
        )
        edit.quantityBound = quantityBound ?? 0
        try await write.run(details.command(completing: edit))
    }
}

struct LocationList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List all locations, page by page.",
        discussion: "Example: estoque location list"
    )

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.locations(request)
        } report: { locations in
            (["locations": .array(locations.map(\.json))], [.list(locations)])
        }
    }
}
