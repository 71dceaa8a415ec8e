import ImportExport
import Invoices
import Ledger
import LedgerClient

/// Reads what an invoice's matching needs from a cluster.
struct ClientInvoiceSource: InvoiceSource {
    private static let historyPageSize = 5_000

    private let client: EstoqueClient
    /// The position that includes all writes before the command started.
    private let position: Position

    init(_ client: EstoqueClient) async throws {
        position = try await client.position(within: nil)
        self.client = client
    }

    func suppliers() async throws -> [Supplier] { try await client.suppliers() }

    func items(of supplier: SupplierID) async throws -> [SupplierItem] {
        try await client.supplierItems(of: supplier).map(\.item)
    }

    func locations() async throws -> [Location] { try await client.locations(from: position) }

    func invoices(key: InvoiceKey?) async throws -> [Invoice] {
        try await client.invoices(key: key)
    }

    func order(_ id: PurchaseOrderID) async throws -> PurchaseOrder? {
        try await client.purchaseOrder(id)
    }

    func orders(of supplier: SupplierID) async throws -> [PurchaseOrder] {
        try await client.purchaseOrders(.all, from: supplier)
    }

    func deliveries(at location: LocationID, in period: Range<LogTime>) async throws -> [Delivery] {
        var query = HistoryQuestion(
            .location(location),
            from: period.lowerBound,
            until: period.upperBound,
            pageSize: Self.historyPageSize,
            minPosition: position
        )
        query.kinds = Delivery.kinds.map(\.word)
        var deliveries: [Delivery] = []
        repeat {
            let page = try await client.history(query).value
            deliveries += page.rows.map { entry in
                Delivery(
                    entry: entry.sequence,
                    time: entry.logTime,
                    document: entry.document,
                    reason: entry.reason,
                    units: entry.movements.filter { $0.location == location }
                        .map { ($0.sku, $0.change.onHand) }
                )
            }
            query.pageToken = page.nextPageToken
        } while query.pageToken != nil
        return deliveries
    }

    func items(_ skus: [SKU]) async throws -> [Item] {
        try await client.items(skus, .linearizable).value
    }

    func search(_ text: String) async throws -> Item? {
        try await client.searchItems(text, pageSize: 1, minPosition: position).value.rows.first
    }
}
