import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    func registerMeasures(in router: inout GRPCRouter) {
        register(ServicePath.getMeasures, ProtoGetMeasuresRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let skus = try skus(request.skus, 0...APILimits.skusPerMeasuresQueryMax)
            // The read has no items, and only brings the directory up to date.
            node.find(
                .items([]),
                consistency: node.isStoreAgent ? .stale : .linearizable,
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (_: Stamped<[Item]?>) -> Result<ProtoGetMeasuresResponse, Problem> in
                    let directory = node.measures
                    let measured =
                        skus.isEmpty
                        ? Array(directory.snapshot.bySKU.keys)
                        : Array(Set(skus.filter { directory[$0].isMeasured }))
                    var response = ProtoGetMeasuresResponse()
                    // The reply labels these lines like all others.
                    response.measures = measured.sorted().map { sku in .with { $0.sku = sku.text } }
                    return .success(response)
                }
            )
        }
    }
}
