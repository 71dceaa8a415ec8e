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

    func invoices(key: InvoiceKey?) async throws -> [Invoice] {
        try await all(InvoiceList(key: key))
    }

    func order(_ id: PurchaseOrderID) async throws -> PurchaseOrder? {
        try await all(PurchaseOrderList(id: id)).first?.order
    }

    func orders(of supplier: SupplierID) async throws -> [PurchaseOrder] {
        try await all(PurchaseOrderList(state: .all, supplier: supplier)).map(\.order)
    }

    func deliveries(at location: LocationID, in period: Range<LogTime>) async throws -> [Delivery] {
        let queries = try call.queries
        var query = HistoryQuery(
            .location(location),
            from: period.lowerBound,
            until: period.upperBound,
            pageSize: HistoryQuery.pageSizeMax
        )
        query.kinds = Set(Delivery.kinds)
        var deliveries: [Delivery] = []
        repeat {
            let read = await withCheckedContinuation { continuation in
                queries.history(query, minPosition: position, deadline: deadline) {
                    continuation.resume(returning: $0)
                }
            }
            let page = try read.mapError { HTTPProblem($0) }.get().value
            deliveries += page.entries.map { entry in
                Delivery(
                    entry: entry.row.sequence,
                    time: entry.row.logTime,
                    document: entry.row.document,
                    reason: entry.row.reason,
                    units: entry.movements.filter { $0.location == location }
                        .map { ($0.sku, $0.movement.onHand) }
                )
            }
            query.pageToken = page.nextPageToken
        } while query.pageToken != nil
        return deliveries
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
