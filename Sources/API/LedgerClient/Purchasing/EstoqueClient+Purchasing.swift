public import Ledger
import LedgerAPI

/// Lists suppliers, purchase orders, invoices and reorder points.
///
/// Each method reads all pages, and its result includes every write that was acknowledged before the call. A parameter
/// that is nil selects everything.
extension EstoqueClient {
    /// Returns the suppliers in the order of their creation, or the one with an id or a tax id.
    public func suppliers(
        id: SupplierID? = nil,
        taxID: String? = nil
    ) async throws(EstoqueError) -> [Supplier] {
        var query = ProtoListSuppliersRequest()
        query.supplierID = id?.text ?? ""
        query.taxID = taxID ?? ""
        return try await allPages(query, \.suppliers) { Supplier($0) }
    }

    /// Returns the items that suppliers sell; the first code of an item prices new orders.
    public func supplierItems(
        of supplier: SupplierID? = nil
    ) async throws(EstoqueError) -> [ListedSupplierItem] {
        var query = ProtoListSupplierItemsRequest()
        query.supplierID = supplier?.text ?? ""
        return try await allPages(query, \.rows) { ListedSupplierItem($0) }
    }

    /// Returns purchase orders, newest first.
    public func purchaseOrders(
        _ state: PurchaseOrderFilter = .open,
        at location: LocationID? = nil,
        from supplier: SupplierID? = nil
    ) async throws(EstoqueError) -> [PurchaseOrder] {
        var query = ProtoListPurchaseOrdersRequest()
        query.filter = state.proto
        query.locationID = location?.text ?? ""
        query.supplierID = supplier?.text ?? ""
        return try await allPages(query, \.orders) { PurchaseOrder($0) }
    }

    /// Returns a purchase order, or nil if it doesn't exist or is outside the caller's locations.
    public func purchaseOrder(_ id: PurchaseOrderID) async throws(EstoqueError) -> PurchaseOrder? {
        var query = ProtoListPurchaseOrdersRequest()
        query.order = id.description
        return try await allPages(query, \.orders) { PurchaseOrder($0) }.first
    }

    /// Returns the invoices that were booked, newest first.
    public func invoices(
        key: InvoiceKey? = nil,
        order: PurchaseOrderID? = nil
    ) async throws(EstoqueError) -> [Invoice] {
        var query = ProtoListInvoicesRequest()
        query.key = key?.text ?? ""
        query.order = order?.description ?? ""
        return try await allPages(query, \.invoices) { Invoice($0) }
    }

    /// Returns the minimums and maximums of stock levels, by location and item.
    public func reorderPoints(
        at location: LocationID? = nil,
        sku: SKU? = nil
    ) async throws(EstoqueError) -> [ListedReorderPoint] {
        var query = ProtoListReorderPointsRequest()
        query.locationID = location?.text ?? ""
        query.sku = sku?.text ?? ""
        return try await allPages(query, \.rows) { ListedReorderPoint($0) }
    }

    private func allPages<Query: PurchasingRequest, Proto, Row>(
        _ query: Query,
        _ rows: KeyPath<Query.Response, [Proto]>,
        _ read: (Proto) -> Row?
    ) async throws(EstoqueError) -> [Row] where Query.Response: PagedResponse {
        var query = query
        query.page.size = 1_000
        var all: [Row] = []
        repeat {
            let answer = try await ask(query)
            all += try readable(answer[keyPath: rows].mapAll(read))
            query.page.token = answer.nextPageToken
        } while !query.page.token.isEmpty
        return all
    }
}
