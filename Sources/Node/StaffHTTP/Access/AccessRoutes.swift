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
            let read = await call.node.items(
                [],
                try call.query.consistency(),
                .now() + call.limits.readTimeout
            )
            if case .failure(let failure) = read { throw HTTPProblem(QueryFailure.read(failure)) }
            return .json([
                "enforced": .bool(call.authorizer?.ifEnforced != nil),
                "grants": .array(call.services.grants.all.map(\.json)),
            ])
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
        ).served { call throws(HTTPProblem) in
            try await call.submit { body throws(HTTPProblem) in
                .setAccess(try SetAccess(granting: body))
            }
        },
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
        ).served { call throws(HTTPProblem) in
            try await call.submit { body throws(HTTPProblem) in
                .setAccess(
                    SetAccess(
                        name: try BodyMembers(body, allowing: ["name"]).identifier("name"),
                        role: nil
                    )
                )
            }
        },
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
                "page_size", "page_token", .format,
            ] + RouteParameter.consistency,
            content: .jsonOrCSV("AuditList")
        ).served { call throws(HTTPProblem) in try await AuditTrail(call).response() },
    ]
}

extension SetAccess {
    fileprivate init(granting body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: ["name", "role", "locations", "token", "rotate"]
        )
        guard let role = NamedRole(name: try members.text("role")) else {
            throw members.problem("role", "must be one of " + OpenAPI.roles.joined(separator: ", "))
        }
        let locations = try (members.texts(ifAny: "locations") ?? []).map {
            text throws(HTTPProblem) -> LocationID in try Parameter.identifier(text, "locations")
        }
        let token = try members.text(ifAny: "token").map { text throws(HTTPProblem) in
            guard text.utf8.count >= 32, let token = BearerToken(text) else {
                throw members.problem(
                    "token",
                    "must be 32 to 256 random printable ASCII characters without spaces"
                )
            }
            return token
        }
        self.init(
            name: try members.identifier("name"),
            as: role,
            locations: locations,
            token: token?.digest,
            rotates: try members.flag("rotate")
        )
    }
}

extension AccessGrant {
    /// The grant as it is listed, with only the number of its tokens.
    fileprivate var json: JSONValue {
        [
            "name": .string(name.text), "role": .string("\(namedRole)"),
            "locations": .array(locations.map { .string($0.text) }),
            "tokens": .integer(Int64(tokens.count)),
        ]
    }
}

extension OpenAPI {
    fileprivate static let roles = NamedRole.allCases.map { "\($0)" }

    static let access: JSONValue = [
        "AccessList": closed([
            "enforced": typed("boolean", "Whether this node enforces roles now."),
            "grants": [
                "type": "array",
                "items": closed([
                    "name": ref("Identifier"), "role": oneOf(roles),
                    "locations": list(of: "Identifier"),
                    "tokens": ["type": "integer"],
                ]),
            ],
        ]),
        "GrantRequest": closed(
            [
                "name": ref("Identifier"), "role": oneOf(roles),
                "locations": list(of: "Identifier"),
                "token": typed(
                    "string",
                    "A new token of at least 32 random characters. You make it, so that a retry sends the same one. Only its digest is stored."
                ),
                "rotate": typed(
                    "boolean",
                    "Keeps the previous token valid beside the new one. By default, a new token ends the others."
                ),
            ],
            optional: ["locations", "token", "rotate"]
        ),
        "RevocationRequest": closed(["name": ref("Identifier")]),
        "AuditEntry": closed([
            "position": ["type": "integer", "format": "int64"], "time": ref("Time"),
            "kind": ["type": "string"], "actor": ["type": "string"], "subject": optionalText,
            "reason": optionalText, "refused": ["type": "boolean"],
        ]),
        "AuditList": page("entries", of: "AuditEntry"),
    ]
}
