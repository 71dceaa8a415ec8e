import Access
import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes
import Shapes

/// The routes that list, grant and revoke access, and show who did what.
extension StaffHandler {
    static let access: [StaffHandler] = [
        Route(
            path: "/v1/access",
            need: .operations,
            id: "listAccess",
            summary: "The names that have access, with their roles",
            description: "For admins and operators.",
            parameters: RouteParameter.consistency,
            content: .json("AccessList")
        ).served { call throws(HTTPProblem) in
            // The node updates its grants as it applies the log, so any read brings them up to its consistency.
            _ = try await call.position(call.query.consistency())
            let isEnforced = call.authorizer?.ifEnforced != nil
            return .json(grants.json((isEnforced, call.services.grants.all), .http))
        },
        Route(
            path: "/v1/access:grant",
            method: .POST,
            need: .administration,
            id: "grantAccess",
            summary: "Grants a role to a name, replacing any role that it had",
            description:
                "For admins. The ledger's first grant turns roles on, so it must be `admin` with a `token`. Shoppers then need the role `channel` for the name `anonymous`.",
            body: "GrantRequest",
            key: .required,
            content: .json("WriteAnswer"),
            problems: Reason.of(.setAccess) + [.staffOnly]
        ).served { call throws(HTTPProblem) in try await call.submit(.grant) },
        Route(
            path: "/v1/access:revoke",
            method: .POST,
            need: .administration,
            id: "revokeAccess",
            summary: "Revokes a name's role and tokens, on all nodes",
            description: "For admins.",
            body: "RevocationRequest",
            key: .required,
            content: .json("WriteAnswer"),
            problems: Reason.of(.setAccess) + [.staffOnly]
        ).served { call throws(HTTPProblem) in try await call.submit(.revocation) },
        Route(
            path: "/v1/audit",
            need: .operations,
            id: "listAudit",
            summary: "Who changed what, newest first",
            description:
                "For admins and operators. A short or empty page may still have a next page.",
            parameters: [
                .init(
                    "topic",
                    "`access` (the default) lists grants and revocations. `all` lists every change but sales, carts and agents' messages.",
                    OpenAPI.oneOf(["access", "all"])
                ),
                .init(
                    "actor",
                    "Only the changes that this caller made.",
                    OpenAPI.ref("Identifier")
                ),
                .init(
                    "subject",
                    "Only the changes to this name or document.",
                    OpenAPI.ref("Identifier")
                ),
                "page_size", "page_token", .format, .language,
            ] + RouteParameter.consistency,
            content: .jsonOrCSV("AuditList")
        ).served { call throws(HTTPProblem) in try await AuditTrail(call).response() },
        tillCode,
    ]
}

private let roles = NamedRole.allCases.map { "\($0)" }

extension RequestBody<Command> {
    fileprivate static let grant = Self("GrantRequest") { body in
        let name: Ledger.Actor = body.identifier("name")
        let form = "must be one of " + roles.joined(separator: ", ")
        let role = body.parsed(ifAny: "role", OpenAPI.oneOf(roles), form) { NamedRole(name: $0) }
        body.require("role", isGiven: role != nil)
        let locations = body.texts(ifAny: "locations", OpenAPI.list(of: "Identifier"))?.compactMap {
            LocationID($0) ?? body.fail("locations", LocationID.rule.words)
        }
        let about =
            "A new token of at least 32 random characters. You make it, so that a retry sends the same one. Only its digest is stored."
        let token = body.parsed(
            ifAny: "token",
            OpenAPI.typed("string", about),
            "must be 32 to 256 random printable ASCII characters without spaces"
        ) { $0.utf8.count >= 32 ? BearerToken($0) : nil }
        let rotates = body.flag(
            "rotate",
            "Keeps the previous token valid beside the new one. By default, a new token ends the others."
        )
        guard let role else { return .setAccess(SetAccess(name: name, role: nil)) }
        return .setAccess(
            SetAccess(
                name: name,
                as: role,
                locations: locations ?? [],
                token: token?.digest,
                rotates: rotates
            )
        )
    }

    fileprivate static let revocation = Self("RevocationRequest") { body in
        .setAccess(SetAccess(name: body.identifier("name"), role: nil))
    }
}

/// The grants as they are listed, with only the number of their tokens.
private let grants = Shape<(isEnforced: Bool, all: [AccessGrant])> {
    Property("enforced", .flag) { $0.isEnforced }
        .about("Whether this node enforces roles now.")
    Property("grants", .list(of: .object(grant))) { $0.all }
}

private let grant = Shape<AccessGrant> {
    Property("name", .identifier) { $0.name }
    Property("role", .word(roles)) { "\($0.namedRole)" }
    Property("locations", .list(of: .identifier)) { $0.locations }
    Property("tokens", .number) { $0.tokens.count }
}

extension OpenAPI {
    static let access: JSONValue = [
        "AccessList": grants.schema, "GrantRequest": RequestBody.grant.schema,
        "RevocationRequest": RequestBody.revocation.schema,
        "AuditEntry": AuditTrail.shape.schema,
        "AuditList": page("entries", of: "AuditEntry"),
    ]
}
