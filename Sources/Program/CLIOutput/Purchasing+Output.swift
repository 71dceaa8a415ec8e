package import JSON
package import Ledger
import LedgerAPI

// JSON and tables for purchasing. The keys are those of the HTTP API, but a measured quantity is decimal text.

extension Supplier {
    package var json: JSONValue {
        [
            "supplier": .string(id.text), "name": .string(name), "taxId": .string(taxID),
            "contact": .string(contact), "currency": .string(currency),
            "leadDays": .integer(Int64(leadDays)), "tolerance": .integer(Int64(tolerance)),
            "version": .number(version),
        ]
    }
}

extension ListedSupplierItem {
    package var json: JSONValue {
        [
            "supplier": .string(supplier.text), "sku": .string(item.sku.text),
            "title": .string(title),
            "code": .string(item.code), "packSize": measure.json(item.packSize),
            "packUnit": .string(item.packUnit), "packCost": item.packCost.json,
            "currency": .string(currency),
        ] + measure.members
    }
}

extension PurchaseOrder {
    package var json: JSONValue {
        [
            "order": .string(id.description), "supplier": .string(supplier.text),
            "supplierName": .string(supplierName), "location": .string(location.text),
            "state": .string(state.word), "currency": .string(currency),
            "tolerance": .integer(Int64(tolerance)), "expected": .text(expected?.description),
            "note": .string(note), "created": .string(created.text), "totalCost": totalCost.json,
            "invoices": .array(invoices.map { .string($0.text) }), "version": .number(version),
            "lines": .array(lines.map(\.json)),
        ]
    }
}

extension PurchaseOrderLine {
    fileprivate var json: JSONValue {
        [
            "sku": .string(sku.text), "ordered": measure.json(ordered),
            "surplus": measure.json(surplus),
            "received": measure.json(received), "rejected": measure.json(rejected),
            "cancelled": measure.json(cancelled), "open": measure.json(open),
            "invoiced": measure.json(invoiced), "cost": cost.json,
            "invoicedCost": .integer(invoicedCost),
        ] + measure.members
    }
}

extension Invoice {
    package var json: JSONValue {
        [
            "key": .string(key.text), "supplier": .string(supplier.text),
            "order": .string(order.description),
            "location": .string(location.text), "number": .string(number),
            "issued": .text(issued?.description),
            "total": .integer(total.amount), "currency": .string(total.currency),
            "booked": .string(booked.text),
        ]
    }
}

extension ListedReorderPoint {
    package var json: JSONValue {
        [
            "sku": .string(point.sku.text), "title": .string(title),
            "location": .string(point.location.text),
            "minimum": measure.json(point.minimum), "maximum": measure.json(point.maximum),
        ] + measure.members
    }
}

extension Int64? {
    fileprivate var json: JSONValue { map(JSONValue.integer) ?? .null }

    fileprivate func cell(in currency: String) -> Table.Cell {
        Table.Cell(map { Price(amount: $0, currency: currency).text } ?? "")
    }
}

extension Table {
    package static func suppliers(_ suppliers: [Supplier]) -> Table {
        Table(
            of: suppliers,
            .left("SUPPLIER") { Cell($0.id.text) },
            .left("NAME") { Cell($0.name) },
            .left("TAX ID") { Cell($0.taxID) },
            .left("CURRENCY") { Cell($0.currency) },
            .right("LEAD DAYS") { "\($0.leadDays)" },
            .right("TOLERANCE") { "\($0.tolerance)%" },
            .right("VERSION") { "\($0.version)" }
        )
    }

    package static func supplierItems(_ rows: [ListedSupplierItem]) -> Table {
        Table(
            of: rows,
            .left("SUPPLIER") { Cell($0.supplier.text) },
            .left("SKU") { Cell($0.item.sku.text) },
            .left("TITLE") { Cell($0.title) },
            .left("CODE") { Cell($0.item.code) },
            .right("PACK") { Cell($0.measure.label($0.item.packSize)) },
            .right("PACK COST") { $0.item.packCost.cell(in: $0.currency) }
        )
    }

    package static func purchaseOrders(_ orders: [PurchaseOrder]) -> Table {
        Table(
            of: orders,
            .left("ORDER") { Cell($0.id.description) },
            .left("SUPPLIER") { Cell($0.supplier.text) },
            .left("LOCATION") { Cell($0.location.text) },
            .left("STATE") { Cell($0.state.word, $0.isExpected ? .warning : .plain) },
            .left("EXPECTED") { Cell($0.expected?.description ?? "") },
            .right("COST") { $0.totalCost.cell(in: $0.currency) },
            .right("VERSION") { "\($0.version)" }
        )
    }

    package static func details(_ order: PurchaseOrder) -> [Table] {
        let lines = Table(
            of: order.lines,
            .left("SKU") { Cell($0.sku.text) },
            .right("ORDERED") { Cell($0.measure.label($0.ordered)) },
            .right("INVOICED") { Cell($0.measure.label($0.invoiced)) },
            .right("RECEIVED") { Cell($0.measure.label($0.received)) },
            .right("REJECTED") {
                Cell($0.measure.label($0.rejected), $0.rejected > 0 ? .warning : .plain)
            },
            .right("CANCELLED") { Cell($0.measure.label($0.cancelled)) },
            .right("SURPLUS") { Cell($0.measure.label($0.surplus)) },
            .right("OPEN") { Cell($0.measure.label($0.open)) },
            .right("COST") { $0.cost.cell(in: order.currency) }
        )
        return [.purchaseOrders([order]), lines]
    }

    package static func invoices(_ invoices: [Invoice]) -> Table {
        Table(
            of: invoices,
            .left("KEY") { Cell($0.key.text) },
            .left("NUMBER") { Cell($0.number) },
            .left("SUPPLIER") { Cell($0.supplier.text) },
            .left("ORDER") { Cell($0.order.description) },
            .left("ISSUED") { Cell($0.issued?.description ?? "") },
            .right("TOTAL") {
                Cell(Price(amount: $0.total.amount, currency: $0.total.currency).text)
            }
        )
    }

    package static func reorderPoints(_ rows: [ListedReorderPoint]) -> Table {
        Table(
            of: rows,
            .left("LOCATION") { Cell($0.point.location.text) },
            .left("SKU") { Cell($0.point.sku.text) },
            .left("TITLE") { Cell($0.title) },
            .right("MINIMUM") { Cell($0.measure.label($0.point.minimum)) },
            .right("MAXIMUM") { Cell($0.measure.label($0.point.maximum)) }
        )
    }
}
