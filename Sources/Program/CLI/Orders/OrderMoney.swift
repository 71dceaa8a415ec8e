import ArgumentParser
import CLIArguments
import CLIOutput
import Ledger
import LedgerClient
import ProcessSupport

struct OrderRefund: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "refund",
        abstract: "Record money that went back to the customer without goods.",
        discussion: """
            What exceeds the amount owed is goodwill, and lowers the order's total. A refund never exceeds the payment \
            (EXCEEDS_PAYMENT). For goods that come back, use 'estoque reservation return'.

            Example: estoque order refund W1042 --refund-id re_3Mtw --amount 5.00 --reason late
            """
    )

    @OptionGroup var target: OrderTarget

    @Option(
        name: .customLong("refund-id"),
        help: ArgumentHelp("The refund's id in the system that paid the money.", valueName: "id"),
        transform: { try Arguments.identifier($0) as Reference }
    )
    var refundID: Reference

    @Option(help: "The amount that was paid back, such as 12.90 (default: all that is owed).")
    var amount: String?

    @OptionGroup var currency: OrderCurrencyOption

    @Option(help: "A reason code, such as late.")
    var reason: Reference?

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        let amount = try await currency.money(amount, "--amount", of: .reservation(id), write)
        try await write.run(
            RefundOrder(reservation: id, refundID: refundID, amount: amount, reason: reason).command
        )
    }
}

struct OrderWaive: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "waive",
        abstract: "Settle what is due or owed without money, by changing the order's total.",
        discussion: "Example: estoque order waive W1042 --reason rounding"
    )

    @OptionGroup var target: OrderTarget

    @Option(help: "A reason code, such as rounding.")
    var reason: Reference?

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(WaiveBalance(reservation: id, reason: reason).command)
    }
}

struct OrderTakeBack: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take-back",
        abstract: "Take back a payment, a refund or a waiver that was recorded by mistake.",
        discussion: """
            The order's money is then as if the entry had never been recorded, and the order lists it as taken back. For \
            money that really went back to the customer, use 'estoque order refund'.

            Example: estoque order take-back W1042 --payment pi_3Mtw --reason typo
            """
    )

    @OptionGroup var target: OrderTarget

    @Option(
        help: ArgumentHelp("The payment's id, which 'estoque order get' shows.", valueName: "id")
    )
    var payment: Reference?

    @Option(name: .customLong("refund-id"), help: ArgumentHelp("The refund's id.", valueName: "id"))
    var refundID: Reference?

    @Flag(help: "Take back the order's latest waiver.")
    var waiver = false

    @Option(help: "A reason code, such as typo.")
    var reason: Reference?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard [payment != nil, refundID != nil, waiver].count(where: { $0 }) == 1 else {
            throw ValidationError("give exactly one of --payment, --refund-id and --waiver")
        }
    }

    func run() async throws {
        let command = TakeBackPayment(
            reservation: try await target.resolved(write.connection),
            entry: payment.map { .payment($0) } ?? refundID.map { .refund($0) } ?? .waiver,
            reason: reason
        )
        try await write.run(command.command)
    }
}

/// The options with the amounts of an order that don't follow from its unit prices.
struct OrderAmountOptions: ParsableArguments {
    @Option(
        name: .customLong("line-total"),
        help: ArgumentHelp(
            "What all units of a line cost together, as in 3 for 10.00. Repeat it for each such line.",
            valueName: "sku@location=amount"
        )
    )
    var lineTotals: [String] = []

    @Option(help: ArgumentHelp("The charge for shipping.", valueName: "amount"))
    var shipping: String?

    @Option(
        help: ArgumentHelp(
            "The amount that is taken off the goods of the whole order.",
            valueName: "amount"
        )
    )
    var discount: String?

    var isEmpty: Bool { lineTotals.isEmpty && shipping == nil && discount == nil }

    func amounts(
        in currency: String
    ) throws -> (lineTotals: [LineTotal], shipping: Money?, discount: Money?) {
        func money(_ text: String, _ option: String) throws -> Money {
            try Arguments.money(text, currency, of: option)
        }
        let totals = try lineTotals.map { text in
            let form = "SKU@LOCATION=AMOUNT, such as TEA-250@store-7=10.00"
            let (name, amount) = try Arguments.namedAmount(text, form: form)
            guard let level = try Arguments.level(name) else {
                throw ValidationError(text, mustBe: form)
            }
            return LineTotal(
                sku: level.sku,
                location: level.location,
                total: try money(amount, "--line-total")
            )
        }
        return (
            totals, try shipping.map { try money($0, "--shipping") },
            try discount.map { try money($0, "--discount") }
        )
    }
}

/// The `--currency` option of the amounts of an existing order or sale.
struct OrderCurrencyOption: ParsableArguments {
    @Option(
        name: .customLong("currency"),
        help: ArgumentHelp(
            "The ISO 4217 currency code, such as EUR. The default is that of the prices, or else the ledger's.",
            valueName: "currency"
        ),
        transform: Arguments.currency
    )
    var given: String?

    func resolved(of document: ReturnGoods.Origin, _ write: WriteOptions) async throws -> String {
        try await write.currency(given) { client in
            let found = try await client.currencies(of: document).sorted()
            guard found.count <= 1 else {
                throw ValidationError(
                    "the prices are in \(found.joined(separator: " and ")): add --currency"
                )
            }
            return found.first
        }
    }

    /// Parses the value of an option, or returns nil if it isn't given.
    func money(
        _ text: String?,
        _ option: String,
        of document: ReturnGoods.Origin,
        _ write: WriteOptions
    ) async throws -> Money? {
        guard let text else {
            guard given == nil else { throw ValidationError("--currency needs \(option)") }
            return nil
        }
        let currency = try await resolved(of: document, write)
        return try Arguments.money(text, currency, of: option)
    }
}

extension Arguments {
    /// Parses the decimal amount of an option.
    static func money(_ text: String, _ currency: String, of option: String) throws -> Money {
        try money(text, currency, named: "\(option) '\(Printable.text(text))'")
    }
}

extension EstoqueClient {
    /// Returns the currencies of a sale's or an order's prices, or of those that a hold would get now.
    fileprivate func currencies(of document: ReturnGoods.Origin) async throws -> Set<String> {
        switch document {
        case .sale(let id):
            return Set(
                try await sale(id, .linearizable).value.receipt?.prices.map(\.currency) ?? []
            )
        case .reservation(let id):
            let order = try await reservation(id, .linearizable).value
            guard order.state == .held else {
                return Set(order.terms?.prices.compactMap { $0?.currency } ?? [])
            }
            var found: Set<String> = []
            for line in order.lines {
                found.insert(try await currency(of: line.sku, at: line.location))
            }
            return found.subtracting([""])
        }
    }
}
