import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ItemEdit: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "edit",
        abstract: "Change what is named of an item, and leave the rest.",
        discussion: """
            Properties are replaced together. --archive ends its sale, once no stock is left \
            (STOCK_REMAINS).

            Example: estoque item edit TEA-250 --price 2.40 --currency GBP --expected-version 3
            """
    )

    @Argument(help: "The stock-keeping unit.")
    var sku: SKU

    @Option(help: "What people call it.")
    var title: String?

    @Option(help: "A decimal number, such as 2.50; needs --currency.")
    var price: String?

    @Option(help: "ISO 4217, such as GBP.")
    var currency: String?

    @OptionGroup var details: ItemDetails

    @Flag(help: "No longer sold.")
    var archive = false

    @Flag(help: "Sold again.")
    var restore = false

    @Option(help: "Refuse unless this is its version.")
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
        guard (price == nil) == (currency == nil) else {
            throw ValidationError("--price and --currency come together")
        }
        guard !(archive && restore) else {
            throw ValidationError("--archive or --restore, not both")
        }
        guard !fields.isEmpty else { throw ValidationError("nothing to change is named") }
    }

    func run() async throws {
        let money = try Money(price: price, currency: currency)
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
        abstract: "Change what is named of a location, and leave the rest.",
        discussion: "Example: estoque location edit store-7 --state draining"
    )

    @Argument(help: "Its identity.")
    var id: LocationID

    @Option(help: "What people call it.")
    var name: String?

    @Option(help: "store or warehouse.")
    var kind: LocationWords.Kind?

    @Option(help: "Lower is tried first.")
    var priority: Int32?

    @Flag(
        inversion: .prefixedNo,
        help: "Whether the digital channel may sell its stock."
    )
    var online: Bool?

    @Option(help: "active, draining or closed.")
    var state: LocationWords.State?

    @Option(help: "A line that changes stock by more needs --really; 0: no bound.")
    var quantityBound: Int32?

    @Option(help: "Refuse unless this is its version.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    private var fields: UpsertLocation.Fields {
        var fields: UpsertLocation.Fields = []
        if name != nil { fields.insert(.name) }
        if kind != nil { fields.insert(.kind) }
        if priority != nil { fields.insert(.priority) }
        if online != nil { fields.insert(.sellsOnline) }
        if quantityBound != nil { fields.insert(.quantityBound) }
        if state != nil { fields.insert(.state) }
        return fields
    }

    func validate() throws {
        guard !fields.isEmpty else { throw ValidationError("nothing to change is named") }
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
        try await write.run(edit.command)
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
