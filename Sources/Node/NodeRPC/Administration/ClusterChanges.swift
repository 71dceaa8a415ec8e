import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import Raft
import Replica
import SwiftProtobuf

/// The gRPC methods that change the cluster, which are validated here and decided by the leader.
extension LedgerServices {
    func registerChanges(in router: inout GRPCRouter) {
        registerChange(in: &router) { (request: ProtoAddMemberRequest, node, fields) in
            let address = fields.address(request.peerAddress, "peer_address")
            return .add(node, address: address, asLearner: request.asLearner)
        }
        registerChange(in: &router) { (request: ProtoReplaceMemberRequest, old, fields) in
            let new = fields.node(request.newNodeID, "new_node_id")
            if old == new { fields.refuse("new_node_id", "must differ from node_id") }
            // The address may be omitted for a learner, because the log already has it.
            let address =
                request.newPeerAddress.isEmpty && isLearner(new)
                ? "" : fields.address(request.newPeerAddress, "new_peer_address")
            return .replace(old, with: new, address: address)
        }
        registerChange(in: &router) { (_: ProtoRemoveMemberRequest, node, _) in .remove(node) }
        registerChange(in: &router) { (_: ProtoPromoteMemberRequest, node, _) in .promote(node) }
        registerChange(in: &router) { (_: ProtoDemoteMemberRequest, node, _) in .demote(node) }
        registerTransfer(in: &router)
    }

    private func isLearner(_ node: NodeID) -> Bool {
        self.node.status.members.contains { $0.id == node && $0.part == .learner }
    }

    /// Adds a method; `read` receives the request with the member that it names, and parses the other fields.
    private func registerChange<Request: MemberChangeRequest>(
        in router: inout GRPCRouter,
        _ read: @escaping @Sendable (Request, NodeID, inout ChangeFields) -> MembershipChange
    ) {
        router.method { (request: Request, call) throws(InvalidRequest) in
            var fields = ChangeFields()
            let member = fields.node(request.nodeID, "node_id")
            let change = read(request, member, &fields)
            try fields.finish()
            let expected =
                request.hasExpectedConfiguration ? LogIndex(request.expectedConfiguration) : nil
            administer(.change(change, expecting: expected), for: call) {
                (result) -> ProtoChangeMembersResponse? in
                guard case .accepted(let position) = result else { return nil }
                return ProtoChangeMembersResponse.with {
                    $0.configurationPosition = position.rawValue
                }
            }
        }
    }

    private func registerTransfer(in router: inout GRPCRouter) {
        router.method { (request: ProtoTransferLeadershipRequest, call) throws(InvalidRequest) in
            var fields = ChangeFields()
            let target =
                request.nodeID.isEmpty ? nil : fields.node(request.nodeID, "node_id")
            try fields.finish()
            administer(.transferLeadership(to: target), for: call) {
                (result) -> ProtoTransferLeadershipResponse? in
                guard case .transferring(let target) = result else { return nil }
                return ProtoTransferLeadershipResponse.with { $0.nodeID = target.name }
            }
        }
    }

    private func administer<Response: SwiftProtobuf.Message>(
        _ request: AdminRequest,
        for call: GRPCServerCall,
        _ respond: @escaping @Sendable (AdminResult) -> Response?
    ) {
        let (handle, audit) = (call.handle, auditor(of: call))
        node.administer(request, deadline: earlyDeadline(of: call)) { result in
            if let outcome = result.auditFacts {
                audit("cluster change requested", request.auditFacts.merging(outcome) { $1 })
            }
            let bytes =
                respond(result).map { Result.success($0.wireBytes) } ?? .failure(problem(result))
            handle.run { $0.end(with: bytes) }
        }
    }

    /// Converts an admin result other than the expected success into an error for the client.
    func problem(_ result: AdminResult) -> Problem {
        switch result {
        case .refused(let refusal):
            Problem(
                cluster: Reason(rawValue: refusal.reason.rawValue),
                refusal.detail,
                configuration: refusal.configuration.map { Position($0.rawValue) },
                retryDelay: limits.retryDelay
            )
        case .noLeader:
            noLeader
        case .unknown, .accepted, .transferring:
            .changeUnknown
        }
    }
}

extension AdminRequest {
    /// The request's metadata for the audit trail.
    fileprivate var auditFacts: [String: String] {
        switch self {
        case .change(.add(let node, let address, let asLearner), _):
            [
                "change": asLearner ? "add_learner" : "add", "member": node.name,
                "member.address": address,
            ]
        case .change(.remove(let node), _): ["change": "remove", "member": node.name]
        case .change(.replace(let old, let new, let address), _):
            [
                "change": "replace", "member": old.name, "member.new": new.name,
                "member.address": address,
            ]
        case .change(.promote(let node), _): ["change": "promote", "member": node.name]
        case .change(.demote(let node), _): ["change": "demote", "member": node.name]
        case .change(let other, _): ["change": "\(other)"]
        case .transferLeadership: ["change": "transfer_leadership"]
        }
    }
}

extension AdminResult {
    /// The result's metadata for the audit trail; nil if the request certainly changed nothing.
    fileprivate var auditFacts: [String: String]? {
        switch self {
        case .accepted(let position): ["outcome": "accepted", "position": "\(position.rawValue)"]
        case .transferring(let target): ["outcome": "accepted", "member": target.name]
        case .unknown: ["outcome": "unknown"]
        case .refused, .noLeader: nil
        }
    }
}

/// Parses the fields of a membership change, and collects all violations.
///
/// An invalid field yields a placeholder, which is never used because ``finish()`` then throws.
struct ChangeFields {
    private var violations: [FieldViolation] = []

    mutating func node(_ text: String, _ field: String) -> NodeID {
        if let node = NodeID(text) { return node }
        refuse(
            field,
            text.isEmpty
                ? "is required"
                : "must be 1 to \(NodeID.byteCountMax) printable ASCII characters without spaces"
        )
        return "?"
    }

    mutating func address(_ text: String, _ field: String) -> String {
        if !AdminRequest.isPeerAddress(text) {
            refuse(field, text.isEmpty ? "is required" : "must be HOST:PORT, such as 10.0.0.4:7001")
        }
        return text
    }

    mutating func refuse(_ field: String, _ description: String) {
        violations.append(FieldViolation(field: field, description: description))
    }

    func finish() throws(InvalidRequest) {
        guard violations.isEmpty else { throw InvalidRequest(violations: violations) }
    }
}
