import ArgumentParser
import CLIArguments
import CLIOutput
import CSVText
import ImportExport
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Shapes

struct ReorderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reorder",
        abstract: "See what needs refilling, and turn the suggestions into drafts.",
        discussion: """
            A level needs a refill when its sellable, incoming and drafted units together are at or below its minimum. \
            Overdue and distant purchase orders don't count. Set minimums and maximums with 'estoque minmax set'. \
            Where none is set, one is suggested from the last eight weeks of sales, less returns.
            """,
        subcommands: [ReorderList.self, ReorderAccept.self, ReorderDraft.self]
    )
}

/// The options that select suggestions and set their goal.
struct ReorderOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Only this location.", valueName: "location"))
    var at: LocationID?

    @Option(help: "Only this item.")
    var sku: SKU?

    @Option(
        help: ArgumentHelp(
            "The intended chance that a suggested minimum lasts until the delivery: 50, 80, 90, 95, 98 or 99 (default: 95).",
            valueName: "percent"
        )
    )
    var serviceLevel: UInt32?

    @Option(
        help: ArgumentHelp(
            "The days of demand between a suggested minimum and maximum (default: 14).",
            valueName: "days"
        )
    )
    var coverDays: UInt32?

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        // The request has no way to say 0, because 0 selects the default.
        guard serviceLevel != 0, coverDays != 0 else {
            throw ValidationError("--service-level and --cover-days must be above 0")
        }
    }

    /// Passes each page to `body`, with every write that was acknowledged before, so that no draft is made twice.
    func forEachPage(
        _ filter: ReorderSuggestion.Filter,
        from client: EstoqueClient,
        _ body: ([ReorderSuggestion]) async throws -> Void
    ) async throws {
        var page = PageRequest(size: ReorderSuggestion.pageSizeMax)
        page.minPosition = try await client.orderPolicy(.linearizable).position
        repeat {
            let result = try await client.reorderSuggestions(
                filter,
                at: at,
                of: sku,
                serviceLevel: serviceLevel,
                coverDays: coverDays,
                page
            )
            try await body(result.value.rows)
            page.token = result.value.nextPageToken
        } while page.token != nil
    }
}

struct ReorderList: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list",
        abstract: "List the suggestions, each with its reason.",
        discussion: "Example: estoque reorder list --at store-7"
    )

    @Option(
        help:
            "The levels to list: needed (those that need a refill), changed (those with another suggested minimum or maximum) or all.",
        transform: { text in
            guard let filter = ReorderSuggestion.Filter(rawValue: text) else {
                throw ValidationError(text, mustBe: "needed, changed or all")
            }
            return filter
        }
    )
    var filter = ReorderSuggestion.Filter.needed

    @Flag(help: "Print a CSV file, page by page.")
    var csv = false

    @OptionGroup var options: ReorderOptions

    func run() async throws {
        var rows: [ReorderSuggestion] = []
        var records = [ReorderSuggestion.columns]
        try await options.connection.withClient { client in
            try await options.forEachPage(filter, from: client) { page in
                guard csv else {
                    rows += page
                    return
                }
                records += page.map { $0.cells { FormulaGuard.cell($0) } }
                var bytes: [UInt8] = []
                for record in records { CSVRecord.append(record, to: &bytes) }
                // The terminal adds the last line feed.
                if !bytes.isEmpty {
                    Terminal.out(String(decoding: bytes.dropLast(), as: UTF8.self))
                }
                records = []
            }
        }
        guard !csv else { return }
        let table = Table(
            of: rows,
            .left("SKU") { "\($0.sku)" },
            .left("LOCATION") { "\($0.location)" },
            .right("SELLABLE") { Table.Cell($0.measure.label($0.sellable)) },
            .right("MIN/MAX") { $0.cell($0.stored) },
            .right("SUGGESTED") { $0.cell($0.suggested) },
            .left("WHY") { Table.Cell($0.reason) }
        )
        Report(json: ["suggestions": .array(rows.map(\.json))], tables: [table], notes: [])
            .print(as: options.connection.output)
    }
}

struct ReorderAccept: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "accept",
        abstract: "Store the suggested minimums and maximums.",
        discussion: """
            Levels that already have a minimum keep it, unless you add --replace. To see the suggestions first, run \
            'estoque reorder list --filter changed'.

            Example: estoque reorder accept --at store-7 --service-level 98
            """
    )

    @Flag(help: "Also replace the minimums and maximums that are stored.")
    var replace = false

    @OptionGroup var options: ReorderOptions
    @OptionGroup var author: ActorOption

    func run() async throws {
        var count = 0
        try await options.connection.withClient(actor: author.resolved) { client in
            try await options.forEachPage(.changed, from: client) { page in
                let points = page.filter { replace || $0.stored == nil }.compactMap { row in
                    row.suggested.map {
                        ReorderPoint(
                            sku: row.sku,
                            location: row.location,
                            minimum: $0.minimum,
                            maximum: $0.maximum
                        )
                    }
                }
                for part in points.commandParts {
                    _ = try await client.send(.setReorderPoints(SetReorderPoints(points: part)))
                    count += part.count
                }
            }
        }
        Report(
            json: ["accepted": .integer(Int64(count))],
            tables: [],
            notes: ["Stored the minimum and maximum of \(count) level\(count == 1 ? "" : "s")."]
        ).print(as: options.connection.output)
    }
}

struct ReorderDraft: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "draft",
        abstract: "Create the suggested transfers and purchase orders as drafts.",
        discussion: """
            It creates one draft for each pair of a source and a location. Drafts count as stock that is coming, so \
            running it again, also after a failure, creates only what is still missing.

            Example: estoque reorder draft --at store-7
            """
    )

    @OptionGroup var options: ReorderOptions
    @OptionGroup var author: ActorOption

    func run() async throws {
        var drafts: [(name: String, from: String, to: LocationID, lines: Int)] = []
        var needed = ReorderDrafts()
        try await options.connection.withClient(actor: author.resolved) { client in
            try await options.forEachPage(.needed, from: client) { page in
                for row in page { needed.add(row) }
            }
            for (route, lines) in needed.lines.all {
                for part in lines.commandParts {
                    let (name, from) = try await create(route, part, with: client)
                    drafts.append((name, from, route.to, part.count))
                }
            }
        }
        let withoutSupplier = needed.withoutSupplier
        let json: [JSONValue] = drafts.map {
            [
                "draft": .string($0.name), "from": .string($0.from), "to": .string($0.to.text),
                "lines": .integer(Int64($0.lines)),
            ]
        }
        let table = Table(
            of: drafts,
            .left("DRAFT") { Table.Cell($0.name) },
            .left("FROM") { Table.Cell($0.from) },
            .left("TO") { "\($0.to)" },
            .right("LINES") { "\($0.lines)" }
        )
        let remedy = "Add their items to a supplier with 'estoque supplier item'."
        Report(
            json: ["drafts": .array(json), "withoutSupplier": .integer(Int64(withoutSupplier))],
            tables: [table],
            notes: withoutSupplier == 0
                ? [] : ["Purchases without a supplier: \(withoutSupplier). \(remedy)"]
        ).print(as: options.connection.output)
    }

    private func create(
        _ route: ReorderDrafts.Route,
        _ lines: [ItemLine],
        with client: EstoqueClient
    ) async throws -> (name: String, from: String) {
        switch route.source {
        case .location(let from):
            let id = TransferID(unchecked: RequestID.mint().text)
            let transfer = CreateTransfer(transfer: id, from: from, to: route.to, lines: lines)
            _ = try await client.send(.createTransfer(transfer))
            return (id.text, from.text)
        case .supplier(let supplier):
            let order = CreatePurchaseOrder(
                supplier: supplier,
                location: route.to,
                lines: lines.map { PurchaseLine(sku: $0.sku, quantity: $0.quantity) }
            )
            let answer = try await client.send(.createPurchaseOrder(order))
            guard case .purchaseOrder(let created) = answer.outcome else {
                throw CommandFailure("the node answered without the purchase order")
            }
            return ("\(created.id)", supplier.text)
        }
    }
}

extension Array {
    /// The elements in parts that each fit one command.
    fileprivate var commandParts: [Self] {
        stride(from: 0, to: count, by: LedgerLimits.linesMax).map {
            Self(self[$0...].prefix(LedgerLimits.linesMax))
        }
    }
}

extension ReorderSuggestion {
    fileprivate func cell(_ bounds: Bounds?) -> Table.Cell {
        bounds.map { "\(measure.text($0.minimum))/\(measure.text($0.maximum))" } ?? "-"
    }
}
