import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import SwiftProtobuf

/// The methods of the PurchasingService.
extension LedgerServices {
    func registerPurchasing(in router: inout GRPCRouter) {
        router.method { (request: ProtoListSuppliersRequest, call) throws(InvalidRequest) in
            let query = SupplierList(
                id: try optional(request.supplierID, "supplier_id"),
                taxID: request.taxID.isEmpty ? nil : request.taxID
            )
            list(query, request, for: call) { rows, response in
                response.suppliers = rows.map(ProtoSupplier.init)
            }
        }
        router.method { (request: ProtoListSupplierItemsRequest, call) throws(InvalidRequest) in
            let query = SupplierItemList(supplier: try optional(request.supplierID, "supplier_id"))
            list(query, request, for: call) { rows, response in
                response.rows = rows.map { .init($0) }
            }
        }
        router.method { (request: ProtoListPurchaseOrdersRequest, call) throws(InvalidRequest) in
            guard let state = PurchaseOrderFilter(request.filter) else {
                throw InvalidRequest(field: "filter", "is not a value that this node knows")
            }
            let query = PurchaseOrderList(
                state: state,
                supplier: try optional(request.supplierID, "supplier_id"),
                id: try optionalOrder(request.order)
            )
            let location = try optionalLocation(request.locationID)
            list(query, request, at: location, for: call) { rows, response in
                response.orders = rows.map { ProtoPurchaseOrder($0.order) }
            }
        }
        router.method { (request: ProtoListInvoicesRequest, call) throws(InvalidRequest) in
            let query = InvoiceList(
                key: try optional(request.key, "key"),
                order: try optionalOrder(request.order)
            )
            list(query, request, for: call) { rows, response in
                response.invoices = rows.map(ProtoInvoice.init)
            }
        }
        router.method { (request: ProtoListReorderPointsRequest, call) throws(InvalidRequest) in
            let query = ReorderPointList(sku: try optional(request.sku, "sku"))
            let location = try optionalLocation(request.locationID)
            list(query, request, at: location, for: call) { rows, response in
                response.rows = rows.map { .init($0) }
            }
        }
    }

    private func list<Query: ListQuery, Request: PurchasingRequest>(
        _ query: Query,
        _ request: Request,
        at location: LocationID? = nil,
        for call: GRPCServerCall,
        _ fill: @escaping @Sendable ([Query.Row], inout Request.Response) -> Void
    ) where Request.Response: PagedResponse {
        list(query, (request.page.size, request.page.token), at: location, for: call, fill)
    }
}

private func optionalOrder(_ text: String) throws(InvalidRequest) -> PurchaseOrderID? {
    guard let id = PurchaseOrderID(text) else {
        if text.isEmpty { return nil }
        throw InvalidRequest(field: "order", PurchaseOrderID.form)
    }
    return id
}
