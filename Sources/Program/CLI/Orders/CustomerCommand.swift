import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient

struct CustomerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "customer",
        abstract: "Export or erase the personal data of a customer.",
        discussion:
            "The ledger has a name, a contact and an address for the recipient of each order. See docs/privacy.md.",
        subcommands: [CustomerExport.self, CustomerErase.self]
    )
}

/// The options that select a customer's orders.
struct CustomerOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("One order, by its number or its reservation's id.", valueName: "number")
    )
    var order: Reference?

    @Option(
        help:
            "All orders with this e-mail address or telephone number. Case and a number's punctuation don't matter."
    )
    var contact: String?

    func validate() throws { _ = try customer() }

    func customer() throws -> Customer {
        switch (order, contact) {
        case (let order?, nil): return .order(order)
        case (nil, let contact?): return .contact(contact)
        default: throw ValidationError("give either --order or --contact")
        }
    }
}

struct CustomerExport: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Show everything that the ledger has about a customer.",
        discussion: "Example: estoque customer export --contact ada@example.com --output json"
    )

    @OptionGroup var selection: CustomerOptions
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let customer = try selection.customer()
        let read = try await connection.withClient { try await $0.orders(of: customer) }
        let orders = read.value
        Report(
            json: ["orders": .array(orders.map { $0.json(read.measures) })] + read.stampJSON,
            tables: orders.flatMap { Table.details($0, read.measures) },
            notes: ["Found \(orderCount(orders.count)).", read.stampText]
        ).print(as: connection.output)
    }
}

struct CustomerErase: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "erase",
        abstract: "Erase a customer's name, contact and address on every node and agent.",
        discussion: """
            The orders and their stock history stay. An erasure can't be undone, and it also applies to open orders, \
            which then lack their delivery address. Backups that were made earlier still have the data.

            Example: estoque customer erase --contact ada@example.com
            """
    )

    @OptionGroup var selection: CustomerOptions

    @Flag(help: "Show the orders whose recipient would be erased, and change nothing.")
    var validateOnly = false

    @OptionGroup var author: ActorOption
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let customer = try selection.customer()
        let report = try await connection.withClient(actor: author.resolved) { client in
            validateOnly ? try await preview(customer, client) : try await erase(customer, client)
        }
        report.print(as: connection.output)
    }

    private func preview(_ customer: Customer, _ client: EstoqueClient) async throws -> Report {
        let read = try await client.orders(of: customer)
        let orders = read.value.filter { $0.recipient?.isRedacted == false }
        return Report(
            json: json(orders.map(\.id), at: read.position),
            tables: orders.isEmpty ? [] : [.recipients(of: orders)],
            notes: [
                "Nothing was done: this would erase the recipient of \(orderCount(orders.count))."
            ]
        )
    }

    private func erase(_ customer: Customer, _ client: EstoqueClient) async throws -> Report {
        let erased = try await client.erase(customer)
        let json = json(erased.orders, at: erased.position)
        guard !erased.orders.isEmpty else {
            let note =
                "No order has this recipient. Check the spelling, unless it was erased before."
            return Report(json: json, tables: [], notes: [note])
        }
        return Report(
            json: json,
            tables: [Table(of: erased.orders, .left("RESERVATION") { Table.Cell($0.text) })],
            notes: [
                "Erased the recipient of \(orderCount(erased.orders.count)) at position \(erased.position.rawValue).",
                "Backups that were made earlier still have the data.",
            ]
        )
    }

    private func json(_ orders: [ReservationID], at position: Position) -> JSONValue {
        [
            "erased": .array(orders.map { .string($0.text) }),
            "position": .number(position.rawValue),
            "validated": .bool(validateOnly),
        ]
    }
}

private func orderCount(_ count: Int) -> String { count == 1 ? "1 order" : "\(count) orders" }
