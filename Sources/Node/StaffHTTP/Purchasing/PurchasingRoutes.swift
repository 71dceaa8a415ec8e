import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes
import Shapes

/// The routes that list suppliers, purchase orders, invoices and reorder points.
extension StaffHandler {
    static let purchasing: [StaffHandler] = [
        list(
            "/v1/suppliers",
            id: "listSuppliers",
            summary: "Suppliers, in the order of their creation",
            parameters: [supplierParameter],
            as: .suppliers
        ) { query throws(HTTPProblem) in SupplierList(id: try query.identifier("supplier")) },
        list(
            "/v1/supplier-items",
            id: "listSupplierItems",
            summary: "The codes, packs and costs of suppliers' items",
            parameters: [supplierParameter],
            as: .supplierItems
        ) { query throws(HTTPProblem) in
            SupplierItemList(supplier: try query.identifier("supplier"))
        },
        list(
            "/v1/purchase-orders",
            id: "listPurchaseOrders",
            summary: "Purchase orders, newest first",
            parameters: [
                RouteParameter(
                    "state",
                    "Which documents to list. The default is `open`.",
                    OpenAPI.oneOf(PurchaseOrderFilter.allCases.map(\.rawValue))
                ),
                supplierParameter, orderParameter, "location",
            ],
            as: .purchaseOrders
        ) { query throws(HTTPProblem) in
            PurchaseOrderList(
                state: try query.choice("state") ?? .open,
                supplier: try query.identifier("supplier"),
                id: try query.purchaseOrder()
            )
        },
        list(
            "/v1/invoices",
            id: "listInvoices",
            summary: "The invoices that were booked, newest first",
            parameters: [
                RouteParameter("key", "An invoice's key.", OpenAPI.ref("Identifier")),
                orderParameter, "location",
            ],
            as: .invoices
        ) { query throws(HTTPProblem) in
            InvoiceList(key: try query.identifier("key"), order: try query.purchaseOrder())
        },
        list(
            "/v1/reorder-points",
            id: "listReorderPoints",
            summary: "The minimums and maximums of stock levels",
            parameters: ["sku", "location"],
            as: .reorderPoints
        ) { ReorderPointList(sku: $0.skus.first) },
    ]

    private static let supplierParameter = RouteParameter(
        "supplier",
        "A supplier's id.",
        OpenAPI.ref("Identifier")
    )
    private static let orderParameter = RouteParameter(
        "order",
        "A purchase order's number. It is found in any state.",
        OpenAPI.purchaseOrderNumber
    )
}

extension ReadQuery {
    fileprivate func purchaseOrder() throws(HTTPProblem) -> PurchaseOrderID? {
        guard let text = others["order"] else { return nil }
        guard let id = PurchaseOrderID(text) else { throw .invalid("order", PurchaseOrderID.form) }
        return id
    }
}
