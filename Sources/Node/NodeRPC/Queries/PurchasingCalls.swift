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
        register(ServicePath.listSuppliers, ProtoListSuppliersRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let query = SupplierList(
                id: try optional(request.supplierID, "supplier_id"),
                taxID: request.taxID.isEmpty ? nil : request.taxID
            )
            list(query, request.page, for: call) { rows in
                ProtoListSuppliersResponse.with { $0.suppliers = rows.map(ProtoSupplier.init) }
            }
        }
        register(ServicePath.listSupplierItems, ProtoListSupplierItemsRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let query = SupplierItemList(supplier: try optional(request.supplierID, "supplier_id"))
            list(query, request.page, for: call) { rows in
                ProtoListSupplierItemsResponse.with { $0.rows = rows.map { .init($0) } }
            }
        }
        register(ServicePath.listPurchaseOrders, ProtoListPurchaseOrdersRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            guard let state = PurchaseOrderFilter(request.filter) else {
                throw InvalidRequest(field: "filter", "is not a value that this node knows")
            }
            let query = PurchaseOrderList(
                state: state,
                supplier: try optional(request.supplierID, "supplier_id"),
                id: try optionalOrder(request.order)
            )
            list(query, request.page, at: try optionalLocation(request.locationID), for: call) {
                rows in
                ProtoListPurchaseOrdersResponse.with {
                    $0.orders = rows.map { ProtoPurchaseOrder($0.order) }
                }
            }
        }
        register(ServicePath.listInvoices, ProtoListInvoicesRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let query = InvoiceList(
                key: try optional(request.key, "key"),
                order: try optionalOrder(request.order)
            )
            list(query, request.page, for: call) { rows in
                ProtoListInvoicesResponse.with { $0.invoices = rows.map(ProtoInvoice.init) }
            }
        }
        register(ServicePath.listReorderPoints, ProtoListReorderPointsRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let query = ReorderPointList(sku: try optional(request.sku, "sku"))
            list(query, request.page, at: try optionalLocation(request.locationID), for: call) {
                rows in
                ProtoListReorderPointsResponse.with { $0.rows = rows.map { .init($0) } }
            }
        }
    }

    /// Responds with a page of a list within the caller's locations, which includes every acknowledged write.
    private func list<Query: ListQuery, Response: PagedResponse>(
        _ query: Query,
        _ page: ProtoPurchasingPage,
        at location: LocationID? = nil,
        for call: GRPCServerCall,
        _ respond: @escaping @Sendable ([Query.Row]) -> Response
    ) {
        let request = PageRequest(
            scope: viewer(of: call)?.scope,
            location: location,
            size: page.size == 0 ? HistoryQuery.pageSizeDefault : Int(page.size),
            token: page.token.isEmpty ? nil : page.token
        )
        let finish = reply(to: call) { (read: Stamped<ListPage<Query.Row>>) -> Response in
            var response = respond(read.value.rows)
            response.nextPageToken = read.value.nextPageToken ?? ""
            response.stamp = ProtoReadStamp(read.stamp)
            return response
        }
        guard let lists = node as? any ListService else {
            return finish(.failure(.read(.notReady)))
        }
        let deadline = deadline(of: call)
        Task {
            switch await node.items([], .linearizable, deadline) {
            case .failure(let failure): finish(.failure(.read(failure)))
            case .success(let now):
                finish(
                    await lists.page(
                        of: query,
                        request,
                        minPosition: now.stamp.position,
                        deadline: deadline
                    )
                )
            }
        }
    }
}

private func optional<ID: ClientIdentifier>(
    _ text: String,
    _ field: String
) throws(InvalidRequest) -> ID? {
    text.isEmpty ? nil : try identifier(text, field) as ID
}

private func optionalOrder(_ text: String) throws(InvalidRequest) -> PurchaseOrderID? {
    guard let id = PurchaseOrderID(text) else {
        if text.isEmpty { return nil }
        throw InvalidRequest(field: "order", PurchaseOrderID.form)
    }
    return id
}
