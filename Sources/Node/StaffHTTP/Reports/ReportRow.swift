import CSVText
import HTTPCommon
import JSON
import Ledger
import Reports

/// A row of a report, as a JSON object and as the records of a CSV file.
struct ReportRow {
    let json: JSONValue
    let records: [[String]]
}

extension ReportRow {
    /// The texts that say what a row is about, under their JSON keys.
    typealias Names = [(key: String, text: String?)]

    static let levelColumns = ["sku", "title", "location", "name"]
    private static let sumColumns = [
        "sales", "units", "returned_units", "gross", "discounts", "refunds", "net",
    ]
    static let salesColumns =
        ["currency"] + sumColumns + ["incomplete", "quantity", "returned_quantity", "unit"]
    static let previousSalesColumns = sumColumns.map { "previous_" + $0 }
    static let idleColumns =
        levelColumns + ["on_hand", "last_sale", "idle_days", "value", "currency", "unit"]
    static let stockoutColumns = levelColumns + ["days_out", "times", "still_out"]
    static let refusedColumns =
        levelColumns + ["requests", "missing_units", "missing_quantity", "unit"]

    init(_ names: Names, _ values: JSONValue, _ records: [[String]]) {
        json = .object(names.map { .init(name: $0.key, value: .text($0.text)) }) + values
        let cells = names.map { FormulaGuard.cell($0.text ?? "") }
        self.records = records.map { cells + $0 }
    }

    /// Creates a row of sales, which has one record for each currency, because amounts in two can't share a column.
    ///
    /// If the row is about one measured item, it also has that item's quantities.
    /// The sums of several items don't tell how many receipts had any of them, so their row doesn't count sales.
    init(
        _ names: Names,
        _ figures: Figures,
        previous: Figures?,
        in measure: Measure,
        isIncomplete: Bool,
        countsSales: Bool = true
    ) {
        func sums(_ part: Takings) -> [String] {
            let amounts = [part.gross, part.discounts, part.refunds, part.net].map {
                part.currency.isEmpty ? "" : MinorUnits.number($0, currency: part.currency)
            }
            return [countsSales ? "\(part.sales)" : "", "\(part.units)", "\(part.returnedUnits)"]
                + amounts
        }
        let currencies = Set((figures.takings + (previous?.takings ?? [])).map(\.currency)).sorted()
        let records = (currencies.isEmpty ? [""] : currencies).map { currency in
            let part = figures[currency]
            var cells = [currency] + sums(part) + ["\(isIncomplete)"]
            cells += measure.cells([part.quantity, part.returnedQuantity])
            return cells + (previous.map { sums($0[currency]) } ?? [])
        }
        var values =
            ["incomplete": .bool(isIncomplete)]
            + figures.json(in: measure, countsSales: countsSales)
        if let previous {
            values += ["previous": previous.json(in: measure, countsSales: countsSales)]
        }
        self.init(names, values, records)
    }

    init(_ label: RowLabel, _ idle: IdleStock) {
        let measure = label.item.measure
        var value: Money? = label.price.map { measure.total(of: idle.onHand, at: $0) }
        if value?.amount.isTooLarge == true { value = nil }
        let valueJSON: JSONValue? = value.map {
            ["amount": .integer($0.amount), "currency": .text($0.currency)]
        }
        let lastSale = idle.lastSale?.rfc3339
        let amount = value.map { MinorUnits.number($0.amount, currency: $0.currency) }
        let values: JSONValue = [
            "onHand": .integer(idle.onHand), "lastSale": .text(lastSale),
            "idleDays": .integer(idle.days), "value": valueJSON ?? .null,
        ]
        self.init(
            label.names,
            values + measure.members(),
            [
                [
                    measure.text(idle.onHand), lastSale ?? "", "\(idle.days)", amount ?? "",
                    value?.currency ?? "", measure.unit,
                ]
            ]
        )
    }

    init(_ label: RowLabel, _ stockout: Stockout) {
        let tenths = (stockout.seconds * 10 + Day.seconds / 2) / Day.seconds
        self.init(
            label.names,
            [
                "secondsOut": .integer(stockout.seconds), "times": .integer(stockout.times),
                "stillOut": .bool(stockout.isStillOut),
            ],
            [["\(tenths / 10).\(tenths % 10)", "\(stockout.times)", "\(stockout.isStillOut)"]]
        )
    }

    init(_ label: RowLabel, _ demand: RefusedDemand) {
        let measure = label.item.measure
        let counts = ["\(demand.requests)", "\(demand.missingUnits)"]
        self.init(
            label.names,
            demand.json(in: measure),
            [counts + measure.cells([demand.missingQuantity])]
        )
    }
}

extension RowLabel {
    var itemNames: ReportRow.Names { [("sku", item.sku?.text ?? ""), ("title", item.title)] }

    var names: ReportRow.Names {
        itemNames + [("location", location?.id.text), ("name", location?.name)]
    }
}

extension Figures {
    init(summing parts: some Sequence<Figures>) {
        self.init()
        for part in parts { add(part) }
    }

    func json(in measure: Measure, countsSales: Bool = true) -> JSONValue {
        let money: [JSONValue] = takings.filter { !$0.currency.isEmpty }.map { part in
            [
                "currency": .text(part.currency), "gross": .integer(part.gross),
                "discounts": .integer(part.discounts), "refunds": .integer(part.refunds),
                "net": .integer(part.net),
            ]
        }
        let count: JSONValue = countsSales ? ["sales": .integer(sales)] : [:]
        let sums: JSONValue = [
            "units": .integer(units),
            "returnedUnits": .integer(returnedUnits), "unpricedUnits": .integer(unpricedUnits),
            "money": .array(money),
        ]
        return count + sums
            + measure.members([
                "quantity": .integer(quantity), "returnedQuantity": .integer(returnedQuantity),
            ])
    }
}

extension RefusedDemand {
    func json(in measure: Measure) -> JSONValue {
        let sums: JSONValue = [
            "requests": .integer(requests), "missingUnits": .integer(missingUnits),
        ]
        return sums + measure.members(["missingQuantity": .integer(missingQuantity)])
    }
}

extension Measure {
    /// Returns the quantities with `unit` and `decimals`, or no members for pieces.
    func members(_ quantities: JSONValue = [:]) -> JSONValue {
        guard isMeasured else { return [:] }
        let names: JSONValue = ["unit": .text(unit), "decimals": .integer(Int64(decimals))]
        return quantities + names
    }

    /// Returns the cells of some quantities and of the unit, which are all empty for pieces.
    fileprivate func cells(_ quantities: [Quantity]) -> [String] {
        quantities.map { isMeasured ? text($0) : "" } + [unit]
    }
}
