import Access
import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

/// The gRPC methods that list access grants.
extension LedgerServices {
    func registerAccess(in router: inout GRPCRouter) {
        guard let access else { return }
        router.method { (_: ProtoListAccessRequest, call) in
            var response = ProtoListAccessResponse()
            response.position = node.status.applied.rawValue
            response.grants = access.all.map(ProtoAccessGrant.init)
            call.respond(response.wireBytes)
        }
        router.method { (request: ProtoListStoreAccessRequest, call) throws(InvalidRequest) in
            let location: LocationID = try identifier(request.locationID, "location_id")
            if let problem = denial(to: call, at: location) {
                call.fail(GRPCStatus(problem))
                return
            }
            let (handle, deadline) = (call.handle, deadline(of: call))
            // The linearizable read also guarantees that the grants include every acknowledged revocation.
            node.find(.location(location), consistency: .linearizable, deadline: deadline) { read in
                let bytes = read.mapError(problem).flatMap { read -> Result<[UInt8], Problem> in
                    guard read.value != nil else {
                        return .failure(Problem(.locationNotFound(location)))
                    }
                    var response = ProtoListStoreAccessResponse()
                    response.grants = access.all.filter { $0.reaches(location) }
                        .map(ProtoStoreAccessGrant.init)
                    response.enforced = authorizer != nil
                    return .success(response.wireBytes)
                }
                handle.run { $0.end(with: bytes) }
            }
        }
    }
}
