import CLIOutput
import Foundation
package import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
package import Tabular

/// Maps the rows of a file of purchase orders, with a row for each line.
///
/// The rows with the same number, supplier and location become one order, wherever they are in the file. An order is
/// imported whole or not at all, because lines can't be added to it once it is placed.
package struct PurchaseOrderRows: RowMapping {
    package static let kind = "purchase-orders"
    package static let columns: [TableColumn] = [
        TableColumn(
            name: "order",
            alsoCalled: [
                "purchaseorder", "po", "ponumber", "ordernumber", "pedido", "pedidodecompra",
                "numerodopedido", "ordemdecompra", "encomenda", "ordendecompra", "orden",
                "numerodepedido", "number", "numero",
            ]
        ),
        .supplier, .location, .sku,
        TableColumn(
            name: "quantity",
            alsoCalled: ["ordered", "quantidadepedida", "cantidadpedida"] + ColumnName.quantities
        ),
        .optional(
            "received",
            ["recebido", "recebida", "quantidaderecebida", "recibido", "cantidadrecibida"]
        ),
        .optional("open", ["outstanding", "pendente", "saldo", "pendiente"]),
        .optional(
            "cost",
            ["linetotal", "totalcost", "custototal", "valortotal", "costototal", "importe"]
        ),
        .optional("unit_cost", TableColumn.unitCostNames + TableColumn.unitPriceNames),
        .currency,
        .optional("state", ["status", "situacao", "estado"]),
        .optional(
            "expected",
            [
                "expecteddate", "deliverydate", "duedate", "previsao", "previsaodeentrega",
                "datadeentrega", "entrega", "fechadeentrega",
            ]
        ),
        .optional("note", ["notes", "observacao", "observacoes", "obs", "observaciones", "notas"]),
        .shown("title"), .unit, .shown("decimals"), .shown("returned"),
    ]

    private static let drafts: Set = ["draft", "rascunho", "borrador"]
    private static let placed: Set = [
        "placed", "ordered", "open", "sent", "partlyreceived", "partial", "aberto", "emaberto",
        "enviado", "confirmado", "pendente", "parcial", "abierto", "abierta", "enviada",
        "pendiente",
    ]
    private static let ended: Set = [
        "closed", "received", "cancelled", "canceled", "fechado", "encerrado", "recebido",
        "cancelado", "cerrado", "cerrada", "recibido", "recibida", "cancelada",
    ]

    private let cells: PurchasingCells

    package init(_ header: TableHeader, _ format: FieldFormat) {
        cells = PurchasingCells(header, format)
    }

    package var numbers: [NumberField] {
        cells.numbers("quantity", "received", "open") + cells.amounts("cost", "unit_cost")
    }

    /// Skips the lines of orders that have ended, and lines of which nothing is still to come.
    package func skips(_ row: TableRow) -> Bool {
        Self.ended.contains(ColumnName.simplified(cells.text("state", row)))
            || (try? quantities(row))?.open == 0
    }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        guard try !cells.code("order", row).isEmpty else {
            throw Rejection(.invalidDocument, "order is empty: every line needs its order's number")
        }
        let supplier = try cells.supplier(row)
        let sku = try cells.sku(row)
        let (ordered, open) = try quantities(row)
        let cost = try cells.total(
            "cost",
            row,
            of: open,
            in: ordered,
            cells.format.measures[sku],
            currency: cells.currency(of: supplier, "cost", row)
        )
        let line = PurchaseLine(sku: sku, quantity: open, cost: cost?.amount)
        return .createPurchaseOrder(
            CreatePurchaseOrder(
                supplier: supplier.id,
                location: try cells.location(row),
                lines: [line],
                expected: try expected(row),
                note: cells.text("note", row),
                isPlaced: try isPlaced(row)
            )
        )
    }

    /// Returns the quantity that was ordered, and the quantity that is still to come.
    private func quantities(
        _ row: TableRow
    ) throws(Rejection) -> (ordered: Quantity, open: Quantity) {
        let measure = try cells.measure(row)
        guard let ordered = try cells.quantity("quantity", row, measure) else {
            throw Rejection(.invalidQuantity, "quantity is empty")
        }
        let received = try cells.quantity("received", row, measure) ?? 0
        return (ordered, try cells.quantity("open", row, measure) ?? max(0, ordered - received))
    }

    private func expected(_ row: TableRow) throws(Rejection) -> CalendarDate? {
        let text = cells.text("expected", row)
        guard !text.isEmpty else { return nil }
        guard let date = CalendarDate(String(text.prefix { $0 != " " && $0 != "T" })) else {
            throw Rejection(
                .invalidDate,
                "expected '\(Printable.shortened(text))' must be a date such as 2027-01-31, or a workbook's date"
            )
        }
        return date
    }

    private func isPlaced(_ row: TableRow) throws(Rejection) -> Bool {
        let text = cells.text("state", row)
        guard !text.isEmpty else { return cells.state.placesOrders }
        let word = ColumnName.simplified(text)
        guard Self.placed.contains(word) || Self.drafts.contains(word) else {
            throw Rejection(
                .invalidWord,
                "state '\(Printable.shortened(text))' must be one of draft, placed, closed, cancelled"
            )
        }
        return Self.placed.contains(word)
    }
}

extension PurchaseOrderRows: PurchasingRows {
    static let needsWholeFile = true

    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws {
        state.suppliers = SupplierNames(try await client.suppliers())
        state.orders = try await client.purchaseOrders(.all)
    }

    func plan(_ entries: [ImportEntry]) -> [PlannedEntry] {
        let numbers = entries.map(number)
        let entries = refusingRepeatedItems(entries, numbers)
        let broken = Self.brokenOrders(entries, numbers)
        var planned: [PlannedEntry] = []
        var groups = Groups<OrderName, (entry: ImportEntry, order: CreatePurchaseOrder)>()
        for (entry, number) in zip(entries, numbers) {
            guard case .createPurchaseOrder(let order)? = entry.command else {
                planned.append(PlannedEntry(entry))
                continue
            }
            if let line = broken[number] {
                let message =
                    "line \(line) was refused, and order \(Printable.shortened(number)) is imported only as a whole"
                planned.append(PlannedEntry(entry, .refused(Rejection(.orderIncomplete, message))))
            } else {
                groups.add((entry, order), to: OrderName(number, order.supplier, order.location))
            }
        }
        let existing = ExistingOrders(cells.state.orders, aliases: cells.format.aliases)
        return planned
            + groups.all.map { name, lines in
                let entry = ImportEntry(joining: lines.map { $0.entry })
                var order = Self.joined(lines.map { $0.order })
                if let outcome = existing.outcome(of: order, name) {
                    return PlannedEntry(entry, outcome)
                }
                order.note = name.note(order.note)
                return PlannedEntry(entry, .createPurchaseOrder(order), record(order, name))
            }
    }

    /// Returns the order's number on a line, even if the line was refused, or an empty string.
    private func number(_ entry: ImportEntry) -> String {
        let index = cells.header.required("order")
        guard let fields = entry.fields.first, index < fields.count else { return "" }
        return FieldText.code(FieldText.oneLine(fields[index].trimmingCharacters(in: .whitespaces)))
    }

    private func refusingRepeatedItems(
        _ entries: [ImportEntry],
        _ numbers: [String]
    ) -> [ImportEntry] {
        var lines: [OrderName: [SKU: Int]] = [:]
        return zip(entries, numbers).map { entry, number in
            guard case .createPurchaseOrder(let order)? = entry.command else { return entry }
            let (name, sku) = (
                OrderName(number, order.supplier, order.location), order.lines[0].sku
            )
            guard let other = lines[name, default: [:]].updateValue(entry.line, forKey: sku) else {
                return entry
            }
            let message = "\(sku) is also on line \(other) of this order: keep only one line for it"
            return PlannedEntry(entry, .refused(Rejection(.repeated, message))).entry
        }
    }

    /// Returns the first refused line of each order that has one.
    ///
    /// A refused line without a number may belong to the order before it or to the one after it.
    private static func brokenOrders(_ entries: [ImportEntry], _ numbers: [String]) -> [String: Int]
    {
        var broken: [String: Int] = [:]
        var previous = ""
        var unnumbered: Int?
        for (entry, number) in zip(entries, numbers) {
            if !number.isEmpty {
                previous = number
                if let line = unnumbered.take() { broken[number] = broken[number] ?? line }
            }
            guard case .settled(.refused) = entry.content else { continue }
            broken[previous] = broken[previous] ?? entry.line
            if number.isEmpty { unnumbered = entry.line }
        }
        return broken
    }

    /// Joins the commands of an order's rows, of which any one may have the date, the note or the state.
    private static func joined(_ rows: [CreatePurchaseOrder]) -> CreatePurchaseOrder {
        var order = rows[0]
        order.lines = rows.flatMap(\.lines)
        order.expected = rows.compactMap(\.expected).min()
        order.note = rows.first { !$0.note.isEmpty }?.note ?? ""
        order.isPlaced = rows.contains(where: \.isPlaced)
        return order
    }

    private func record(_ order: CreatePurchaseOrder, _ name: OrderName) -> PlannedEntry.Record {
        let costs = order.lines.compactMap(\.cost)
        let currency = cells.state.suppliers[order.supplier]?.currency ?? ""
        let total = Money(amount: costs.reduce(0, &+), currency: currency)
        return PlannedEntry.Record(
            noun: "order",
            name: "\(name.number): \(order.supplier) → \(order.location)",
            next: [
                ("state", order.isPlaced ? "placed" : "draft"), ("lines", "\(order.lines.count)"),
                ("cost", costs.count == order.lines.count ? total.text : ""),
                ("expected", order.expected?.description ?? ""),
            ]
        )
    }
}
