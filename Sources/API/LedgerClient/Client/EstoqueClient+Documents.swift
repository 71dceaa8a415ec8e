public import Ledger
import LedgerAPI

/// Reads of sales, transfers and offers.
extension EstoqueClient {
    /// Returns the sale with this id.
    public func sale(
        _ id: SaleID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Sale> {
        var query = ProtoGetSaleRequest()
        query.saleID = id.text
        return try await read(query, consistency, timeout) { Sale($0.sale) }
    }

    /// Returns the transfer with this id.
    public func transfer(
        _ id: TransferID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Transfer> {
        var query = ProtoGetTransferRequest()
        query.transferID = id.text
        return try await read(query, consistency, timeout) { Transfer($0.transfer) }
    }

    /// Returns an item's offer at a location: its local price and attributes.
    public func offer(
        _ sku: SKU,
        at location: LocationID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Offer> {
        var query = ProtoGetOfferRequest()
        query.sku = sku.text
        query.locationID = location.text
        return try await read(query, consistency, timeout) { Offer($0.offer) }
    }
}
