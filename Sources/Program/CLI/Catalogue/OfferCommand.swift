import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct OfferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offer",
        abstract: "Manage offers: an item's price and properties at one location.",
        subcommands: [OfferSet.self, OfferGet.self, OfferList.self]
    )
}

struct OfferSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Set or clear an item's price or properties for one location.",
        discussion: """
            Only the given fields change. After you clear a field, the item's own value applies again.

            Example: estoque offer set TEA-250@store-7 --price 2.20 --currency GBP
            """
    )

    @OptionGroup var target: LevelTarget

    @Option(help: "The price as a decimal number, such as 2.50.")
    var price: String?

    @Option(
        help:
            "The ISO 4217 currency code, such as GBP. The default is that of the present price, or else the ledger's."
    )
    var currency: String?

    @Flag(help: "Clear this location's price, so that the item's own price applies.")
    var noPrice = false

    @Option(
        help: ArgumentHelp(
            "A property; repeat the option for several. Replaces all properties that were set for this location.",
            valueName: "name=value"
        ),
        transform: Arguments.attribute
    )
    var attribute: [Attribute] = []

    @Flag(help: "Clear this location's properties, so that the item's own properties apply.")
    var noAttributes = false

    @Option(
        help:
            "Refuse the edit unless the offer has this version; 0 means that it must not exist yet."
    )
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard price != nil || currency == nil else {
            throw ValidationError("--currency needs --price")
        }
        guard price == nil || !noPrice else {
            throw ValidationError("use either --price or --no-price, not both")
        }
        guard attribute.isEmpty || !noAttributes else {
            throw ValidationError("use either --attribute or --no-attributes, not both")
        }
        guard !fields.isEmpty else {
            throw ValidationError(
                "nothing to change: give --price, --no-price, --attribute or --no-attributes"
            )
        }
    }

    private var fields: SetOffer.Fields {
        var fields: SetOffer.Fields = []
        if price != nil || noPrice { fields.insert(.price) }
        if !attribute.isEmpty || noAttributes { fields.insert(.attributes) }
        return fields
    }

    func run() async throws {
        let (sku, location) = try target.level()
        let money = try await write.money(price: price, currency: currency) {
            try await $0.currency(of: sku, at: location)
        }
        let payload = SetOffer(
            sku: sku,
            location: location,
            price: money,
            attributes: attribute,
            fields: fields,
            expectedVersion: expectedVersion
        )
        try await write.run(payload.command)
    }
}

struct OfferGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show the price and properties that a location overrides for an item.",
        discussion: "Example: estoque offer get TEA-250@store-7"
    )

    @OptionGroup var target: LevelTarget
    @OptionGroup var read: ReadOptions

    func run() async throws {
        let (sku, location) = try target.level()
        try await read.run { client, consistency in
            try await client.offer(sku, at: location, consistency)
        } report: { offer in
            (["offer": offer.json], [.offers([offer])])
        }
    }
}

struct OfferList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List all offers, page by page.",
        discussion: "Example: estoque offer list --page-size 50"
    )

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.offers(request)
        } report: { offers in
            (["offers": .array(offers.map(\.json))], [.offers(offers)])
        }
    }
}
