/// What each row of a report about costs sums up.
public enum CostGrouping: UInt8, CaseIterable, Sendable {
    case store = 1
    case product = 2
    /// One item at one location.
    case level = 3
    case day = 4

    package var hasItem: Bool { self == .product || self == .level }
    package var hasLocation: Bool { self == .store || self == .level }
}

/// The moment for which stock is valued.
public enum ValueMoment: Equatable, Sendable {
    case position(Position)
    case time(LogTime)
    /// The end of a day in each location's own time zone.
    case endOf(CalendarDate)
}

/// The value of some stock, in minor units of the ledger's cost currency.
public struct StockWorth: Equatable, Sendable {
    /// The units on hand, which are 0 in a sum over several items.
    public var onHand: Quantity = 0
    /// The units on hand that have no cost, which are 0 in a sum over several items.
    public var uncostedUnits: Quantity = 0
    /// The number of stock levels that have uncosted units.
    public var uncostedLevels: Int64 = 0
    /// The value of the units on hand that have a cost.
    public var value: Int64 = 0
    /// The value of the goods that transfers are bringing.
    public var inTransit: Int64 = 0

    public init() {}

    /// Returns the average cost of one whole unit, or nil if no unit has a cost or the cost is too large.
    public func unitCost(_ measure: Measure) -> Int64? {
        let costed = onHand - uncostedUnits
        guard costed != 0 else { return nil }
        return value.share(measure.one * costed.signum(), of: abs(costed)).ifExact
    }
}

/// The flows of value in a period, in minor units of the ledger's cost currency.
///
/// The stock's value changes by `opening + purchases + transfers − costOfSales − shrinkage + differences`.
public struct CostFigures: Equatable, Sendable {
    /// The value that opening costs gave to uncosted stock.
    public var opening: Int64 = 0
    public var purchases: Int64 = 0
    /// The value that was shipped to the locations, less the value that they shipped.
    public var transfers: Int64 = 0
    /// The cost of the goods that were sold, less that of the goods that were returned.
    public var costOfSales: Int64 = 0
    public var writeOffs: Int64 = 0
    /// The value that counts and corrections found missing, which is negative if they found more.
    public var adjustments: Int64 = 0
    public var lostInTransit: Int64 = 0
    /// The corrections from negative stock and revaluations, which are negative if they lowered the value.
    public var differences: Int64 = 0
    /// The net sales of the units that had a cost.
    public var revenue: Int64 = 0
    /// The net sales of the units that had no cost, which `margin` leaves out.
    public var uncostedRevenue: Int64 = 0
    /// The part of `costOfSales` that has no price in the cost currency, which `margin` leaves out.
    public var unpricedCost: Int64 = 0

    public init() {}

    public var margin: Int64 { revenue.minus(costOfSales).plus(unpricedCost) }
    public var shrinkage: Int64 { writeOffs.plus(adjustments).plus(lostInTransit) }
}

/// One row of a report about costs, whose ``CostGrouping`` decides which of the names are set.
public struct CostRow<Figures: Equatable & Sendable>: Equatable, Sendable {
    public var day: CalendarDate?
    public var sku: SKU?
    public var title = ""
    public var measure = Measure.piece
    public var location: LocationID?
    /// The location's name.
    public var name = ""
    public var figures: Figures

    package init(_ figures: Figures) { self.figures = figures }
}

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
