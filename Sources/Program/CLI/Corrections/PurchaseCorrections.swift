import ArgumentParser
import CLIArguments
import Ledger
import LedgerClient

struct PurchaseReopen: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reopen",
        abstract: "Expect more goods for an order, also after it has ended.",
        discussion: """
            Without lines, the order expects its cancelled units again, and replacements of the damaged or returned ones.

            Example: estoque purchase reopen PO12 TEA-250=6
            """
    )

    @OptionGroup var target: PurchaseTarget

    @Argument(
        help: "The units to expect, as \(PairArgument.purchaseForm).",
        transform: PairArgument.purchase
    )
    var lines: [PairArgument] = []

    @OptionGroup var details: PurchaseDetails
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run(reading: { client in
            let currency = try await client.knownPurchaseOrder(target.order).currency
            return UpdatePurchaseOrder(
                order: target.order,
                lines: lines.isEmpty
                    ? nil : try await client.purchaseLines(lines, currency: currency),
                expected: details.expected,
                note: details.note,
                action: .reopen
            ).command
        })
    }
}

struct PurchaseReverse: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reverse",
        abstract: "Undo the receipt of units that never came.",
        discussion: """
            The units leave at the cost with which they came, which is no shrinkage, and the order expects them again.

            Example: estoque purchase reverse PO12 TEA-250=12
            """
    )

    @OptionGroup var units: ReceivedUnits

    func run() async throws { try await units.takeOut(isReturn: false) }
}

struct PurchaseReturn: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "return",
        abstract: "Record that goods of an order went back to the supplier.",
        discussion: """
            The units leave at the cost with which they came. For a replacement, run 'estoque purchase reopen' afterwards.

            Example: estoque purchase return PO12 TEA-250=0:2
            """
    )

    @OptionGroup var units: ReceivedUnits

    func run() async throws { try await units.takeOut(isReturn: true) }
}

/// The arguments that `purchase reverse` and `purchase return` share.
struct ReceivedUnits: ParsableArguments {
    @OptionGroup var target: PurchaseTarget

    @Argument(
        help: "\(PairArgument.deliveryForm) (default: all units that were received).",
        transform: PairArgument.delivery
    )
    var lines: [PairArgument] = []

    @OptionGroup var write: WriteOptions

    func takeOut(isReturn: Bool) async throws {
        try await write.run(reading: { client in
            ReverseDelivery(
                order: target.order,
                location: try await client.knownPurchaseOrder(target.order).location,
                lines: try await client.deliveryLines(lines),
                isReturn: isReturn
            ).command
        })
    }
}

struct PurchaseTakeBack: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "take-back",
        abstract: "Take back an invoice, with the codes, packs and costs that it taught.",
        discussion: """
            Goods that have arrived stay on hand. The invoice can then be booked again.

            Example: estoque purchase take-back 35270111222333000181550010000012341000012345
            """
    )

    @Argument(help: "The invoice's key, which 'estoque purchase invoices' shows.")
    var key: InvoiceKey

    @OptionGroup var write: WriteOptions

    func run() async throws { try await write.run(TakeBackInvoice(key: key).command) }
}
