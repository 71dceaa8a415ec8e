import ArgumentParser
import CLIArguments
import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

struct StockReverse: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reverse",
        abstract: "Undo 'stock receive' for units that never came.",
        discussion: """
            The units leave at the cost with which they came, which is no shrinkage. For the goods of a purchase order, \
            use 'estoque purchase reverse'.

            Example: estoque stock reverse DN-1007 TEA-250=90
            """
    )

    @Argument(help: ArgumentHelp(DeliveryArgument.help), transform: DeliveryArgument.parsed)
    var delivery: DeliveryArgument

    @Argument(
        help:
            "\(PairArgument.deliveryForm), where rejected units are unavailable (default: the whole delivery).",
        transform: PairArgument.delivery
    )
    var lines: [PairArgument] = []

    @OptionGroup var place: DeliveryPlace
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(reading: { client in
            let found = try await delivery.find(
                [.receive],
                at: place.location,
                of: lines.skus,
                client
            )
            return ReverseDelivery(
                entry: found.entry,
                location: found.location,
                lines: try await client.deliveryLines(lines)
            ).command
        })
    }
}

struct StockReturnToSupplier: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return-to-supplier",
        abstract: "Record that goods went back to their supplier.",
        discussion: """
            The units leave at the cost of --delivery, or else at the average cost. That is no shrinkage. For the goods of \
            a purchase order, use 'estoque purchase return'.

            Example: estoque stock return-to-supplier TEA-250=3:2 --at store-7 --document RMA-17
            """
    )

    @Argument(
        help: "\(PairArgument.deliveryForm), where rejected units are unavailable.",
        transform: PairArgument.delivery
    )
    var lines: [PairArgument]

    @Option(help: ArgumentHelp(DeliveryArgument.help), transform: DeliveryArgument.parsed)
    var delivery: DeliveryArgument?

    @OptionGroup var place: DeliveryPlace
    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(reading: { client in
            let found = try await delivery?.find(
                [.receive],
                at: place.location,
                of: lines.skus,
                client
            )
            guard let location = found?.location ?? place.location else {
                throw ValidationError("give --at or --delivery")
            }
            return ReverseDelivery(
                entry: found?.entry ?? 0,
                location: location,
                lines: try await client.deliveryLines(lines),
                isReturn: true,
                document: document.document
            ).command
        })
    }
}

struct CostCorrect: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "correct",
        abstract: "Correct the cost of a purchase order's goods, a delivery or an opening cost.",
        discussion: """
            The cost applies to all units of the item that came. The difference goes to the value of those in stock, and \
            to the cost of those that were sold or lost. Name an opening cost like a delivery.

            Example: estoque cost correct TEA-250=39.00 --per 12 --order PO12
            """
    )

    @Argument(help: "SKU=COST, with the cost of one piece, kilogram or other whole unit.")
    var lines: [String]

    @Option(help: "The purchase order's number, such as PO12.", transform: PurchaseTarget.number)
    var order: PurchaseOrderID?

    @Option(help: ArgumentHelp(DeliveryArgument.help), transform: DeliveryArgument.parsed)
    var delivery: DeliveryArgument?

    @OptionGroup var place: DeliveryPlace

    @Option(
        help:
            "The currency of the costs, such as EUR. The default is the order's, or else the ledger's.",
        transform: Arguments.currency
    )
    var currency: String?

    @OptionGroup var pack: CostPackOption
    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard (order == nil) != (delivery == nil) else {
            throw ValidationError("give either --order or --delivery")
        }
    }

    func run() async throws {
        let currency = try await write.currency(currency) { client in
            guard let order else { return await client.costCurrency() }
            return try await client.knownPurchaseOrder(order).currency
        }
        let costs = try lines.map { text -> (sku: SKU, cost: TypedCost) in
            let (name, cost) = try pack.cost(
                text,
                in: currency,
                form: "SKU=COST, such as TEA-250=2.10"
            )
            return (try Arguments.identifier(String(name)), cost)
        }
        try await write.run(reading: { client in
            let skus = costs.map(\.sku)
            let measures = try await client.measures(of: skus)
            let source = try await source(of: skus, client)
            return CorrectCost(
                order: order,
                entry: source.entry,
                location: source.location,
                lines: costs.map { sku, cost in
                    let quantity = measures[sku].steps(wholeUnits: pack.per * cost.per)
                    return PurchaseLine(sku: sku, quantity: quantity, cost: cost.amount)
                },
                currency: currency
            ).command
        })
    }

    private func source(
        of skus: [SKU],
        _ client: EstoqueClient
    ) async throws -> (entry: UInt64, location: LocationID) {
        if let delivery {
            return try await delivery.find(
                [.receive, .setOpeningCost],
                at: place.location,
                of: skus,
                client
            )
        }
        guard let order else { preconditionFailure("validate() requires an order or a delivery") }
        let own = try await client.knownPurchaseOrder(order).location
        return (0, place.location ?? own)
    }
}

/// The `--at` option of the commands that name a delivery.
struct DeliveryPlace: ParsableArguments {
    @Option(
        name: .customLong("at"),
        help: ArgumentHelp(
            "The location of the goods (default: that of the delivery's document).",
            valueName: "location"
        )
    )
    var location: LocationID?
}

extension Adjust {
    /// Throws if the adjustment is meant to undo a delivery, because it would book the units as shrinkage.
    func checkIsNoReversal(_ client: EstoqueClient) async throws {
        let removed = lines.filter { $0.quantity < 0 }
        guard reason?.text.lowercased() == "correction", let document, !removed.isEmpty else {
            return
        }
        var found: [BookedDelivery]
        do {
            found = try await client.deliveries(document, [.receive, .receivePurchase])
            found.removeAll { delivery in !removed.contains { $0.location == delivery.location } }
            found = try await client.narrow(found, to: removed.map(\.sku))
        } catch {
            // A store's agent has no history, and must take adjustments while it is offline.
            return
        }
        guard let delivery = found.first else { return }
        let command = delivery.entry.kind == JournalRow.Kind.receive.word ? "stock" : "purchase"
        let measures = try await client.measures(of: removed.map(\.sku))
        let units = removed.filter { $0.location == delivery.location }.map {
            "\($0.sku)=\(measures[$0.sku].text(-$0.quantity))"
        }
        throw CommandFailure(
            """
            \(document) is a delivery, and an adjustment would count its units as shrinkage. If they never came, run: \
            estoque \(command) reverse \(document) \(units.joined(separator: " ")). If they were lost, give another --reason
            """
        )
    }
}
