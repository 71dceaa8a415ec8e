import Access
import Foundation
import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface

/// The gRPC method with which a store's agent exchanges a one-time code for its role.
extension LedgerServices {
    func registerTillCodes(in router: inout GRPCRouter) {
        guard let tillCodes else { return }
        router.method { (message: ProtoConnectTillRequest, call) throws(InvalidRequest) in
            let location: LocationID = try identifier(message.locationID, "location_id")
            guard let token = TokenDigest(bytes: message.tokenDigest) else {
                throw InvalidRequest(field: "token_digest", "must have 32 bytes")
            }
            let origin = origin(of: call)
            guard let code = BearerToken(message.code),
                let request = tillCodes.redeem(code.digest, at: location, for: token)
            else {
                installedAuthorizer?.recordDenial(
                    .unauthenticated,
                    of: nil,
                    call.path,
                    from: origin
                )
                let cause =
                    "this node has no such code for this location: it is used, has expired, or is another node's"
                return call.fail(GRPCStatus(Problem(reason: .unauthenticated, message: cause)))
            }
            let incoming = [IncomingRequest(request: request, validateOnly: false)]
            let handle = call.handle
            let answer = auditingGrants(in: incoming, by: nil, from: origin) { _, result in
                handle.run { call in
                    call.end(with: result) { _ in ProtoConnectTillResponse().wireBytes }
                }
            }
            submit(
                incoming,
                options: SubmitOptions(),
                deadline: deadline(of: call),
                completion: answer
            )
        }
    }
}
