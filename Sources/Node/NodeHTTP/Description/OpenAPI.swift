import JSON
import Ledger
import LedgerAPI
import NIOHTTP1
import NodeRoutes
import Shapes

/// The API's OpenAPI 3.1 document, assembled from the ``Route``s.
extension OpenAPI {
    static let document: JSONValue = [
        "openapi": "3.1.0",
        "info": [
            "title": "Estoque",
            "version": "1",
            "summary": "A strongly consistent stock ledger over HTTP.",
            "description": .text(introduction),
            "license": ["name": "Apache 2.0", "identifier": "Apache-2.0"],
        ],
        "servers": [
            ["url": "/", "description": "This node. Any node of the cluster serves the same API."]
        ],
        "tags": .array(
            Route.Group.allCases.map {
                ["name": .text($0.rawValue), "description": .text($0.description)]
            }
        ),
        "paths": paths,
        "components": ["schemas": schemas, "headers": headers],
    ]

    static let introduction = """
        Choose a consistency level for each read with `consistency=`: `stale` (whatever the node has, with its \
        staleness bound), `bounded` (no staler than you allow), `session` (includes a position that you have seen) or \
        `linearizable` (includes every write acknowledged before the read). A node that can't meet the level replies \
        503 with `Retry-After`, and never falls back to a weaker one. Errors are `application/problem+json` with a \
        stable `type`. Every GET route also supports HEAD and OPTIONS.
        """

    private static var paths: JSONValue {
        var seen = Set<String>()
        return .object(
            Route.all.map(\.path).filter { seen.insert($0).inserted }.map { path in
                let routes = Route.all.filter { $0.path == path }
                return .init(
                    name: path,
                    value: .object(routes.map { .init(name: $0.methodName, value: describe($0)) })
                )
            }
        )
    }

    private static func describe(_ route: Route) -> JSONValue {
        var result: JSONValue = [
            "tags": [.text(route.group.rawValue)],
            "operationId": .text(route.id),
            "summary": .text(route.summary),
        ]
        if !route.description.isEmpty {
            result += ["description": .text(route.description)]
        }
        let parameters =
            route.pathParameters.map { parameter($0, in: "path", of: route) }
            + route.parameters.map { parameter($0.name, in: "query", of: route) }
            + (route.key != .ignored
                ? [parameter("Idempotency-Key", in: "header", of: route)] : [])
        if !parameters.isEmpty { result += ["parameters": .array(parameters)] }
        if let body = route.body {
            result += [
                "requestBody": ["required": true, "content": ["application/json": media(body)]]
            ]
        }
        if route.takesFile, route.body == nil {
            let file: JSONValue = ["application/octet-stream": ["schema": ["type": "string"]]]
            result += ["requestBody": ["required": true, "content": file]]
        }
        return result + ["responses": responses(of: route)]
    }

    static func media(_ schema: String) -> JSONValue { ["schema": ref(schema)] }

    // MARK: Responses

    private static func responses(of route: Route) -> JSONValue {
        var result: JSONValue = ["\(route.status)": success(of: route)]
        if route.method == .GET, route.kind == .read || route.kind == .reference {
            result += [
                "304": ["description": "The resource still matches the ETag in `If-None-Match`."]
            ]
        }
        let reasons = problems(of: route)
        for status in Set(reasons.map(\.status)).sorted() {
            result += ["\(status)": refusal(reasons.filter { $0.status == status })]
        }
        return result
    }

    /// Returns a route's errors: those of any request, those of any read if it is one, and its own.
    static func problems(of route: Route) -> [Reason] {
        var reasons: [Reason] = [
            .malformedRequest, .requestTimeout, .targetTooLong, .headersTooLarge,
            .tooManyConnections,
        ]
        if route.method == .GET { reasons.append(.bodyNotAllowed) }
        if route.need != .nothing { reasons += [.unauthenticated, .role] }
        if !AccessRole.channel.allows(route.need) || route == .stock {
            reasons.append(.staffOnly)
        }
        if route.kind == .read {
            reasons += [
                .malformed, .stale, .sessionAhead, .noQuorum, .notReady, .overloaded,
            ]
        }
        if route == .ready || route == .readyForWrites {
            reasons.append(.notReady)
        }
        if route.kind == .staff {
            let names = route.parameters.map(\.name)
            if route.method == .GET { reasons += Reason.ofQueries }
            if !route.pathParameters.isEmpty { reasons.append(.notFound) }
            if names.contains("location") { reasons.append(.storeScope) }
            if names.contains("min_position") { reasons.append(.sessionAhead) }
        }
        return Reason.all.filter { (reasons + route.problems).contains($0) }
    }

    private static func success(of route: Route) -> JSONValue {
        let content: JSONValue =
            switch route.content {
            case .json(let schema): ["application/json": media(schema)]
            case .textOrJSON(let schema):
                ["text/plain": ["schema": ["type": "string"]], "application/json": media(schema)]
            case .jsonOrCSV(let schema):
                ["application/json": media(schema), "text/csv": ["schema": ["type": "string"]]]
            case .other(let type): [type: ["schema": ["type": "string"]]]
            }
        var result: JSONValue = ["description": .text(route.summary + ".")]
        if route.kind == .read {
            let names = readHeaders + (route.method == .GET ? ["ETag"] : [])
            result += ["headers": references(names)]
        }
        return result + ["content": content]
    }

    private static func refusal(_ reasons: [Reason]) -> JSONValue {
        let lines = reasons.map { "\($0.httpName): \($0.title)." }
        var result: JSONValue = ["description": .text(lines.joined(separator: "\n\n"))]
        if reasons.contains(where: { $0.retryAfter != nil }) {
            result += ["headers": references(["Retry-After"])]
        }
        return result + ["content": ["application/problem+json": media("Problem")]]
    }

    private static func references(_ names: [String]) -> JSONValue {
        .object(
            names.map { .init(name: $0, value: ["$ref": .text("#/components/headers/\($0)")]) }
        )
    }

    private static let readHeaders = [
        "Estoque-Position", "Estoque-Staleness-Ms", "Estoque-As-Of-Ms", "Estoque-Node",
        "Estoque-Role", "Age",
    ]

    private static let headers: JSONValue = [
        "Estoque-Position": [
            "description":
                "The response reflects every log entry up to this position, and no later one.",
            "required": true,
            "schema": ["type": "integer", "format": "int64", "minimum": 0],
        ],
        "Estoque-Staleness-Ms": [
            "description":
                "The most by which the response can be out of date, in milliseconds, or `unknown`.",
            "required": true,
            "schema": ["type": "string", "pattern": "^([0-9]+|unknown)$"],
        ],
        "Estoque-As-Of-Ms": [
            "description":
                """
            The time up to which the response is complete, by the node's clock, in milliseconds since 1970. It \
            stays valid in a cached copy. Absent if unknown.
            """,
            "schema": ["type": "integer", "format": "int64", "minimum": 0],
        ],
        "Estoque-Node": [
            "description": "The node that answered.",
            "required": true,
            "schema": ["type": "string"],
        ],
        "Estoque-Role": [
            "description": "The Raft role of the node that answered.",
            "required": true,
            "schema": [
                "type": "string", "enum": ["leader", "follower", "candidate", "learner"],
            ],
        ],
        "Age": [
            "description": "The staleness bound in whole seconds, for caches; absent if unknown.",
            "schema": ["type": "integer", "minimum": 0],
        ],
        "ETag": [
            "description": "Identifies the body's content; send it back in `If-None-Match`.",
            "required": true,
            "schema": ["type": "string"],
        ],
        "Retry-After": [
            "description": "The number of seconds to wait before retrying.",
            "required": true,
            "schema": ["type": "integer", "minimum": 1],
        ],
    ]
}
