import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct ReservationCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reservation",
        abstract: "Reserve stock, and confirm, fulfil or release reservations.",
        discussion: """
            A hold expires automatically unless it is confirmed. Write a line of stock as SKU@LOCATION=QUANTITY, such \
            as TEA-250@store-7=3.
            """,
        subcommands: [
            ReservationReserve.self, ReservationGet.self, ReservationExtend.self,
            ReservationConfirm.self, ReservationMarkPaid.self, ReservationFulfill.self,
            ReservationRelease.self, ReservationReturn.self, ReservationList.self,
        ]
    )
}

struct ReservationReserve: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reserve",
        abstract:
            "Put a hold on all of the lines, or on none if stock is short (INSUFFICIENT_STOCK).",
        discussion: """
            With --place, the ledger chooses among the active locations that sell online: as few as possible, \
            connected ones first, and then by priority.

            Example: estoque reservation reserve TEA-250@store-7=2 --owner customer:c-17 --ttl 10m
            """
    )

    @Argument(help: "SKU@LOCATION=QUANTITY.", transform: Arguments.line)
    var lines: [TypedLine<StockLine>] = []

    @Option(
        help: ArgumentHelp(
            "Units for which the ledger chooses the location; repeat the option for several.",
            valueName: "sku=quantity"
        ),
        transform: Arguments.itemLine
    )
    var place: [TypedLine<ItemLine>] = []

    @Flag(help: "Allow the units of --place to come from several locations.")
    var split = false

    @Flag(
        help:
            "Reserve only stock that is for sale online, even at named locations. Safety stock is excluded."
    )
    var online = false

    @Flag(
        help: """
            Accept units at an offline store as waiting units, which are no promise. Confirming the hold requests \
            them. The limits of --online apply.
            """
    )
    var mayRequest = false

    @Option(
        help: ArgumentHelp(
            "The hold's owner: customer:REF, store:REF or order:REF.",
            valueName: "kind:ref"
        ),
        transform: Arguments.owner
    )
    var owner: Owner

    @Option(
        help: ArgumentHelp(
            "How long the hold lasts, at most 1d (default: 10m).",
            valueName: "duration"
        ),
        transform: Arguments.ttl
    )
    var ttl = Milliseconds(600_000)

    @Option(help: "The reservation's id (default: the request id).")
    var id: ReservationID?

    @Option(
        help: ArgumentHelp("An existing reservation to release in the same step.", valueName: "id")
    )
    var replaces: ReservationID?

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard !lines.isEmpty || !place.isEmpty else {
            throw ValidationError("nothing to reserve: give SKU@LOCATION=QUANTITY or --place")
        }
        guard !split || !place.isEmpty else {
            throw ValidationError("--split works only with --place")
        }
    }

    func run() async throws {
        try await write.run(naming: lines.skus + place.skus) { measures, requestID in
            .reserve(
                Reserve(
                    // Default to the request id, so that a retry of the request names the same reservation.
                    reservation: id ?? ReservationID(unchecked: requestID.text),
                    owner: owner,
                    lines: try lines.resolved(measures),
                    ttl: ttl,
                    replaces: replaces,
                    unplaced: try place.resolved(measures),
                    placement: split ? .split : .whole,
                    online: online,
                    mayRequest: mayRequest
                )
            )
        }
    }
}

struct ReservationGet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Show a reservation.",
        discussion: "Example: estoque reservation get cart-17 --output json"
    )

    @OptionGroup var target: OrderTarget
    @OptionGroup var read: ReadOptions

    func run() async throws {
        try await read.run { client, consistency in
            try await client.reservation(try await target.resolved(by: client), consistency)
        } report: { reservation, measures in
            (["reservation": reservation.json(measures)], Table.details(reservation, measures))
        } notes: {
            $0.advice
        }
    }
}

struct ReservationExtend: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "extend",
        abstract: "Move the expiry of a hold to --ttl from now.",
        discussion: "Example: estoque reservation extend cart-17 --ttl 10m"
    )

    @OptionGroup var target: OrderTarget

    @Option(
        help: ArgumentHelp("How long the hold lasts from now, at most 1d.", valueName: "duration"),
        transform: Arguments.ttl
    )
    var ttl: Milliseconds

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(.extend(Extend(reservation: id, ttl: ttl)))
    }
}

struct ReservationConfirm: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "confirm",
        abstract: "Turn a hold into an order, at the current prices.",
        discussion: "Example: estoque reservation confirm cart-17 --order 2024-0815 --shipping 4.90"
    )

    @OptionGroup var target: OrderTarget

    @Option(
        help: "The order's number. Without it, an order with a recipient gets one from the ledger."
    )
    var order: Reference?

    @OptionGroup var amounts: OrderAmountOptions
    @OptionGroup var currency: OrderCurrencyOption
    @OptionGroup var recipient: RecipientOptions
    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard currency.given == nil || !amounts.isEmpty else {
            throw ValidationError("--currency needs --line-total, --shipping or --discount")
        }
    }

    func run() async throws {
        let id = try await target.resolved(write.connection)
        var payload = Confirm(reservation: id, order: order, recipient: recipient.value)
        if !amounts.isEmpty {
            let currency = try await currency.resolved(of: .reservation(id), write)
            (payload.lineTotals, payload.shipping, payload.discount) = try amounts.amounts(
                in: currency
            )
        }
        try await write.run(payload.command)
    }
}

struct ReservationMarkPaid: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mark-paid",
        abstract: "Record a payment for an order.",
        discussion: """
            The reservation must be confirmed or fulfilled, or a request with a backing. It takes payments with \
            different ids until nothing is due (ALREADY_PAID).

            Example: estoque reservation mark-paid cart-17 --payment pi_3MtwBw
            """
    )

    @OptionGroup var target: OrderTarget

    @Option(help: "The payment's id in the system that took the money.")
    var payment: Reference

    @Option(help: "The amount that was paid, such as 12.90 (default: all that is due).")
    var amount: String?

    @OptionGroup var currency: OrderCurrencyOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        let amount = try await currency.money(amount, "--amount", of: .reservation(id), write)
        try await write.run(MarkPaid(reservation: id, payment: payment, amount: amount).command)
    }
}

struct ReservationFulfill: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fulfill",
        abstract:
            "Record that reserved goods were handed over: all open units, or the given lines.",
        discussion: """
            A measured item can be handed over at another quantity than was ordered, within the item's --tolerance.

            Example: estoque reservation fulfill cart-17 TEA-250@store-7=1 CHEESE@store-7=0.520
            """
    )

    @OptionGroup var target: OrderTarget

    @Argument(help: "SKU@LOCATION=QUANTITY (default: all open units).", transform: Arguments.line)
    var lines: [TypedLine<StockLine>] = []

    @Flag(help: "Release the units that are still open afterwards.")
    var releaseRest = false

    @OptionGroup var write: WriteOptions

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(naming: lines.skus) { measures, _ in
            Fulfill(
                reservation: id,
                lines: try lines.resolved(measures),
                releasesRest: releaseRest
            ).command
        }
    }
}

struct ReservationRelease: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "release",
        abstract: "Release a hold or cancel an order: all that is left of it, or the given lines.",
        discussion: """
            The cancellation of an order at an offline store waits for that store, because a till may be handing the \
            goods over.

            Example: estoque reservation release cart-17 --reason abandoned
            """
    )

    @OptionGroup var target: OrderTarget

    @Argument(
        help: "SKU@LOCATION=QUANTITY (default: all open and waiting units).",
        transform: Arguments.line
    )
    var lines: [TypedLine<StockLine>] = []

    @Option(help: "A reason code, such as abandoned.")
    var reason: Reference?

    @Flag(help: "Wait for no store. If a till hands the goods over all the same, a conflict opens.")
    var force = false

    @Flag(
        help: "Wait also for a store that counts as connected, which may have just lost its link."
    )
    var waitForStore = false

    @OptionGroup var write: WriteOptions

    func validate() throws {
        guard !force || !waitForStore else {
            throw ValidationError("give either --force or --wait-for-store")
        }
    }

    func run() async throws {
        let id = try await target.resolved(write.connection)
        try await write.run(naming: lines.skus) { measures, _ in
            Release(
                reservation: id,
                lines: try lines.resolved(measures),
                reason: reason,
                waitsForStore: waitForStore,
                force: force
            ).command
        }
    }
}

struct ReservationList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract:
            "List all reservations, page by page: first those in volumes, then the others by age.",
        discussion: "Example: estoque reservation list --page-size 50"
    )

    @OptionGroup var page: PageOptions

    func run() async throws {
        try await page.run { client, request in
            try await client.reservations(request)
        } report: { reservations, measures in
            (
                ["reservations": .array(reservations.map { $0.json(measures) })],
                [.reservations(reservations)]
            )
        }
    }
}
