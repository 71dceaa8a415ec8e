import HTTPCommon
import JSON
import Ledger
import NIOCore
import NodeInterface
import Raft
import Shapes

/// The node's status as a health probe receives it, in text or JSON.
struct HealthReport {
    let json: JSONValue

    static let shape = Shape<NodeStatus> {
        Property("ready", .flag) { $0.isReady }
        Property("node", .text) { $0.id.name }
        Property("role", .word(["leader", "follower", "candidate", "learner"])) { $0.role.rawValue }
        Property("term", .number) { $0.term }
        Property("leader", .optional(.text)) { $0.leader?.name }
        Property("commit", .number) { $0.commit.rawValue }
        Property("applied", .number) { $0.applied.rawValue }
        Property("stored", .number) { $0.stored.rawValue }
        Property("stalenessMs", .optional(.number)) { $0.staleness?.millisecondsRoundedUp }
        Property("writeRefusal", .optional(.text)) { $0.writeRefusal }
    }

    init(_ status: NodeStatus) { json = Self.shape.json(status, .http) }

    /// The text form: `ok`, then one `name: value` line for each field.
    var text: ByteBuffer {
        let lines = json.members.map { member in
            let missing = Self.shape[member.name].isNumber ? "unknown" : "none"
            let text = member.value == .null ? missing : member.value.text ?? member.value.rendered
            return "\(member.name): \(text)\n"
        }
        return ByteBuffer(string: "ok\n" + lines.joined())
    }
}
