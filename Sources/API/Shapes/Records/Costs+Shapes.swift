import CSVText
import JSON
package import Ledger
package import LedgerAPI

/// The figures of a report about costs.
package protocol ShapedCosts: ReportedCosts {
    /// Returns the figures of a row about one item, or of a sum over several.
    @PropertyList<CostRow<Self>>
    static func properties(ofOneItem: Bool) -> [Property<CostRow<Self>>]
}

extension StockWorth: ShapedCosts {
    package static func properties(ofOneItem: Bool) -> [Property<CostRow<Self>>] {
        if ofOneItem {
            Property("onHand", .quantity) { $0.figures.onHand }
            Property("uncostedUnits", .quantity) { $0.figures.uncostedUnits }
            Property("unitCost", .unitCost) { $0.figures.unitCost($0.measure) }
        }
        Property("value", .amount) { $0.figures.value }
        Property("inTransit", .amount) { $0.figures.inTransit }
        if !ofOneItem { Property("uncostedLevels", .integer) { $0.figures.uncostedLevels } }
    }
}

extension CostFigures: ShapedCosts {
    package static func properties(ofOneItem: Bool) -> [Property<CostRow<Self>>] {
        Property("revenue", .amount) { $0.figures.revenue }
        Property("costOfSales", .amount) { $0.figures.costOfSales }
        Property("margin", .amount) { $0.figures.margin }
        Property("uncostedRevenue", .amount) { $0.figures.uncostedRevenue }
        Property("unpricedCost", .amount) { $0.figures.unpricedCost }
        Property("shrinkage", .amount) { $0.figures.shrinkage }
        Property("writeOffs", .amount) { $0.figures.writeOffs }
        Property("adjustments", .amount) { $0.figures.adjustments }
        Property("lostInTransit", .amount) { $0.figures.lostInTransit }
        Property("opening", .amount) { $0.figures.opening }
        Property("purchases", .amount) { $0.figures.purchases }
        Property("transfers", .amount) { $0.figures.transfers }
        Property("differences", .amount) { $0.figures.differences }
    }
}

extension CostRow where Figures: ShapedCosts {
    /// Returns the shape of a report's rows, or without a grouping, of its total.
    ///
    /// A row that `isGrouped` adds up several items, and so has no quantities.
    package static func shape(
        by grouping: CostGrouping?,
        isGrouped: Bool = false,
        in currency: String? = nil
    ) -> Shape<Self> {
        Shape(measure: \.measure, currency: constant(currency)) {
            if grouping == .day { Property("day", .text) { $0.day?.description ?? "" } }
            if isGrouped { Property("group", .text) { $0.group } }
            if grouping?.hasItem == true {
                Property("sku", .text) { $0.sku?.text ?? "" }
                Property("title", .text) { $0.title }
            }
            if grouping?.hasLocation == true {
                Property("location", .text) { $0.location?.text ?? "" }
                Property("name", .text) { $0.name }
            }
            Figures.properties(ofOneItem: grouping?.hasItem == true && !isGrouped)
            Property.measure
        }
    }

    /// Returns the shape of the rows in a CSV file, whose names are in snake case.
    package static func fileShape(
        by grouping: CostGrouping,
        isGrouped: Bool = false,
        in currency: String?
    ) -> Shape<Self> {
        let figures = shape(by: grouping, isGrouped: isGrouped).without(
            grouping.hasItem && !isGrouped ? ["decimals"] : ["unit", "decimals"]
        )
        let names = figures.properties.map { ($0.name, $0.words.joined(separator: "_")) }
        return Shape(measure: \.measure, currency: constant(currency)) {
            figures.only(names.map(\.0), renaming: Dictionary(uniqueKeysWithValues: names))
                .properties
            Property("currency", .text, constant(currency))
        }
    }

    private static func constant(_ currency: String?) -> @Sendable (Self) -> String {
        { _ in currency ?? "" }
    }
}

extension ValueFormat<Int64> {
    /// An amount in a report, which names its currency once for all rows.
    fileprivate static let amount = Self(
        OpenAPI.int64,
        isNumber: true,
        json: { amount, _ in .integer(amount) },
        label: { MinorUnits.number($0, currency: $1.currency) }
    )
}

extension ValueFormat<Int64?> {
    fileprivate static var unitCost: Self {
        var format = optional(ValueFormat<Int64>.amount.described(as: ["type": "integer"]))
        format.label = { cost, style in
            cost.map { MinorUnits.number($0, currency: style.currency) } ?? "-"
        }
        return format
    }
}
