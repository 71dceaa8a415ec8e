import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    func registerMeasures(in router: inout GRPCRouter) {
        router.method { (request: ProtoGetMeasuresRequest, call) throws(InvalidRequest) in
            let skus = try skus(request.skus, 0...APILimits.skusPerMeasuresQueryMax)
            let consistency: Consistency = node.isStoreAgent ? .stale : .linearizable
            let handle = call.handle
            // The read has no items, and only brings the directory up to date.
            node.find(.items([]), consistency: consistency, deadline: deadline(of: call)) { read in
                let response = read.mapError(problem).map { _ in measures(of: skus) }
                handle.run { $0.end(with: response.map(\.wireBytes)) }
            }
        }
    }

    /// Lists the measured items among `skus`, or all of them and all aliases if `skus` is empty.
    private func measures(of skus: [SKU]) -> ProtoGetMeasuresResponse {
        let directory = node.measures
        let measured =
            skus.isEmpty
            ? Array(directory.snapshot.bySKU.keys)
            : Array(Set(skus.filter { directory[$0].isMeasured }))
        var response = ProtoGetMeasuresResponse()
        response.measures = measured.sorted().map { sku in .with { $0.sku = sku.text } }
        if skus.isEmpty {
            for (alias, sku) in directory.aliases { response.aliases[alias.text] = sku.text }
        }
        return directory.labelled(response)
    }
}
