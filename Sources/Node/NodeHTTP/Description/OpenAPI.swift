import JSON
import Ledger
import LedgerAPI

/// The API's OpenAPI 3.1 document, assembled from the `APIOperation`s.
enum OpenAPI {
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
            APIOperation.Group.allCases.map {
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
            APIOperation.all.map(\.path).filter { seen.insert($0).inserted }.map { path in
                let operations = APIOperation.all.filter { $0.path == path }
                return .init(
                    name: path,
                    value: .object(operations.map { .init(name: $0.method, value: describe($0)) })
                )
            }
        )
    }

    private static func describe(_ operation: APIOperation) -> JSONValue {
        var result: JSONValue = [
            "tags": [.text(operation.group.rawValue)],
            "operationId": .text(operation.id),
            "summary": .text(operation.summary),
        ]
        if !operation.description.isEmpty {
            result += ["description": .text(operation.description)]
        }
        let parameters =
            operation.pathParameters.map { parameter($0, in: "path", of: operation) }
            + operation.route.parameters.map { parameter($0, in: "query", of: operation) }
            + (operation.route.declaration.map { $0.takesKey || $0.acceptsKey } == true
                ? [parameter("Idempotency-Key", in: "header", of: operation)] : [])
        if !parameters.isEmpty { result += ["parameters": .array(parameters)] }
        if let body = operation.body {
            result += [
                "requestBody": ["required": true, "content": ["application/json": media(body)]]
            ]
        }
        if operation.route.takesFile, operation.body == nil {
            let file: JSONValue = ["application/octet-stream": ["schema": ["type": "string"]]]
            result += ["requestBody": ["required": true, "content": file]]
        }
        return result + ["responses": responses(of: operation)]
    }

    static func media(_ schema: String) -> JSONValue { ["schema": ref(schema)] }

    // MARK: Responses

    private static func responses(of operation: APIOperation) -> JSONValue {
        var result: JSONValue = ["\(operation.status)": success(of: operation)]
        if operation.method == "get", operation.isRead || operation.route.isStatic {
            result += [
                "304": ["description": "The resource still matches the ETag in `If-None-Match`."]
            ]
        }
        let reasons = problems(of: operation)
        for status in Set(reasons.map(\.status)).sorted() {
            result += ["\(status)": refusal(reasons.filter { $0.status == status })]
        }
        return result
    }

    /// Returns an operation's errors: those of any request, those of any read if it is one, and its own.
    static func problems(of operation: APIOperation) -> [Reason] {
        var reasons: [Reason] = [
            .malformedRequest, .requestTimeout, .targetTooLong, .headersTooLarge,
            .tooManyConnections,
        ]
        if operation.method == "get" { reasons.append(.bodyNotAllowed) }
        if operation.route.need != .nothing { reasons += [.unauthenticated, .role] }
        if !AccessRole.channel.allows(operation.route.need) || operation.route == .stock {
            reasons.append(.staffOnly)
        }
        if operation.isRead {
            reasons += [
                .malformed, .stale, .sessionAhead, .noQuorum, .notReady, .overloaded,
            ]
        }
        if operation.route == .ready || operation.route == .readyForWrites {
            reasons.append(.notReady)
        }
        return Reason.all.filter { (reasons + operation.problems).contains($0) }
    }

    private static func success(of operation: APIOperation) -> JSONValue {
        let content: JSONValue =
            switch operation.content {
            case .json(let schema): ["application/json": media(schema)]
            case .textOrJSON(let schema):
                ["text/plain": ["schema": ["type": "string"]], "application/json": media(schema)]
            case .jsonOrCSV(let schema):
                ["application/json": media(schema), "text/csv": ["schema": ["type": "string"]]]
            case .other(let type): [type: ["schema": ["type": "string"]]]
            }
        var result: JSONValue = ["description": .text(operation.summary + ".")]
        if operation.isRead {
            let names = readHeaders + (operation.method == "get" ? ["ETag"] : [])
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

extension JSONValue {
    static func += (left: inout JSONValue, right: JSONValue) { left = left + right }
}
