package import Ledger
import LedgerClient
package import Tabular

/// Maps the rows of a file of opening costs, `sku[,location],unit_cost[,currency]`.
///
/// Without a column of locations, an item's cost applies wherever it has uncosted stock.
package struct OpeningCostRows: RowMapping {
    package static let kind = "opening-costs"
    package static let columns: [TableColumn] = [
        .sku, .optional("location", TableColumn.location.alsoCalled),
        TableColumn(
            name: "unit_cost",
            alsoCalled: ["averagecost", "customedio", "costopromedio", "costemedio"]
                + TableColumn.unitCostNames
                + ["cost", "custo", "costo", "coste", "costprice", "precodecusto", "preciodecosto"]
        ),
        .currency, .shown("title"), .shown("on_hand"), .shown("uncosted_units"), .shown("unit"),
    ]

    private let cells: PurchasingCells
    /// The currency of the first cost that the import sends, which becomes that of a ledger that has none.
    private var firstCurrency: String?
    private var linesWithoutStock = 0

    package init(_ header: TableHeader, _ format: FieldFormat) {
        cells = PurchasingCells(header, format)
    }

    package var subject: [Int] { cells.indexes("sku", "location") }
    package var numbers: [NumberField] { cells.amounts("unit_cost") }

    package func skips(_ row: TableRow) -> Bool { !cells.hasAmount("unit_cost", row) }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let sku = try cells.sku(row)
        // Without the column, `plan` fills in the locations.
        let location = cells.has("location") ? try cells.location(row) : LocationID(unchecked: "-")
        let currency = cells.currency(row, else: cells.state.costCurrency ?? "")
        guard let cost = try cells.exactCost("unit_cost", row, currency: currency) else {
            throw Rejection(.invalidPrice, "unit_cost is empty")
        }
        let line = SetOpeningCost.Line(sku: sku, location: location, cost: cost.cost, per: cost.per)
        return .setOpeningCost(SetOpeningCost(lines: [line]))
    }
}

extension OpeningCostRows: PurchasingRows {
    static let needsWholeFile = false

    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws {
        let report = try await client.stockValue(CostSelection(by: .level), .linearizable)
        state.costCurrency = report.currency
        for row in report.rows where row.figures.onHand != 0 {
            guard let sku = row.sku, let location = row.location else { continue }
            state.stock[sku, default: []].append((location, row.figures.uncostedUnits != 0))
        }
    }

    var note: String? {
        guard linesWithoutStock > 0 else { return nil }
        return
            "Lines without stock on hand are passed over (\(linesWithoutStock)): import the stock before its costs."
    }

    mutating func plan(_ entries: [ImportEntry]) -> [PlannedEntry] { entries.map { plan($0) } }

    private mutating func plan(_ entry: ImportEntry) -> PlannedEntry {
        guard case .setOpeningCost(let edit)? = entry.command else { return PlannedEntry(entry) }
        let line = edit.lines[0]
        let isEverywhere = !cells.has("location")
        let stock = (cells.state.stock[line.sku] ?? []).filter {
            isEverywhere || $0.location == line.location
        }
        guard !stock.isEmpty else {
            linesWithoutStock += 1
            return PlannedEntry(entry, .skipped)
        }
        let locations = stock.filter { $0.lacksCost }.map { $0.location }.sorted()
        guard !locations.isEmpty else { return PlannedEntry(entry, .alreadyThere) }
        let setting = cells.format.ledgerCurrency.isEmpty ? nil : cells.format.ledgerCurrency
        let currency = cells.state.costCurrency ?? setting ?? firstCurrency ?? line.cost.currency
        firstCurrency = currency
        guard line.cost.currency == currency else {
            let message =
                "the cost is in \(line.cost.currency), but all costs must be in \(currency): convert it"
            return PlannedEntry(entry, .refused(Rejection(.invalidPrice, message)))
        }
        let lines = locations.map {
            SetOpeningCost.Line(sku: line.sku, location: $0, cost: line.cost, per: line.per)
        }
        let cost = UnitCost(of: line.per, .piece, costing: line.cost)
        let record = PlannedEntry.Record(
            noun: "cost",
            name: line.sku.text + (locations.count == 1 ? " @ \(locations[0])" : ""),
            next: [("unit_cost", "\(cost.number) \(currency)")],
            present: [("unit_cost", "-")]
        )
        return PlannedEntry(entry, .setOpeningCost(SetOpeningCost(lines: lines)), record)
    }
}
