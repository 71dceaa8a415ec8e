import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

struct SaleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sale",
        abstract: "Show sales, and record returns.",
        discussion:
            "'estoque stock sell' records a sale. The sale's id is the value of --sale, or else the request id.",
        subcommands: [SaleGet.self, SaleReturn.self]
    )
}

struct SaleGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a sale or an order, with its prices, payment, returns and refunds.",
        discussion: "Example: estoque sale get receipt-881"
    )

    @Argument(help: "The sale's id, the number on its receipt, or an order's number.")
    var number: Reference

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await find(client, consistency)
        } report: {
            $0.report($1)
        }
    }

    private func find(
        _ client: EstoqueClient,
        _ consistency: ReadConsistency
    ) async throws(EstoqueError) -> ReadResult<SaleOrOrder> {
        do {
            return try await client.findSale(number, consistency)
        } catch {
            guard error.code == .unimplemented else { throw error }
            // A store's agent finds a sale only by its id.
            let id = SaleID(unchecked: number.text)
            return try await client.sale(id, consistency).map(SaleOrOrder.sale)
        }
    }
}

struct SaleReturn: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return",
        abstract: "Record a return of sold units, up to the quantity sold (EXCEEDS_SOLD_QUANTITY).",
        discussion: """
            Each line names the location where the units were sold. Use --to if they were returned to another \
            location.

            Example: estoque sale return receipt-881 TEA-250@store-7=1 --damaged --reason torn
            """
    )

    @Argument(help: "The sale's id, which 'estoque sale get' finds for a receipt's number.")
    var id: SaleID

    @OptionGroup var goods: ReturnOptions
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await goods.run(.sale(id), write)
    }
}

/// The options that describe returned goods, shared by `sale return` and `reservation return`.
struct ReturnOptions: ParsableArguments {
    @Argument(help: "SKU@SOLD-AT=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>]

    @Option(
        help: ArgumentHelp(
            "The location to which the goods were returned (default: where they were sold).",
            valueName: "location"
        )
    )
    var to: LocationID?

    @Flag(help: "The goods can't be sold again, so add them to unavailable stock.")
    var damaged = false

    @Option(help: "A reason code, such as changed-mind.")
    var reason: Reference?

    @OptionGroup var document: DocumentOption

    @Option(
        help: ArgumentHelp(
            "The amount that was paid back, such as 12.90. Needs --refund-id.",
            valueName: "amount"
        )
    )
    var refund: String?

    @OptionGroup var currency: OrderCurrencyOption

    @Option(
        name: .customLong("refund-id"),
        help: ArgumentHelp("The refund's id in the system that paid the money.", valueName: "id")
    )
    var refundID: Reference?

    func validate() throws {
        guard (refund == nil) == (refundID == nil) else {
            throw ValidationError("--refund and --refund-id must be given together")
        }
    }

    private func payment(
        _ origin: ReturnGoods.Origin,
        _ write: WriteOptions
    ) async throws -> Payment? {
        guard let money = try await currency.money(refund, "--refund", of: origin, write),
            let refundID
        else { return nil }
        let tenders = [Payment.Part(label: Payment.external, amount: money.amount)]
        return Payment(receipt: refundID, currency: money.currency, tenders: tenders)
    }

    func run(_ origin: ReturnGoods.Origin, voids: Bool = false, _ write: WriteOptions) async throws
    {
        let refund = try await payment(origin, write)
        try await write.run(naming: lines.skus) { measures, _ in
            ReturnGoods(
                origin: origin,
                lines: try lines.resolved(measures).map { sold in
                    var line = ReturnLine(
                        sku: sold.sku,
                        soldAt: sold.location,
                        quantity: sold.quantity
                    )
                    line.location = to
                    return line
                },
                disposition: damaged ? .damaged : .restock,
                reason: reason,
                document: document.document,
                returnID: refundID,
                refund: refund,
                voids: voids
            ).command
        }
    }
}

struct ReservationReturn: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return",
        abstract:
            "Record a return of fulfilled units, up to the quantity handed over (EXCEEDS_SOLD_QUANTITY).",
        discussion:
            "Example: estoque reservation return cart-17 TEA-250@store-7=1 --reason changed-mind"
    )

    @OptionGroup var target: OrderTarget
    @OptionGroup var goods: ReturnOptions

    @Flag(
        name: .customLong("void"),
        help:
            "The hand-over was a mistake: reserve the units for the order again, and count no sale."
    )
    var voids = false

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard !voids || !goods.damaged && goods.refund == nil && goods.to == nil else {
            throw ValidationError("--void can't be combined with --damaged, --refund or --to")
        }
    }

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await goods.run(.reservation(id), voids: voids, write)
    }
}
