import HTTPCommon
import HTTPSupport
import JSON
import Ledger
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
        ).served { call in .json(callerShape.json(call.grant, .http)) },
        Route(
            path: "/v1/position",
            id: "getPosition",
            summary: "The log position that this node has applied",
            description: "It is cheap to poll. Reload your data when the position changes.",
            content: .json("NodePosition")
        ).served { call in .json(positionShape.json(call.node.status, .http)) },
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

private let callerShape = Shape<AccessGrant?> {
    let locations = ValueFormat<[LocationID]>.list(of: .identifier)
        .described(as: OpenAPI.list(of: "Identifier"))
    Property("name", .optional(.identifier)) { $0?.name }
        .about("Null if the node has no roles.")
    Property("role", .optional(.text)) { grant in grant.map { "\($0.namedRole)" } }
        .about("Null if the node has no roles.")
    Property("locations", .optional(locations)) { $0?.scope }
        .about("The locations to which the caller is limited. Null means all.")
    Property("may", .list(of: .word(StaffTask.allCases.map(\.rawValue)))) { grant in
        StaffTask.allCases.filter { grant?.allows($0) ?? true }.map(\.rawValue)
    }
}

private let positionShape = Shape<NodeStatus> {
    Property("position", .integer) { $0.applied.rawValue }
    Property("hasLeader", .flag) { $0.leader != nil }
        .about("Writes need a leader.")
}

extension OpenAPI {
    static let caller: JSONValue = [
        "Caller": callerShape.schema, "NodePosition": positionShape.schema,
    ]
}
