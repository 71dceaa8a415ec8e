import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

/// Reads of sales, transfers and offers over gRPC.
extension LedgerServices {
    func registerDocumentReads(in router: inout GRPCRouter) {
        register(ServicePath.getSale, ProtoGetSaleRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let id: SaleID = try identifier(request.saleID, "sale_id")
            try find(.sale(id), request.consistency, for: call, missing: Problem(.saleNotFound(id)))
            { sale, stamp in
                ProtoGetSaleResponse.with {
                    $0.sale = ProtoSale(sale)
                    $0.stamp = stamp
                }
            }
        }
        register(ServicePath.getTransfer, ProtoGetTransferRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let id: TransferID = try identifier(request.transferID, "transfer_id")
            try find(
                .transfer(id),
                request.consistency,
                for: call,
                missing: Problem(.transferNotFound(id))
            ) { transfer, stamp in
                ProtoGetTransferResponse.with {
                    $0.transfer = ProtoTransfer(transfer)
                    $0.stamp = stamp
                }
            }
        }
        register(ServicePath.getOffer, ProtoGetOfferRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let sku: SKU = try identifier(request.sku, "sku")
            let location: LocationID = try identifier(request.locationID, "location_id")
            try find(
                .offer(sku, at: location),
                request.consistency,
                for: call,
                missing: .offerNotFound(sku, location)
            ) { offer, stamp in
                ProtoGetOfferResponse.with {
                    $0.offer = ProtoOffer(offer)
                    $0.stamp = stamp
                }
            }
        }
    }
}
