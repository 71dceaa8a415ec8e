import ArgumentParser
import CLIArguments
import CLIOutput
import CSVText
import JSON
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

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
        _ body: (EstoqueClient, CostSelection, ReadConsistency) async throws -> Value
    ) async throws -> Value {
        let limit = limit ?? (csv || grouping == .day ? nil : Self.defaultLimit)
        let selection = CostSelection(by: grouping, at: location, sku: item, limit: limit)
        let consistency = try reading.readConsistency()
        return try await reading.connection.withClient {
            try await body($0, selection, consistency)
        }
    }

    /// Prints a report; a table has only the amounts in `shown`, if that is given.
    func print<Figures: CostCells>(
        _ report: CostReport<Figures>,
        by grouping: CostGrouping,
        showing shown: Set<String>? = nil,
        members: JSONValue = [:],
        notes: [String] = []
    ) {
        let currency = report.currency ?? ""
        guard !csv else { return Self.printCSV(report.rows, by: grouping, currency) }
        func isShown(_ cell: CostCell) -> Bool {
            guard case .amount = cell.value else { return true }
            return shown?.contains(cell.key) ?? true
        }
        let header = CostRow(Figures()).cells(by: grouping).filter(isShown)
        var table = Table(
            columns: header.map { ($0.title.uppercased(), $0.isText ? .left : .right) }
        )
        for row in report.rows {
            table.add(
                row: row.cells(by: grouping).filter(isShown).map { Table.Cell($0.text(currency)) }
            )
        }
        let total = report.total.cells(nil)
        let totals = total.filter(isShown).map { "\($0.title) \($0.text(currency))" }.joined(
            separator: ", "
        )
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
            "by": .string("\(grouping)"), "currency": .text(report.currency), "total": total.json,
            "rowCount": .integer(Int64(report.rowCount)),
            "rows": .array(report.rows.map { $0.cells(by: grouping).json + $0.measure.members }),
            "position": .number(report.position.rawValue),
            "historyStart": .text(report.historyStart?.text),
        ]
        Report(json: members + json, tables: [table], notes: notes).print(
            as: reading.connection.output
        )
    }

    private static func printCSV<Figures: CostCells>(
        _ rows: [CostRow<Figures>],
        by grouping: CostGrouping,
        _ currency: String
    ) {
        var bytes = CSVRecord.byteOrderMark
        CSVRecord.append(CostRow<Figures>.columns(by: grouping), to: &bytes)
        for row in rows {
            let record = row.record(
                by: grouping,
                currency: currency,
                amount: { MinorUnits.number($0, currency: currency) },
                text: { FormulaGuard.cell($0) }
            )
            CSVRecord.append(record, to: &bytes)
        }
        // Printing adds the last line feed again.
        Terminal.out(String(decoding: bytes.dropLast(), as: UTF8.self))
    }
}

/// The options of the reports about a period.
struct CostPeriodOptions: ParsableArguments {
    @Option(
        help: "What each row sums up: store, product, level or day.",
        transform: CostGrouping.parsed
    )
    var by = CostGrouping.store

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
        let costs = try await options.read(by: by) {
            try await $0.costs($1, from: from, to: to, onlyShrinkage: onlyShrinkage, $2)
        }
        let (before, after) = (costs.valueBefore, costs.valueAfter)
        let amounts = [before, after].map {
            MinorUnits.number($0, currency: costs.report.currency ?? "")
        }
        options.print(
            costs.report,
            by: by,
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

extension CostCell {
    fileprivate var title: String { String(column.map { $0 == "_" ? " " : $0 }) }

    fileprivate var isText: Bool {
        if case .text = value { true } else { false }
    }

    fileprivate func text(_ currency: String) -> String {
        switch value {
        case .text(let text): text
        case .count(let count): "\(count)"
        case .quantity(let quantity, let measure): measure.label(quantity)
        case .amount(let amount): amount.map { MinorUnits.number($0, currency: currency) } ?? "-"
        }
    }
}

extension [CostCell] {
    fileprivate var json: JSONValue {
        .object(
            map { cell in
                switch cell.value {
                case .text(let text): .init(name: cell.key, value: .string(text))
                case .count(let count): .init(name: cell.key, value: .integer(count))
                case .quantity(let quantity, let measure):
                    .init(name: cell.key, value: measure.json(quantity))
                case .amount(let amount):
                    .init(name: cell.key, value: amount.map { .integer($0) } ?? .null)
                }
            }
        )
    }
}
