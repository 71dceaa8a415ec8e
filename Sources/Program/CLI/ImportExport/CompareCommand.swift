import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import JSON
import Ledger
import LedgerClient
import ProcessSupport
import Tabular

struct CompareCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare",
        abstract: "Compare another system's stock export with the ledger, store by store.",
        discussion: """
            The file has the columns sku, location and quantity, and is read as an import reads its files. The report \
            says what that system showed that wasn't there, and what it hid, in units and at today's prices. An item \
            that the file lacks counts as shown with 0, at the stores that the file has. The command changes nothing.

            Example: estoque compare web-stock.csv --as-of '2026-11-25 18:00' --details differences.xlsx
            """
    )

    @Argument(
        help: "The CSV file or workbook (.xlsx); - is standard input.",
        completion: .file(extensions: ["csv", "xlsx"])
    )
    var file: String

    @Option(
        help: ArgumentHelp("The time at which the file was exported.", valueName: "time"),
        transform: TimeArgument.parsed
    )
    var asOf: TimeArgument

    @Flag(
        help: """
            Compare with the units that could be sold in the store. By default, only those that were available online \
            count, which leaves out safety stock and the locations that don't sell online.
            """
    )
    var sellable = false

    @Flag(help: "Compare with all units on the shelf, also the reserved and damaged ones.")
    var onHand = false

    @Option(
        help: ArgumentHelp("List each difference in this CSV file or workbook.", valueName: "file"),
        completion: .file(extensions: ["csv", "xlsx"])
    )
    var details: String?

    @Option(
        help: ArgumentHelp(
            "Say which column is which, such as Saldo=quantity; repeat the option for several.",
            valueName: "name=column"
        )
    )
    var map: [String] = []

    @Option(help: ArgumentHelp("The workbook's sheet (default: the first).", valueName: "name"))
    var sheet: String?

    @OptionGroup var text: EncodingOption

    @Option(help: "The decimal separator that the file uses.")
    var decimal: DecimalSign?

    @Flag(help: "Compare even if some lines can't be read; their items then count as not shown.")
    var acceptRefused = false

    @OptionGroup var connection: ConnectionOptions

    /// The maximum number of refused lines, or of unknown SKUs, that are named.
    private static let examplesMax = 10

    func validate() throws {
        guard !(onHand && sellable) else {
            throw ValidationError("--on-hand and --sellable exclude each other: choose one")
        }
        for text in map { _ = try ColumnMap.parsed(text) }
    }

    mutating func run() async throws {
        asOf = try await connection.localTime(asOf) ?? asOf
        guard asOf.time <= .now else {
            throw ValidationError("--as-of \(asOf.time.text) is in the future: check its time zone")
        }
        if let note = asOf.note { Terminal.err(note) }
        try await ImportJob.reportingFailures(as: connection.output) {
            let table = try await ImportJob.onThread { [file, sheet, encoding = text.encoding] in
                try TableFile(file, sheet: sheet, encoding: encoding)
            }
            try await connection.withClient { client in
                let position = try await client.position()
                let locations = try await client.locations(from: position)
                let measures = try await client.allMeasures()
                let analysis = try await self.analysis(of: table, measures, client.allAliases())
                let entries = try FileEntries(
                    table.input,
                    analysis,
                    locationNames: LocationNames(locations),
                    measures: measures,
                    importID: nil,
                    limits: ImportLimits()
                )
                let shown = try await ShownStock(entries, known: Set(locations.map(\.id)))
                try check(shown)
                let comparison = try await compare(
                    shown,
                    client,
                    position,
                    hasUnits: !measures.isEmpty
                )
                let late = try await lateStores(among: shown.locations, client)
                report(comparison, late: late, understood: analysis.understood)
                    .print(as: connection.output)
            }
        }
    }

    private func analysis(
        of table: TableFile,
        _ measures: Measures,
        _ aliases: [SKU: SKU]
    ) async throws -> FileAnalysis<ShownStockRows> {
        var columns = ColumnMap()
        for (name, meaning) in try map.map(ColumnMap.parsed) { columns.add(name, meaning) }
        var options = FileOptions(columns: columns, decimal: decimal)
        options.measures = measures
        return try await ImportJob.onThread { [options] in
            try FileAnalysis<ShownStockRows>(of: table.input, options)
                .resolving(aliases, in: table.input)
        }
    }

    private func check(_ shown: ShownStock) throws {
        for line in shown.refused.prefix(Self.examplesMax) { Terminal.err(Printable.text(line)) }
        guard shown.refused.isEmpty || acceptRefused else {
            throw CommandFailure(
                "\(shown.refused.count) of the lines can't be read, which would distort the report: fix them, "
                    + "or add --accept-refused"
            )
        }
        guard !shown.locations.isEmpty else { throw CommandFailure("the file lists no stock") }
    }

    private func compare(
        _ shown: ShownStock,
        _ client: EstoqueClient,
        _ position: Position,
        hasUnits: Bool
    ) async throws -> StockComparison {
        let numbers = ["shown", "ledger", "difference", "price"]
        var list = try details.map { try RecordFile($0, numberColumns: Set(numbers)) }
        try list?.write(
            ["sku", "location"] + numbers + (hasUnits ? ["currency", "unit"] : ["currency"])
        )
        let comparison = try await StockComparison(
            shown,
            with: client,
            from: position,
            asOf: asOf.time,
            basis: onHand ? .onHand : sellable ? .sellable : .available
        ) { level in
            var record = [level.sku.text, level.location.text]
            record += [level.shown, level.actual, level.shown - level.actual].map(
                level.measure.text
            )
            record += [level.price?.number ?? "", level.price?.currency ?? ""]
            try list?.write(hasUnits ? record + [level.measure.unit] : record)
        }
        try list?.close()
        guard !comparison.total.isTooLarge else {
            throw CommandFailure(
                "the differences add up to 10^18 or more, which is too large to show: check the quantities and "
                    + "prices in the list that --details writes"
            )
        }
        return comparison
    }

    /// Returns the stores whose sales the ledger doesn't know up to `--as-of`.
    private func lateStores(
        among locations: Set<LocationID>,
        _ client: EstoqueClient
    ) async throws -> [LocationID] {
        let stores = try await PageRequest.large().allRows { try await client.stores($0) }
        let late = stores.map(\.agent).filter { $0.knownThrough < asOf.time }.map(\.location)
        return late.filter(locations.contains)
    }

    private func report(
        _ result: StockComparison,
        late: [LocationID],
        understood: String?
    ) -> Report {
        let stores = result.gaps.sorted { $0.key < $1.key }.map {
            (name: $0.key.text, gap: $0.value)
        }
        let total = result.total
        var notes = [
            "Items shown in stock that were sold out: \(total.overstated.wrongAvailability). "
                + "Items shown as sold out that were in stock: \(total.hidden.wrongAvailability)."
        ]
        if !result.unknownSKUs.isEmpty {
            let examples = result.unknownSKUs.prefix(Self.examplesMax).map(\.text)
            notes.append(
                "SKUs left out because the ledger doesn't have them: \(result.unknownSKUs.count), such as "
                    + examples.joined(separator: ", ") + "."
            )
        }
        if !late.isEmpty {
            notes.append(
                "The ledger may lack sales of these stores, which haven't reported up to that time: "
                    + late.map(\.text).joined(separator: ", ") + "."
            )
        }
        let table = Table(
            of: stores + [(name: "all stores", gap: total)],
            .left("STORE") { Table.Cell($0.name) },
            .right("ITEMS") { "\($0.gap.levels)" },
            .right("WRONG") { "\($0.gap.overstated.levels + $0.gap.hidden.levels)" },
            .right("SHOWN, NOT THERE") { $0.gap.overstated.unitsCell },
            .right("WORTH") { $0.gap.overstated.valueCell },
            .right("THERE, NOT SHOWN") { $0.gap.hidden.unitsCell },
            .right("WORTH") { $0.gap.hidden.valueCell }
        )
        return Report(
            json: [
                "asOf": .string(asOf.time.text),
                "stores": .array(stores.map { ["location": .string($0.name)] + $0.gap.json }),
                "total": total.json,
                "unknownSKUs": .array(result.unknownSKUs.map { .string($0.text) }),
                "lateStores": .array(late.map { .string($0.text) }),
            ],
            tables: [table],
            notes: notes + (understood.map { [$0] } ?? [])
        )
    }
}

extension StockGap {
    fileprivate var json: JSONValue {
        ["items": .integer(Int64(levels)), "overstated": overstated.json, "hidden": hidden.json]
    }
}

extension StockGap.Side {
    private var amounts: [Money] {
        value.sorted { $0.key < $1.key }.map { Money(amount: $1, currency: $0) }
    }

    private var quantities: [(measure: Measure, steps: Quantity)] {
        measured.sorted { ($0.key.unit, $0.key.decimals) < ($1.key.unit, $1.key.decimals) }
            .map { ($0.key, $0.value) }
    }

    fileprivate var unitsCell: Table.Cell {
        let pieces = units > 0 || measured.isEmpty ? ["\(units)"] : []
        let texts = pieces + quantities.map { $0.measure.label($0.steps) }
        return Table.Cell(texts.joined(separator: " + "))
    }

    fileprivate var valueCell: Table.Cell { Table.Cell(amounts.isEmpty ? "-" : amounts.text) }

    fileprivate var json: JSONValue {
        let json: JSONValue = [
            "items": .integer(Int64(levels)), "units": .integer(units),
            "value": .array(amounts.map(\.json)),
            "wrongAvailability": .integer(Int64(wrongAvailability)),
        ]
        guard !measured.isEmpty else { return json }
        return json + [
            "measured": .array(quantities.map { $0.measure.json(["quantity": $0.steps]) })
        ]
    }
}
