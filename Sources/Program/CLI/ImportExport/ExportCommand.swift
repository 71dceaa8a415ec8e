import ArgumentParser
import Backup
import CLIArguments
import CLIOutput
import ImportExport
import JSON
import Ledger
import LedgerClient
import ProcessSupport
import Server
import Tabular

struct ExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract:
            "Export the catalogue, stock, reservations, purchasing or the journal as CSV or as a workbook.",
        discussion: """
            An export is streamed page by page, so it can be of any size. It includes every write that was \
            acknowledged before it began. Later pages may also include changes that were made while it ran. Exports \
            of items, locations and offers can be imported again. An export of stock has a column 'counted', which \
            you can fill in and import as a stock count.
            """,
        subcommands: [
            ExportItems.self, ExportLocations.self, ExportOffers.self, ExportStock.self,
            ExportReservations.self, ExportJournal.self, ExportSuppliers.self,
            ExportSupplierItems.self, ExportMinMax.self, ExportPurchaseOrders.self,
            ExportOpeningCosts.self,
        ]
    )
}

/// The options and the paging logic that all export commands share.
struct ExportOptions: ParsableArguments {
    @Argument(
        help: "The CSV file, or a workbook if its name ends with .xlsx; - is standard output.",
        completion: .file(extensions: ["csv", "xlsx"])
    )
    var file: String

    @OptionGroup var source: QuorumBypassOptions
    @OptionGroup var connection: ConnectionOptions

    /// The number of rows to request in each page.
    static let pageSize = 1_000

    /// The format for the command's report.
    ///
    /// It is never JSON when the exported rows go to standard output.
    private var output: OutputFormat {
        ["-", "/dev/stdout"].contains(file) ? .table : connection.output
    }

    func withClient(_ body: (EstoqueClient) async throws -> Void) async throws {
        try await output.reportingFailures {
            guard let data = source.data else { return try await connection.streaming(body) }
            try await StoppedNode(data: data).withClient(body)
        }
    }

    /// Reads all pages of a list.
    ///
    /// The pages include every write acknowledged before the call, and possibly later ones.
    func read<Row>(
        _ client: EstoqueClient,
        _ next: (EstoqueClient, PageRequest) async throws -> ReadResult<Page<Row>>,
        onPage: ([Row], Measures) throws -> Void
    ) async throws {
        let first = PageRequest(
            size: Self.pageSize,
            minPosition: try await source.position(at: client),
            timeout: connection.chosenTimeout ?? .seconds(30)
        )
        try await first.forEachPage(of: { try await next(client, $0) }, body: onPage)
    }

    private func hasMeasuredItems(at client: EstoqueClient) async throws -> Bool {
        guard source.isUnconfirmed else {
            // This comes first, because its failure explains how to export without a majority.
            _ = try await source.position(at: client)
            return try await !client.allMeasures().isEmpty
        }
        // Without a majority, only the list of items can be read.
        var found = false
        try await read(client, ExportItems.page) { items, _ in
            found = found || items.contains(where: \.measure.isMeasured)
        }
        return found
    }

    /// Exports a paged list, using `records` to turn each row into records of the file.
    func run<Row>(
        _ header: [String],
        hasQuantities: Bool = false,
        later: [String] = [],
        _ next: @escaping (EstoqueClient, PageRequest) async throws -> ReadResult<Page<Row>>,
        records: (Row, Measures) -> [[String]]
    ) async throws {
        try await write(header, hasQuantities: hasQuantities, later: later) { client, write in
            try await read(client, next) { page, measures in
                for row in page { try write(records(row, measures)) }
            }
        }
    }

    /// Creates the export file, writes the header and the records that `body` supplies, and prints a summary.
    ///
    /// With `hasQuantities`, each record has a unit between the columns of `header` and those of `later`. The file has that
    /// column only if the ledger has measured items.
    func write(
        _ header: [String],
        hasQuantities: Bool = false,
        later: [String] = [],
        _ body: (EstoqueClient, (_ records: [[String]]) throws -> Void) async throws -> Void
    ) async throws {
        try await ImportJob.reportingFailures(as: output) {
            let numbers = ExportRows.numbers.union(PurchasingExport.numbers)
            var writer = try RecordFile(file, numberColumns: numbers)
            var progress = ProgressLine(total: nil, isShown: Terminal.errIsTerminal)
            var rows = 0
            try await withClient { client in
                let hasUnits = hasQuantities ? try await hasMeasuredItems(at: client) : false
                let columns = header + (hasUnits ? ["unit"] : []) + later
                try writer.write(columns)
                try await body(client) { records in
                    for var record in records {
                        if hasQuantities, !hasUnits { record.remove(at: header.count) }
                        try writer.write(record)
                    }
                    rows += 1
                    progress.show(bytes: 0, lines: rows)
                }
            }
            try writer.close()
            progress.clear()
            source.warn()
            let elapsed = progress.elapsed.milliseconds
            Terminal.err("\(rows) row\(rows == 1 ? "" : "s") in \(elapsed) ms")
            guard output == .json else { return }
            let report: JSONValue = ["rows": .integer(Int64(rows)), "elapsedMs": .integer(elapsed)]
            Terminal.out(report.rendered)
        }
    }
}

/// The `--attribute` option, which chooses the item properties that get a column in an export.
struct AttributeColumns: ParsableArguments {
    @Option(
        name: .customLong("attribute"),
        help: ArgumentHelp(
            "Export only this property; repeat the option for several.",
            discussion: "Default: all properties.",
            valueName: "name"
        )
    )
    var names: [String] = []

    static func header(_ names: [String]) -> [String] { names.map { "attribute:\($0)" } }

    /// Reads all rows, and returns the property names given with `--attribute`, or else all names that occur.
    func names<Row>(
        _ options: ExportOptions,
        _ next: @escaping (EstoqueClient, PageRequest) async throws -> ReadResult<Page<Row>>,
        attributes: (Row) -> [Attribute]
    ) async throws -> [String] {
        var found: Set<String> = []
        try await options.withClient { client in
            try await options.read(client, next) { rows, _ in
                for row in rows {
                    for attribute in attributes(row) { found.insert(attribute.name) }
                }
            }
        }
        return names.isEmpty ? found.sorted() : names
    }
}

struct ExportItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "items",
        abstract: "Export all items, including archived ones.",
        discussion: "Example: estoque export items catalogue.csv"
    )

    @OptionGroup var attributes: AttributeColumns
    @OptionGroup var options: ExportOptions

    func run() async throws {
        var used = Set<String>()
        let names = try await attributes.names(options, Self.page) { item in
            used.formUnion(item.presentFields.map(\.name))
            return item.attributes
        }
        let later = ExportRows.laterItemFields(used: used)
        try await options.run(
            ExportRows.items + AttributeColumns.header(names) + later.flatMap(\.columns),
            Self.page
        ) { item, _ in
            [ExportRows.fields(item, attributes: names, later: later)]
        }
    }

    /// Fetches one page of all items, including archived ones.
    static func page(
        _ client: EstoqueClient,
        _ page: PageRequest
    ) async throws -> ReadResult<Page<Item>> {
        try await client.searchItems(includeArchived: true, page: page)
    }
}

struct ExportLocations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "locations",
        abstract: "Export all locations.",
        discussion: "Example: estoque export locations stores.csv"
    )

    @OptionGroup var options: ExportOptions

    func run() async throws {
        var used = Set<String>()
        try await options.withClient { client in
            try await options.read(client) {
                try await $0.locations($1)
            } onPage: { locations, _ in
                used.formUnion(locations.flatMap(\.presentFields).map(\.name))
            }
        }
        let later = Location.fields.filter { $0.isLater && used.contains($0.name) }
        try await options.run(ExportRows.locations + later.flatMap(\.columns)) {
            try await $0.locations($1)
        } records: { location, _ in
            [ExportRows.fields(location) + later.flatMap(location.cells)]
        }
    }
}

struct ExportOffers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offers",
        abstract: "Export all offers.",
        discussion: "Example: estoque export offers offers.csv"
    )

    @OptionGroup var attributes: AttributeColumns
    @OptionGroup var options: ExportOptions

    func run() async throws {
        var names = attributes.names
        if names.isEmpty {
            names = try await attributes.names(
                options,
                { try await $0.offers($1) },
                attributes: { $0.attributes }
            )
        }
        try await options.run(ExportRows.offers + AttributeColumns.header(names)) {
            try await $0.offers($1)
        } records: { offer, _ in
            [ExportRows.fields(offer, attributes: names)]
        }
    }
}

struct ExportReservations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reservations",
        abstract: "Export all reservations, with one row for each of their lines.",
        discussion: "Example: estoque export reservations reservations.csv"
    )

    @OptionGroup var options: ExportOptions

    func run() async throws {
        try await options.run(
            ExportRows.reservations,
            hasQuantities: true,
            later: ExportRows.laterOfReservations
        ) { client, page in
            try await client.reservations(page)
        } records: {
            ExportRows.fields($0, $1)
        }
    }
}

struct ExportJournal: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "journal",
        abstract: "Export the journal, oldest first, with one row for each stock movement.",
        discussion: """
            The export stops at the position that the ledger had reached when the export began.

            Example: estoque export journal journal.csv --from 2026-11-01 --until 2026-12-01
            """
    )

    @Option(help: "Export only changes at or after this time.", transform: TimeArgument.parsed)
    var from: TimeArgument?

    @Option(help: "Export only changes before this time.", transform: TimeArgument.parsed)
    var until: TimeArgument?

    @OptionGroup var options: ExportOptions

    func run() async throws {
        let from = try await options.connection.localTime(from)
        let until = try await options.connection.localTime(until)
        for note in [from, until].compactMap({ $0?.note }) { Terminal.err(note) }
        var end: Position?
        try await options.run(ExportRows.journal, hasQuantities: true) { client, page in
            var found = try await client.history(
                HistoryQuestion(
                    .all,
                    oldestFirst: true,
                    from: from?.time,
                    until: until?.time,
                    pageSize: page.size,
                    pageToken: page.token,
                    minPosition: page.minPosition
                ),
                timeout: page.timeout
            )
            // Stop at the first page's position, because a busy cluster may write faster than the export reads.
            let last = end ?? found.position
            end = last
            if let later = found.value.rows.firstIndex(where: { $0.position > last }) {
                found.value = Page(rows: Array(found.value.rows[..<later]), nextPageToken: nil)
            }
            return found
        } records: { entry, _ in
            ExportRows.fields(entry)
        }
    }
}
