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
        "servers": [["url": "/", "description": "This node; any node of the cluster will do."]],
        "tags": .array(
            APIOperation.Group.allCases.map {
                ["name": .text($0.rawValue), "description": .text($0.description)]
            }
        ),
        "paths": .object(
            APIOperation.all.map { .init(name: $0.path, value: [$0.method: describe($0)]) }
        ),
        "components": ["schemas": schemas, "headers": headers],
    ]

    static let introduction = """
        Every read may say what it must promise: `stale` (a consistent prefix of the log, with its age \
        stated), `bounded` (no older than asked), `session` (includes a position that was seen before) or \
        `linearizable` (everything acknowledged before it). What can't be had is refused with 503 and \
        `Retry-After`, never given in silence. Errors are `application/problem+json` with a stable `type`. \
        Everything that knows GET knows HEAD and OPTIONS.
        """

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
            + (operation.route.isShopWrite
                ? [parameter("Idempotency-Key", in: "header", of: operation)] : [])
        if !parameters.isEmpty { result += ["parameters": .array(parameters)] }
        if let body = operation.body {
            result += [
                "requestBody": ["required": true, "content": ["application/json": media(body)]]
            ]
        }
        return result + ["responses": responses(of: operation)]
    }

    static func media(_ schema: String) -> JSONValue { ["schema": ref(schema)] }

    // MARK: Responses

    private static func responses(of operation: APIOperation) -> JSONValue {
        var result: JSONValue = ["\(operation.status)": success(of: operation)]
        if operation.method == "get", operation.isRead || operation.route.isStatic {
            result += ["304": ["description": "What the `If-None-Match` names is still so."]]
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
            "description": "The answer contains every entry of the log up to here and none after.",
            "required": true,
            "schema": ["type": "integer", "format": "int64", "minimum": 0],
        ],
        "Estoque-Staleness-Ms": [
            "description": "An upper bound on the answer's age in milliseconds, or `unknown`.",
            "required": true,
            "schema": ["type": "string", "pattern": "^([0-9]+|unknown)$"],
        ],
        "Estoque-As-Of-Ms": [
            "description":
                "When that age began, by the node's clock, in milliseconds since 1970: true of a copy in a cache, too. Absent when it is unknown.",
            "schema": ["type": "integer", "format": "int64", "minimum": 0],
        ],
        "Estoque-Node": [
            "description": "The node that answered.",
            "required": true,
            "schema": ["type": "string"],
        ],
        "Estoque-Role": [
            "description": "Its part in the cluster.",
            "required": true,
            "schema": [
                "type": "string", "enum": ["leader", "follower", "candidate", "learner"],
            ],
        ],
        "Age": [
            "description": "The same age in whole seconds, for caches; absent when it is unknown.",
            "schema": ["type": "integer", "minimum": 0],
        ],
        "ETag": [
            "description": "Names what the body says; send it back as `If-None-Match`.",
            "required": true,
            "schema": ["type": "string"],
        ],
        "Retry-After": [
            "description": "Seconds after which another try makes sense.",
            "required": true,
            "schema": ["type": "integer", "minimum": 1],
        ],
    ]
}

extension JSONValue {
    static func += (left: inout JSONValue, right: JSONValue) { left = left + right }
}
