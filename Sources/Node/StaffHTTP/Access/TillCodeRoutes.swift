import Access
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeInterface
import NodeRoutes
import Shapes

extension StaffHandler {
    static let tillCode = Route(
        path: "/v1/till-codes",
        method: .POST,
        need: .administration,
        id: "createTillCode",
        summary: "Makes a one-time code with which a store's agent connects",
        description:
            "For admins. Pass it to `estoque store run --code` within an hour. Only this node knows it, until it restarts.",
        body: "TillCodeRequest",
        content: .json("TillCode"),
        problems: [
            .locationNotFound, .staffOnly, .crossOrigin, .unsupportedMediaType, .bodyTooLarge,
        ]
    ).served { call throws(HTTPProblem) in
        let location = try RequestBody.tillCode.parse(try await call.body())
        guard let codes = call.services.tillCodes else { throw .notFound }
        guard try await call.find(.location(location), .linearizable) != nil else {
            throw HTTPProblem(Refusal.locationNotFound(location))
        }
        let directions = codes.directions()
        let code = TillCode(authorities: directions.authorities)
        let request = RequestID(unchecked: code.secret.digest.bytes.prefix(16).hexadecimal)
        codes.add(code.secret.digest, for: location, by: call.actor, request: request)
        call.log?.audit(
            "till code made",
            ["access.locations": location.text],
            by: call.grant?.name,
            from: call.origin
        )
        return .json(tillCodeShape.json((code, directions.nodes), .http))
    }
}

extension RequestBody<LocationID> {
    fileprivate static let tillCode = Self("TillCodeRequest") { $0.identifier("location") }
}

private let tillCodeShape = Shape<(code: TillCode, nodes: [String])> {
    Property("code", .text) { $0.code.text }
    Property("nodes", .list(of: .text)) { $0.nodes }
        .about("The gRPC addresses for `--node`, this node's first.")
}

extension OpenAPI {
    static let tillCodes: JSONValue = [
        "TillCode": tillCodeShape.schema, "TillCodeRequest": RequestBody.tillCode.schema,
    ]
}
