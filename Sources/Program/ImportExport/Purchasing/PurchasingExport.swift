import CLIOutput
package import Ledger
import LedgerAPI

/// The columns and rows of the exports of suppliers, purchase orders, minimums and costs, which can all be imported.
package enum PurchasingExport {
    package static let suppliers = [
        "supplier", "name", "tax_id", "contact", "currency", "lead_days", "tolerance",
    ]
    package static let supplierItems = [
        "supplier", "sku", "title", "code", "pack_size", "unit", "pack_unit", "pack_cost",
        "currency",
    ]
    package static let minimums = ["sku", "title", "location", "minimum", "maximum", "unit"]
    package static let orders = [
        "order", "supplier", "location", "state", "expected", "note", "sku", "quantity",
        "received", "open", "unit", "cost", "currency", "unit_cost", "returned",
    ]
    package static let openingCosts = [
        "sku", "title", "location", "on_hand", "uncosted_units", "unit", "unit_cost", "currency",
    ]

    /// The names of the numeric columns.
    package static let numbers: Set = [
        "lead_days", "tolerance", "pack_size", "pack_cost", "minimum", "maximum", "quantity",
        "received", "open", "cost", "uncosted_units", "unit_cost",
    ]

    package static func fields(_ supplier: Supplier) -> [String] {
        [
            supplier.id.text, supplier.name, supplier.taxID, supplier.contact, supplier.currency,
            "\(supplier.leadDays)", "\(supplier.tolerance)",
        ]
    }

    package static func fields(_ row: ListedSupplierItem) -> [String] {
        [
            row.supplier.text, row.item.sku.text, row.title, row.item.code,
            row.measure.text(row.item.packSize), row.measure.unit, row.item.packUnit,
            UnitCost(ofPack: row.item, currency: row.currency)?.number ?? "", row.currency,
        ]
    }

    package static func fields(_ row: ListedReorderPoint) -> [String] {
        [
            row.point.sku.text, row.title, row.point.location.text,
            row.measure.text(row.point.minimum), row.measure.text(row.point.maximum),
            row.measure.unit,
        ]
    }

    /// Returns one row for each line of an order.
    package static func fields(_ order: PurchaseOrder) -> [[String]] {
        let head: [String] = [
            order.id.description, order.supplier.text, order.location.text, order.state.word,
            order.expected?.description ?? "", order.note,
        ]
        return order.lines.map { line -> [String] in
            let quantities = [line.ordered, line.received, line.open].map(line.measure.text)
            let cost = line.cost.map { Money(amount: $0, currency: order.currency) }
            let unitCost = cost.flatMap {
                line.ordered > 0 ? UnitCost(of: line.ordered, line.measure, costing: $0) : nil
            }
            let tail: [String] = [
                line.measure.unit, cost?.number ?? "", order.currency, unitCost?.number ?? "",
                line.measure.text(line.returned),
            ]
            return head + [line.sku.text] + quantities + tail
        }
    }

    /// Returns a level's row, whose cost is left to be filled in if any of its units lacks one.
    package static func fields(_ row: CostRow<StockWorth>, currency: String) -> [String] {
        let stock = row.figures
        var cost = ""
        if stock.uncostedUnits == 0, stock.onHand != 0 {
            let value = Money(amount: abs(stock.value), currency: currency)
            cost = UnitCost(of: abs(stock.onHand), row.measure, costing: value).number
        }
        return [
            row.sku?.text ?? "", row.title, row.location?.text ?? "",
            row.measure.text(stock.onHand),
            row.measure.text(stock.uncostedUnits), row.measure.unit, cost, currency,
        ]
    }
}
