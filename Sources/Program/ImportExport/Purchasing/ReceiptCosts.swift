import CLIOutput
import Ledger
import ProcessSupport
import Tabular

/// Reads the costs in a stock file of receipts.
///
/// 0.2.0 ignored these columns, so they are left out if they can't be used, unless the user has mapped them. A column
/// that is named just `cost` isn't read, because it may be for a unit or for the line.
struct ReceiptCosts: Sendable {
    static let columns = [
        column("unit_cost", TableColumn.unitCostNames),
        column("total_cost", ["linecost", "custototal", "costototal", "costetotal"]),
        TableColumn(
            name: "currency",
            isRequired: false,
            alsoCalled: TableColumn.currency.alsoCalled,
            tentativeCheck: {
                $0.isEmpty || Price.isCurrency($0.uppercased()) ? nil : "is not a currency code"
            }
        ),
    ]
    fileprivate static let costs = ["unit_cost", "total_cost"]

    private let cells: PurchasingCells

    /// Returns nil if the file has no costs.
    init?(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        cells = PurchasingCells(header, format)
        guard Self.costs.contains(where: cells.has) else { return nil }
        guard cells.has("receive") else {
            throw FileError("costs are allowed only together with the column receive")
        }
    }

    private static func column(_ name: String, _ alsoCalled: [String]) -> TableColumn {
        var column = TableColumn.optional(name, alsoCalled)
        column.tentativeCheck = { text in
            let isCost = DecimalSign.allCases.contains {
                (try? NumberText(text, $0))?.digits.hasPrefix("-") == false
            }
            return text.isEmpty || isCost ? nil : "is not an amount of at least 0"
        }
        return column
    }

    var numbers: [NumberField] { cells.amounts("unit_cost", "total_cost") }

    /// Returns the total cost of a line, or nil if it has none.
    func cost(of line: StockLine, _ row: TableRow) throws(Rejection) -> Money? {
        try cells.total(
            "total_cost",
            row,
            of: line.quantity,
            cells.format.measures[line.sku],
            currency: cells.currency(row)
        )
    }
}

extension TableHeader {
    /// Leaves out the costs of a stock file that isn't a delivery, or for which nothing names a currency.
    mutating func dropUnusableCosts(_ options: FileOptions) {
        let hasCurrency = options.currency != nil || index(of: "currency") != nil
        for column in ReceiptCosts.costs.compactMap(index(of:))
        where tentative.contains(where: { $0.index == column }) {
            if index(of: "receive") == nil {
                leaveOut(
                    column,
                    because: "only a delivery has costs; import the file as opening-costs too"
                )
            } else if !hasCurrency {
                leaveOut(column, because: "it needs a column currency, or --currency")
            }
        }
    }
}
