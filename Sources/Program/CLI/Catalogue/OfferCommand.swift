import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport

struct OfferCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offer",
        abstract: "What an item costs, and how it is described, at one location.",
        subcommands: [OfferSet.self, OfferGet.self, OfferList.self]
    )
}

struct OfferSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Set a price or properties for one location, or take them back.",
        discussion: """
            Only what is named changes. What is taken back is the item's own again.

            Example: estoque offer set TEA-250@store-7 --price 2.20 --currency GBP
            """
    )

    @OptionGroup var target: LevelTarget

    @Option(help: "A decimal number, such as 2.50; needs --currency.")
    var price: String?

    @Option(help: "ISO 4217, such as GBP.")
    var currency: String?

    @Flag(help: "The item's own price holds here again.")
    var noPrice = false

    @Option(
        help: ArgumentHelp(
            "A property; may come several times, and replaces all that were set here.",
            valueName: "name=value"
        ),
        transform: Arguments.attribute
    )
    var attribute: [Attribute] = []

    @Flag(help: "The item's own properties hold here again.")
    var noAttributes = false

    @Option(help: "Refuse unless this is its version; 0: must not exist.")
    var expectedVersion: UInt64?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard (price == nil) == (currency == nil) else {
            throw ValidationError("--price and --currency come together")
        }
        guard price == nil || !noPrice else {
            throw ValidationError("either --price or --no-price")
        }
        guard attribute.isEmpty || !noAttributes else {
            throw ValidationError("either --attribute or --no-attributes")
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
        let money = try Money(price: price, currency: currency)
        let (sku, location) = try target.level()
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
        abstract: "Show what is different about an item at a location.",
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

extension Money {
    /// Parses the values of `--price` and `--currency`.
    ///
    /// Returns nil unless both are given.
    init?(price: String?, currency: String?) throws {
        guard let price, let currency else { return nil }
        do throws(Price.ParseError) {
            self.init(amount: try Price(price, currency: currency).amount, currency: currency)
        } catch {
            throw ValidationError(
                error == .notACurrency
                    ? "--currency '\(Printable.text(currency))' \(error)"
                    : "--price '\(Printable.text(price))' \(error)"
            )
        }
    }
}
