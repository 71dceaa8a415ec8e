import Access
import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

/// The gRPC methods that list access grants.
extension LedgerServices {
    func registerAccess(in router: inout GRPCRouter) {
        guard let access else { return }
        router.method(ServicePath.listAccess, ProtoListAccessRequest.self) { _, call in
            var response = ProtoListAccessResponse()
            response.position = node.status.applied.rawValue
            response.grants = access.all.map(ProtoAccessGrant.init)
            call.respond(response.wireBytes)
        }
        register(ServicePath.listStoreAccess, ProtoListStoreAccessRequest.self, in: &router) {
            (request, call) throws(InvalidRequest) in
            let location: LocationID = try identifier(request.locationID, "location_id")
            if let problem = denial(to: call, at: location) {
                call.fail(GRPCStatus(problem))
                return
            }
            // The linearizable read also guarantees that the grants include every acknowledged revocation.
            node.find(
                .location(location),
                consistency: .linearizable,
                deadline: deadline(of: call),
                completion: reply(to: call) {
                    (read) -> Result<ProtoListStoreAccessResponse, Problem> in
                    guard read.value != nil else {
                        return .failure(Problem(.locationNotFound(location)))
                    }
                    var response = ProtoListStoreAccessResponse()
                    response.grants = access.all.filter { $0.reaches(location) }
                        .map(ProtoStoreAccessGrant.init)
                    response.enforced = authorizer != nil
                    return .success(response)
                }
            )
        }
    }
}
