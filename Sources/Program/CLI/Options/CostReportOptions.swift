import ArgumentParser
import CLIArguments
import CLIOutput
import CSVText
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Shapes

/// The options that all reports about costs share, and the printing of those reports.
struct CostReportOptions: ParsableArguments {
    private static let defaultLimit = 100

    @Option(
        name: .customLong("at"),
        help: ArgumentHelp("Show only this location.", valueName: "location")
    )
    var location: LocationID?

    @Option(help: ArgumentHelp("Show only this item.", valueName: "sku"))
    var item: SKU?

    @Option(
        help: ArgumentHelp(
            "Show at most this many rows. Default: \(defaultLimit), or all with --csv.",
            valueName: "rows"
        )
    )
    var limit: Int?

    @Flag(help: "Print a CSV file with all columns.")
    var csv = false

    @OptionGroup var reading: ReadOptions

    func validate() throws {
        guard limit ?? 1 > 0 else { throw ValidationError("--limit must be at least 1") }
    }

    func read<Value>(
        by grouping: CostGrouping,
        group: ItemGrouping? = nil,
        _ body: (EstoqueClient, CostSelection, ReadConsistency) async throws -> Value
    ) async throws -> Value {
        guard group == nil || grouping == .product else {
            throw ValidationError("--group adds up items, so it needs --by product")
        }
        let limit = limit ?? (csv || grouping == .day ? nil : Self.defaultLimit)
        let selection = CostSelection(
            by: grouping,
            group: group,
            at: location,
            sku: item,
            limit: limit
        )
        let consistency = try reading.readConsistency()
        return try await reading.connection.withClient {
            try await body($0, selection, consistency)
        }
    }

    /// Prints a report; a table has only the figures in `shown`, if that is given.
    func print<Figures: ShapedCosts>(
        _ report: CostReport<Figures>,
        by grouping: CostGrouping,
        group: ItemGrouping? = nil,
        showing shown: Set<String>? = nil,
        members: JSONValue = [:],
        notes: [String] = []
    ) {
        let isGrouped = group != nil
        guard !csv else {
            return Self.printCSV(
                report.rows,
                CostRow.fileShape(by: grouping, isGrouped: isGrouped, in: report.currency)
            )
        }
        let shape = CostRow<Figures>.shape(by: grouping, isGrouped: isGrouped, in: report.currency)
        let (total, totalShape) = (
            CostRow(report.total), CostRow<Figures>.shape(by: nil, in: report.currency)
        )
        func columns(of shape: Shape<CostRow<Figures>>) -> [Property<CostRow<Figures>>] {
            shape.without(["unit", "decimals"]).properties.filter {
                !$0.isNumber || shown?.contains($0.name) != false
            }
        }
        let table = Table(
            of: report.rows,
            as: shape,
            showing: columns(of: shape).map { .property($0.name) }
        )
        let totals = columns(of: totalShape).map {
            "\($0.words.joined(separator: " ")) \(totalShape.label($0, total, .commandLine()))"
        }.joined(separator: ", ")
        var notes =
            [
                report.currency.map { "Total in \($0): \(totals)" }
                    ?? "The ledger has no costs yet; see 'estoque cost set'."
            ] + notes
        if report.rowCount > report.rows.count {
            notes.append(
                "\(report.rows.count) of \(report.rowCount) rows are shown; use --limit or --csv for more."
            )
        }
        if let start = report.historyStart {
            notes.append("This node's history starts at \(start.text).")
        }
        let json: JSONValue = [
            "by": .string("\(grouping)"), "currency": .text(report.currency),
            "total": totalShape.json(total, .commandLine()),
            "rowCount": .integer(Int64(report.rowCount)),
            "rows": .array(report.rows.map { shape.json($0, .commandLine()) }),
            "position": .number(report.position.rawValue),
            "historyStart": .text(report.historyStart?.text),
        ]
        let named: JSONValue = group.map { ["group": .string($0.description)] } ?? [:]
        Report(json: members + named + json, tables: [table], notes: notes).print(
            as: reading.connection.output
        )
    }

    private static func printCSV<Row>(_ rows: [Row], _ shape: Shape<Row>) {
        var bytes = CSVRecord.byteOrderMark
        CSVRecord.append(shape.headings, to: &bytes)
        for row in rows { CSVRecord.append(shape.cells(row, .commandLine()), to: &bytes) }
        // Printing adds the last line feed again.
        Terminal.out(String(decoding: bytes.dropLast(), as: UTF8.self))
    }
}

/// The option that adds up the rows of several items.
struct ItemGroupOption: ParsableArguments {
    @Option(
        help:
            "With --by product, add up the variants of each product (product), or the items with each value of an option or attribute (attribute:Size).",
        transform: Self.parsed
    )
    var group: ItemGrouping?

    private static func parsed(_ text: String) throws -> ItemGrouping {
        guard let grouping = ItemGrouping(text) else { throw ValidationError(ItemGrouping.rule) }
        return grouping
    }
}

/// The options of the reports about a period.
struct CostPeriodOptions: ParsableArguments {
    @Option(
        help: "What each row sums up: store, product, level or day.",
        transform: CostGrouping.parsed
    )
    var by = CostGrouping.store

    @OptionGroup var items: ItemGroupOption

    @Option(
        help: ArgumentHelp("The first day. Default: 29 days before the last.", valueName: "day"),
        transform: Self.day
    )
    var from: CalendarDate?

    @Option(
        help: ArgumentHelp("The last day. Default: today.", valueName: "day"),
        transform: Self.day
    )
    var to: CalendarDate?

    @OptionGroup var options: CostReportOptions

    func run(onlyShrinkage: Bool, showing shown: Set<String>) async throws {
        let costs = try await options.read(by: by, group: items.group) {
            try await $0.costs($1, from: from, to: to, onlyShrinkage: onlyShrinkage, $2)
        }
        let (before, after) = (costs.valueBefore, costs.valueAfter)
        let amounts = [before, after].map {
            MinorUnits.number($0, currency: costs.report.currency ?? "")
        }
        options.print(
            costs.report,
            by: by,
            group: items.group,
            showing: shown,
            members: [
                "from": .string("\(costs.from)"), "to": .string("\(costs.to)"),
                "valueBefore": .integer(before), "valueAfter": .integer(after),
            ],
            notes: [
                "From \(costs.from) to \(costs.to), the stock's value went from \(amounts[0]) to \(amounts[1])."
            ]
        )
    }

    private static func day(_ text: String) throws -> CalendarDate {
        guard let day = CalendarDate(text) else {
            throw ValidationError("must be a day such as 2026-11-25")
        }
        return day
    }
}

extension CostGrouping {
    static func parsed(_ text: String) throws -> CostGrouping {
        guard let grouping = allCases.first(where: { "\($0)" == text }) else {
            throw ValidationError("must be store, product, level or day")
        }
        return grouping
    }
}

/// The value of `--as-of`: a position, a day, or a time whose zone may be the store's.
enum TypedMoment {
    case exact(ValueMoment)
    case time(TimeArgument)

    init(_ text: String) throws {
        let exact =
            UInt64(text).map { .position(Position($0)) }
            ?? CalendarDate(text).map(ValueMoment.endOf)
        self = try exact.map(Self.exact) ?? .time(TimeArgument.parsed(text))
    }

    func resolved(_ options: CostReportOptions) async throws -> ValueMoment {
        switch self {
        case .exact(let moment): return moment
        case .time(let typed):
            let local = try await options.reading.connection.localTime(typed, at: options.location)
            return .time((local ?? typed).time)
        }
    }
}
