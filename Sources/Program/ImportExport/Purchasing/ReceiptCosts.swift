import Ledger
import ProcessSupport
import Tabular

/// Reads the costs in a stock file of receipts.
///
/// A column that is named just `cost` isn't read, because it may be for a unit or for the line.
struct ReceiptCosts: Sendable {
    static let columns: [TableColumn] = [
        .optional("unit_cost", TableColumn.unitCostNames),
        .optional("total_cost", ["linecost", "custototal", "costototal", "costetotal"]),
        .currency,
    ]
    static let costs = ["unit_cost", "total_cost"]

    private let cells: PurchasingCells

    /// Returns nil if the file has no costs.
    init?(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        cells = PurchasingCells(header, format)
        guard Self.costs.contains(where: cells.has) else { return nil }
        guard cells.has("receive") else {
            throw FileError("costs are allowed only together with the column receive")
        }
    }

    var numbers: [NumberField] { cells.amounts("unit_cost", "total_cost") }

    /// Returns the total cost of a line, or nil if it has none.
    func cost(of line: StockLine, _ row: TableRow) throws(Rejection) -> Money? {
        try cells.total(
            "total_cost",
            row,
            of: line.quantity,
            in: line.quantity,
            cells.format.measures[line.sku],
            currency: cells.currency(row)
        )
    }
}

extension TableHeader {
    /// Leaves out the costs of a stock file that isn't a delivery, so that one file can serve both imports.
    mutating func leaveOutOpeningCosts(_ map: ColumnMap) {
        guard index(of: "receive") == nil else { return }
        for column in ReceiptCosts.costs.compactMap(index(of:))
        where map.meaning(of: texts[column]) == nil {
            leaveOut(
                column,
                because: "only a delivery has costs; import the file as opening-costs too"
            )
        }
    }
}
