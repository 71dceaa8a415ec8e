import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import NIOCore
import NodeInterface
import NodeRoutes
import Shapes

/// The routes with which a page learns who its user is, and when to reload its data.
extension StaffHandler {
    static let caller: [StaffHandler] = [
        Route(
            path: "/v1/caller",
            id: "getCaller",
            summary: "The caller's name, role and locations, and the tasks that the role allows",
            content: .json("Caller")
        ).served { call in
            let grant = call.grant
            let tasks = StaffTask.allCases.filter { grant?.allows($0) ?? true }
            return .json([
                "name": grant.map { .text($0.name.text) } ?? .null,
                "role": grant.map { .text("\($0.namedRole)") } ?? .null,
                "locations": call.scope.map { .array($0.map { .text($0.text) }) } ?? .null,
                "may": .array(tasks.map { .text($0.rawValue) }),
            ])
        },
        Route(
            path: "/v1/position",
            id: "getPosition",
            summary: "The log position that this node has applied",
            description: "It is cheap to poll. Reload your data when the position changes.",
            content: .json("NodePosition")
        ).served { call in
            let status = call.node.status
            return .json([
                "position": .integer(Int64(clamping: status.applied.rawValue)),
                "hasLeader": .bool(status.leader != nil),
            ])
        },
    ]
}

/// A part of the back office that only some roles may use.
enum StaffTask: String, CaseIterable {
    case stock, catalogue, purchasing, conflicts, erase, imports, readAccess, changeAccess, audit
}

extension AccessGrant {
    /// Whether the role allows the task, for a caller who may use the back office at all.
    func allows(_ task: StaffTask) -> Bool {
        switch task {
        case .stock, .imports: allows(.commands)
        case .catalogue, .purchasing, .conflicts, .erase: allows(.commands) && scope == nil
        case .readAccess, .audit: allows(.operations)
        case .changeAccess: allows(.administration)
        }
    }
}

extension HTTPResponse {
    static func json(_ value: JSONValue) -> HTTPResponse {
        var body = ByteBuffer()
        body.writeJSON(value)
        return .json(body, stamp: nil)
    }
}

extension OpenAPI {
    static let caller: JSONValue = [
        "Caller": closed([
            "name": nullable("string", "Null if the node has no roles."),
            "role": nullable("string", "Null if the node has no roles."),
            "locations": [
                "type": ["array", "null"], "items": ref("Identifier"),
                "description": "The locations to which the caller is limited. Null means all.",
            ],
            "may": ["type": "array", "items": oneOf(StaffTask.allCases.map(\.rawValue))],
        ]),
        "NodePosition": closed([
            "position": ["type": "integer", "format": "int64"],
            "hasLeader": typed("boolean", "Writes need a leader."),
        ]),
    ]
}
