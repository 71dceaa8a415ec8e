package import Ledger
import LedgerDatabase

/// Lists the purchase orders for the list's locations, newest first.
///
/// Open orders are found by their own index, so listing them doesn't read the closed ones.
package struct PurchaseOrderList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var order: PurchaseOrder
        /// The item of each line.
        package var items: [LineItem]
    }

    /// An item's title, and the supplier's current code and pack for it.
    package struct LineItem: Equatable, Sendable {
        package var title: String
        package var code: String
        package var packSize: Quantity
    }

    /// The number of lines at which a page ends, so that it stays below the 4 MiB that gRPC clients accept.
    private static let linesMax = 4_096

    package var state: PurchaseOrderFilter
    package var supplier: SupplierID?
    /// The only order to list, whatever its state.
    package var id: PurchaseOrderID?

    package init(
        state: PurchaseOrderFilter = .open,
        supplier: SupplierID? = nil,
        id: PurchaseOrderID? = nil
    ) {
        self.state = state
        self.supplier = supplier
        self.id = id
    }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let reader = context.reader
        if let id {
            return context.page(
                try rows(try reader.purchaseOrder(numbered: UInt64(id.number)), context)
            )
        }
        context.decodesLeft = min(context.decodesLeft, Self.linesMax)
        if state == .closed || state == .all {
            return try context.page(of: .purchaseOrder, newestFirst: true) { _, record in
                if case .order(let order) = record { try rows(order, context) } else { [] }
            }
        }
        let covered = Set(context.locations.map { UInt64($0.rawValue) })
        return try context.page(of: .openPurchaseOrder, newestFirst: true) { key, _ in
            covered.contains(key.sequence)
                ? try rows(try reader.purchaseOrder(numbered: key.place), context) : []
        }
    }

    /// Returns the order's row if the list selects it.
    private func rows(_ order: PurchaseOrder?, _ context: ListContext) throws -> [Row] {
        guard let order else { return [] }
        context.decodesLeft -= order.lines.count + order.invoices.count
        guard context.covers(order.location), order.supplier == supplier ?? order.supplier,
            id != nil || state.selects(order)
        else { return [] }
        let reader = context.reader
        let number = try reader.number(of: .supplier(order.supplier)) ?? 0
        let items = try order.lines.map { line in
            let key = try reader.knownItem(line.sku)
            var listed: SupplierItem?
            if case .supplierItems(let items)? = try reader.purchasing(.supplierItems(number, key))
            {
                listed = items.first
            }
            return LineItem(
                title: try context.label(key).title,
                code: listed?.code ?? "",
                packSize: listed?.packSize ?? line.measure.one
            )
        }
        return [Row(order: order, items: items)]
    }
}

/// Lists the invoices for the list's locations, newest first: all, those of one order, or the one with a key.
package struct InvoiceList: ListQuery {
    package var key: InvoiceKey?
    package var order: PurchaseOrderID?

    package init(key: InvoiceKey? = nil, order: PurchaseOrderID? = nil) {
        self.key = key
        self.order = order
    }

    package func page(in context: ListContext) throws -> ListPage<Invoice> {
        func rows(_ record: PurchasingRecord?) -> [Invoice] {
            guard case .invoice(let invoice)? = record, context.covers(invoice.location),
                invoice.order == order ?? invoice.order
            else { return [] }
            return [invoice]
        }
        let reader = context.reader
        var keys = key.map { [$0] }
        if keys == nil, let order {
            keys = try reader.purchaseOrder(numbered: UInt64(order.number))?.invoices ?? []
        }
        guard let keys else {
            return try context.page(of: .invoice, newestFirst: true) { _, record in rows(record) }
        }
        return context.page(
            try keys.reversed().flatMap { key -> [Invoice] in
                guard let number = try reader.number(of: .invoice(key)) else { return [] }
                return rows(try reader.purchasing(.invoice(number)))
            }
        )
    }
}
