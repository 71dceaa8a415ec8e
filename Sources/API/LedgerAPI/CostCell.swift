package import Ledger

/// One value of a report's row, which JSON, CSV files and tables each format in their own way.
package struct CostCell: Sendable {
    package enum Value: Sendable {
        case text(String)
        case count(Int64)
        case quantity(Quantity, Measure)
        case amount(Int64?)
    }

    /// The key in JSON, such as `costOfSales`.
    package let key: String
    package let value: Value

    init(_ key: String, _ value: Value) { (self.key, self.value) = (key, value) }

    /// The name of the column in a file, such as `cost_of_sales`.
    package var column: String {
        key.map { $0.isUppercase ? "_" + $0.lowercased() : "\($0)" }.joined()
    }
}

/// The figures of a report's row.
package protocol CostCells: Equatable, Sendable {
    init()
    /// Returns the cells of a row about one item with this measure, or with nil, of a sum over several items.
    func cells(_ measure: Measure?) -> [CostCell]
}

extension StockWorth: CostCells {
    package func cells(_ measure: Measure?) -> [CostCell] {
        let amounts = [
            CostCell("value", .amount(value)), CostCell("inTransit", .amount(inTransit)),
        ]
        guard let measure else {
            return amounts + [CostCell("uncostedLevels", .count(uncostedLevels))]
        }
        return [
            CostCell("onHand", .quantity(onHand, measure)),
            CostCell("uncostedUnits", .quantity(uncostedUnits, measure)),
            CostCell("unitCost", .amount(unitCost(measure))),
        ] + amounts
    }
}

extension CostFigures: CostCells {
    package func cells(_ measure: Measure?) -> [CostCell] {
        let amounts: KeyValuePairs = [
            "revenue": revenue, "costOfSales": costOfSales, "margin": margin,
            "uncostedRevenue": uncostedRevenue, "unpricedCost": unpricedCost,
            "shrinkage": shrinkage, "writeOffs": writeOffs, "adjustments": adjustments,
            "lostInTransit": lostInTransit, "opening": opening, "purchases": purchases,
            "transfers": transfers, "differences": differences,
        ]
        return amounts.map { CostCell($0.key, .amount($0.value)) }
    }
}

extension CostRow where Figures: CostCells {
    /// Returns the row's names, followed by its figures.
    package func cells(by grouping: CostGrouping) -> [CostCell] {
        var names: [CostCell] = []
        if grouping == .day { names.append(CostCell("day", .text(day?.description ?? ""))) }
        if grouping.hasItem {
            names += [CostCell("sku", .text(sku?.text ?? "")), CostCell("title", .text(title))]
        }
        if grouping.hasLocation {
            names += [
                CostCell("location", .text(location?.text ?? "")), CostCell("name", .text(name)),
            ]
        }
        return names + figures.cells(grouping.hasItem ? measure : nil)
    }

    /// Returns the header of a CSV file.
    package static func columns(by grouping: CostGrouping) -> [String] {
        CostRow(Figures()).cells(by: grouping).map(\.column) + (grouping.hasItem ? ["unit"] : [])
            + ["currency"]
    }

    /// Returns the row's record in a CSV file, given the functions that format an amount and protect a text.
    package func record(
        by grouping: CostGrouping,
        currency: String,
        amount: (Int64) -> String,
        text: (String) -> String
    ) -> [String] {
        let values = cells(by: grouping).map { cell in
            switch cell.value {
            case .text(let value): text(value)
            case .count(let count): "\(count)"
            case .quantity(let quantity, let measure): measure.text(quantity)
            case .amount(let value): value.map(amount) ?? ""
            }
        }
        return values + (grouping.hasItem ? [measure.unit] : []) + [currency]
    }
}
