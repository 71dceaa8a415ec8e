import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

struct OrderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "order",
        abstract:
            "Find, move, refund and decide orders, book those of other shops, and set how long orders wait.",
        discussion:
            "An order is a confirmed reservation, so 'estoque reservation' pays, fulfils and releases it.",
        subcommands: [
            OrderGet.self, OrderFind.self, OrderListing.self, OrderRefund.self, OrderWaive.self,
            OrderTakeBack.self, OrderMove.self, OrderDecide.self, OrderNotFound.self,
            OrderBook.self,
            OrderPolicyCommand.self,
        ]
    )
}

struct OrderGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show an order with its prices, payments, refunds and recipient.",
        discussion: "Example: estoque order get W1042"
    )

    @Argument(help: "The order's number, its reservation's id, or the number of its receipt.")
    var number: Reference

    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            let found = try await client.findSale(number, consistency)
            guard case .sale = found.value else { return found }
            return try await orderBehindSale(client, consistency)
        } report: {
            $0.report($1)
        } notes: {
            if case .order(let order) = $0 { order.advice } else { [] }
        }
    }

    /// Returns the order whose number is also a sale's id or receipt number.
    private func orderBehindSale(
        _ client: EstoqueClient,
        _ consistency: ReadConsistency
    ) async throws -> ReadResult<SaleOrOrder> {
        do {
            return try await client.findSale(number, consistency, ordersOnly: true)
        } catch {
            guard error.reason == .saleNotFound else { throw error }
            throw CommandFailure(
                "\(number) is a sale, not an order; to see it, run: estoque sale get \(number)"
            )
        }
    }
}

struct OrderFind: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "find",
        abstract: "List the orders with a recipient's name or contact, or with a number.",
        discussion: """
            A number may be in any spelling, such as w-1042 or 1042. Orders with that number come first, then open \
            orders, and then closed ones. The list includes every acknowledged write.

            Example: estoque order find 'Ada Lovelace'
            """
    )

    @Argument(help: "A name, an e-mail address, a telephone number or an order's number.")
    var text: String

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.searchOrders(text, pageSize: page.pageSize, pageToken: request.token)
        } report: { orders, measures in
            (
                ["orders": .array(orders.map { $0.json(measures) })],
                [.reservations(orders), .recipients(of: orders)]
            )
        }
    }
}

struct OrderListing: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the open orders, or those that need attention, page by page.",
        discussion: """
            The list includes every acknowledged write. Even an empty page may not be the last.

            Example: estoque order list --owed
            """
    )

    enum Selection: EnumerableFlag {
        case due, owed, atRisk, waiting, toSend

        var filter: OrderFilter {
            switch self {
            case .due: .due
            case .owed: .owed
            case .atRisk: .atRisk
            case .waiting: .waiting
            case .toSend: .toSend
            }
        }

        static func help(for value: Self) -> ArgumentHelp? {
            switch value {
            case .due: "Only orders whose customers have yet to pay for goods that have left."
            case .owed: "Only orders whose customers have yet to get money back."
            case .atRisk: "Only orders that may not be filled."
            case .waiting: "Only orders that wait for a store."
            case .toSend: "Only pick-ups whose goods must be sent to the customer's store."
            }
        }
    }

    @Flag var selection: Selection?

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.orders(
                selection?.filter ?? .open,
                pageSize: page.pageSize,
                pageToken: request.token
            )
        } report: { orders, measures in
            (
                ["orders": .array(orders.map { $0.json(measures) })],
                [.reservations(orders), .balances(of: orders)]
            )
        }
    }
}

extension SaleOrOrder {
    func report(_ measures: Measures) -> (json: JSONValue, tables: [Table]) {
        switch self {
        case .sale(let sale): (["sale": sale.json(measures)], Table.details(sale, measures))
        case .order(let order):
            (["reservation": order.json(measures)], Table.details(order, measures))
        }
    }
}

struct OrderBook: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "book",
        abstract:
            "Book an order of another shop, or a later revision of it, even if the stock is missing.",
        discussion: """
            Missing stock opens a conflict. The order's reservation id is SOURCE:NUMBER. After each change, give the \
            whole order with a higher --revision. Without it, an order is booked only once (RESERVATION_EXISTS).

            Example: estoque order book 702-118 TEA-250@store-7=2:4.90 --currency EUR --source market --payment pi_3Mtw
            """
    )

    @Argument(help: "The order's number in the system that took it.")
    var number: Reference

    @Argument(help: "SKU@LOCATION=QUANTITY:UNIT-PRICE.")
    var lines: [String]

    @Option(
        help:
            "The ISO 4217 code of the amounts' currency, such as EUR. The default is the ledger's.",
        transform: Arguments.currency
    )
    var currency: String?

    @Option(help: "The system that took the order, such as a marketplace.")
    var source: Reference

    @Option(
        help:
            "The latest payment's id in the system that took the money. Without it, the order is unpaid."
    )
    var payment: Reference?

    @Option(
        help: ArgumentHelp(
            "All that the shop has received (default: the total). Needs --payment.",
            valueName: "amount"
        )
    )
    var paid: String?

    @Option(
        help: ArgumentHelp(
            "A number that rises with each change of the order. One that isn't higher changes nothing.",
            valueName: "number"
        )
    )
    var revision: UInt64?

    @Flag(help: "The shop has cancelled the order. Needs --revision.")
    var cancelled = false

    @Option(
        name: .customLong("refund"),
        help: ArgumentHelp(
            "Money that the shop has paid back. Repeat it for each refund so far.",
            valueName: "id=amount"
        )
    )
    var refunds: [String] = []

    @OptionGroup var amounts: OrderAmountOptions
    @OptionGroup var recipient: RecipientOptions
    @OptionGroup var write: WriteOptions

    func validate() throws { _ = try currency.map(orderLines) }

    private func orderLines(in currency: String) throws -> [TypedLine<OrderLine>] {
        try lines.map { try Arguments.orderLine($0, currency: currency) }
    }

    private func refund(_ text: String, in currency: String) throws -> ShopRefund {
        let form = "ID=AMOUNT, such as re_3Mtw=4.90"
        let (name, amount) = try Arguments.namedAmount(text, form: form)
        guard let id = Reference(String(name)) else { throw ValidationError(text, mustBe: form) }
        return ShopRefund(id: id, amount: try Arguments.money(amount, currency, of: "--refund"))
    }

    func run() async throws {
        let currency = try await write.currency(currency)
        let (lines, amounts) = (try orderLines(in: currency), try amounts.amounts(in: currency))
        let paid = try paid.map { try Arguments.money($0, currency, of: "--paid") }
        let refunds = try refunds.map { try refund($0, in: currency) }
        try await write.run(naming: lines.skus) { measures, _ in
            BookPaidOrder(
                source: source,
                number: number,
                lines: try lines.resolved(measures),
                payment: payment,
                recipient: recipient.value,
                lineTotals: amounts.lineTotals,
                shipping: amounts.shipping,
                discount: amounts.discount,
                revision: revision,
                paid: paid,
                isCancelled: cancelled,
                refunds: refunds
            ).command
        }
    }
}

/// The options that name the person who receives an order.
struct RecipientOptions: ParsableArguments {
    @Option(help: "The name of the person who receives the order. Needs --contact.")
    var name: String?

    @Option(help: "The recipient's e-mail address or telephone number.")
    var contact: String?

    @Option(help: "The delivery address. Without it, the recipient picks the order up.")
    var address: String?

    func validate() throws {
        guard value != nil || (name ?? contact ?? address) == nil else {
            throw ValidationError("a recipient needs both --name and --contact")
        }
    }

    var value: Recipient? {
        guard let name, let contact else { return nil }
        return Recipient(name: name, contact: contact, address: address ?? "")
    }
}

struct OrderPolicyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract: "Show or set when unpaid orders are released, and when recipients are erased.",
        discussion: """
            A setting that you leave out stays as it is. Without any, the command only shows the policy.

            Example: estoque order policy --pay-within 2d --keep-recipients 90d
            """
    )

    @Option(
        help: ArgumentHelp(
            "Release orders that are still unpaid after this time, 1m to 365d, or 'forever'.",
            discussion: """
                This applies to orders that are confirmed from now on. With 'forever', the orders of anonymous \
                visitors are still released after 3 days.
                """,
            valueName: "duration"
        ),
        transform: { try count($0, of: .seconds(60), "minutes", max: 525_600, range: "1m to 365d") }
    )
    var payWithin: UInt32?

    @Option(
        help: ArgumentHelp(
            "Erase a recipient this long after the order has closed, 1d to 3650d, or 'forever'.",
            discussion: "This also applies to orders that are already closed, and can't be undone.",
            valueName: "duration"
        ),
        transform: { try count($0, of: .seconds(86_400), "days", max: 3_650, range: "1d to 3650d") }
    )
    var keepRecipients: UInt32?

    @OptionGroup var write: WriteOptions

    /// Parses a duration as a whole number of `unit`s, or `forever` as 0.
    private static func count(
        _ text: String,
        of unit: Duration,
        _ units: String,
        max: Int64,
        range: String
    ) throws -> UInt32 {
        if text == "forever" { return 0 }
        let milliseconds = (try? Arguments.duration(text))?.milliseconds ?? 0
        let (count, rest) = milliseconds.quotientAndRemainder(dividingBy: unit.milliseconds)
        guard rest == 0, 1...max ~= count else {
            throw ValidationError("must be whole \(units) from \(range), or 'forever'")
        }
        return UInt32(count)
    }

    func run() async throws {
        var policy = try await write.connection.withClient {
            try await $0.orderPolicy(.linearizable).value
        }
        var report = Report(json: [:], tables: [])
        if payWithin != nil || keepRecipients != nil {
            policy.unpaidMinutes = payWithin ?? policy.unpaidMinutes
            policy.recipientDays = keepRecipients ?? policy.recipientDays
            let request = try write.request { _ in
                .setOrderPolicy(
                    SetOrderPolicy(
                        unpaidMinutes: policy.unpaidMinutes,
                        recipientDays: policy.recipientDays
                    )
                )
            }
            report = Report(try await write.send(request), to: request)
        }
        report.json += policy.json
        report.tables = [.policy(policy)]
        report.print(as: write.connection.output)
    }
}
