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
        query.consistency = ProtoConsistency(consistency)
        let answer: ProtoGetSaleResponse =
            try await ask(ServicePath.getSale, query, timeout: timeout)
        return ReadResult(try readable(Sale(answer.sale)), answer.stamp, of: answer)
    }

    /// Returns the transfer with this id.
    public func transfer(
        _ id: TransferID,
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Transfer> {
        var query = ProtoGetTransferRequest()
        query.transferID = id.text
        query.consistency = ProtoConsistency(consistency)
        let answer: ProtoGetTransferResponse =
            try await ask(ServicePath.getTransfer, query, timeout: timeout)
        return ReadResult(try readable(Transfer(answer.transfer)), answer.stamp, of: answer)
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
        query.consistency = ProtoConsistency(consistency)
        let answer: ProtoGetOfferResponse =
            try await ask(ServicePath.getOffer, query, timeout: timeout)
        return ReadResult(try readable(Offer(answer.offer)), answer.stamp, of: answer)
    }
}
