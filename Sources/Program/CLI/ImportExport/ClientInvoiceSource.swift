import ImportExport
import Invoices
import Ledger
import LedgerClient

/// Reads what an invoice's matching needs from a cluster.
struct ClientInvoiceSource: InvoiceSource {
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

    func invoice(_ key: InvoiceKey) async throws -> Invoice? {
        try await client.invoices(key: key).first
    }

    func order(_ id: PurchaseOrderID) async throws -> PurchaseOrder? {
        try await client.purchaseOrder(id)
    }

    func openOrders(of supplier: SupplierID) async throws -> [PurchaseOrder] {
        try await client.purchaseOrders(.open, from: supplier)
    }

    func items(_ skus: [SKU]) async throws -> [Item] {
        try await client.items(skus, .linearizable).value
    }

    func search(_ text: String) async throws -> Item? {
        try await client.searchItems(text, pageSize: 1, minPosition: position).value.rows.first
    }
}
