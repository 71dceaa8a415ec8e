import HTTPCommon
import HTTPSupport
import Invoices
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes

/// Reads what an invoice's matching needs from this node; each failure is an `HTTPProblem`.
struct NodeInvoiceSource: InvoiceSource {
    private static let pageSize = 500

    private let call: StaffCall
    /// The position that includes all writes before the request.
    private let position: Position

    init(_ call: StaffCall) async throws(HTTPProblem) {
        position = try await call.position(.linearizable)
        self.call = call
    }

    private var deadline: NIODeadline { .now() + call.limits.listener.clientTimeout }

    private func all<Query: ListQuery>(_ list: Query) async throws -> [Query.Row] {
        var rows: [Query.Row] = []
        var token: String?
        repeat {
            let page = try await call.page(
                of: list,
                size: Self.pageSize,
                token: token,
                minPosition: position
            ).value
            rows += page.rows
            token = page.nextPageToken
        } while token != nil
        return rows
    }

    func suppliers() async throws -> [Supplier] { try await all(SupplierList()) }

    func items(of supplier: SupplierID) async throws -> [SupplierItem] {
        try await all(SupplierItemList(supplier: supplier)).map(\.item)
    }

    func locations() async throws -> [Location] {
        try await all(LocationList()).map(\.site.location)
    }

    func invoice(_ key: InvoiceKey) async throws -> Invoice? {
        try await all(InvoiceList(key: key)).first
    }

    func order(_ id: PurchaseOrderID) async throws -> PurchaseOrder? {
        try await all(PurchaseOrderList(id: id)).first?.order
    }

    func openOrders(of supplier: SupplierID) async throws -> [PurchaseOrder] {
        try await all(PurchaseOrderList(supplier: supplier)).map(\.order)
    }

    func items(_ skus: [SKU]) async throws -> [Item] {
        try await call.node.items(skus, .session(minPosition: position), deadline)
            .mapError { HTTPProblem(QueryFailure.read($0)) }.get().value.compactMap { $0?.item }
    }

    func search(_ text: String) async throws -> Item? {
        let queries = try call.queries
        let read = await withCheckedContinuation { continuation in
            queries.searchItems(
                ItemSearch(text: text, pageSize: 1),
                minPosition: position,
                deadline: deadline
            ) {
                continuation.resume(returning: $0)
            }
        }
        return try read.mapError { HTTPProblem($0) }.get().value.items.first
    }
}
