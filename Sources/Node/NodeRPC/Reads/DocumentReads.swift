import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

/// Reads of sales, transfers and offers over gRPC.
extension LedgerServices {
    func registerDocumentReads(in router: inout GRPCRouter) {
        router.method { (request: ProtoGetSaleRequest, call) throws(InvalidRequest) in
            let id: SaleID = try identifier(request.saleID, "sale_id")
            try find(.sale(id), request, for: call) { read, response throws(Problem) in
                guard let sale = read.value else { throw Problem(.saleNotFound(id)) }
                response.sale = ProtoSale(sale)
            }
        }
        router.method { (request: ProtoGetTransferRequest, call) throws(InvalidRequest) in
            let id: TransferID = try identifier(request.transferID, "transfer_id")
            try find(.transfer(id), request, for: call) { read, response throws(Problem) in
                guard let transfer = read.value else { throw Problem(.transferNotFound(id)) }
                response.transfer = ProtoTransfer(transfer)
            }
        }
        router.method { (request: ProtoGetOfferRequest, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            let location: LocationID = try identifier(request.locationID, "location_id")
            try find(.offer(sku, at: location), request, for: call) {
                read,
                response throws(Problem) in
                guard let offer = read.value else { throw .offerNotFound(sku, location) }
                response.offer = ProtoOffer(offer)
            }
        }
    }
}
