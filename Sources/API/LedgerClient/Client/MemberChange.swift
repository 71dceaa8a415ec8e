import LedgerAPI
import SwiftProtobuf

/// A change to the cluster's membership.
public enum MemberChange: Equatable, Sendable {
    /// Adds a node with its peer address; it becomes a voter once it has caught up, unless `asLearner` is set.
    case add(String, at: String, asLearner: Bool)
    /// Removes a member permanently.
    case remove(String)
    /// Replaces a voter with a new node in one step, once the new node has caught up.
    ///
    /// The address may be nil if the new node is already a learner.
    case replace(String, with: String, at: String?)
    /// Makes a learner a voter, once it has caught up.
    case promote(String)
    /// Makes a voter a learner.
    case demote(String)
}

extension MemberChange {
    /// The gRPC request for this change, without an expected configuration.
    var request: any MemberChangeRequest {
        switch self {
        case .add(let node, let address, let asLearner):
            ProtoAddMemberRequest.with {
                $0.nodeID = node
                $0.peerAddress = address
                $0.asLearner = asLearner
            }
        case .replace(let old, let new, let address):
            ProtoReplaceMemberRequest.with {
                $0.nodeID = old
                $0.newNodeID = new
                $0.newPeerAddress = address ?? ""
            }
        case .remove(let node): ProtoRemoveMemberRequest.with { $0.nodeID = node }
        case .promote(let node): ProtoPromoteMemberRequest.with { $0.nodeID = node }
        case .demote(let node): ProtoDemoteMemberRequest.with { $0.nodeID = node }
        }
    }

    /// Returns whether the status shows this change as started or finished.
    func isSeen(in status: ProtoGetStatusResponse) -> Bool {
        func part(_ node: String) -> ProtoMember.Part? {
            status.members.first { $0.nodeID == node }?.part
        }
        func isOnItsWay(_ node: String) -> Bool {
            [.voter, .incoming].contains(part(node)) || status.joining.nodeID == node
        }
        switch self {
        case .add(let node, _, let asLearner):
            return asLearner ? part(node) != nil : isOnItsWay(node)
        case .promote(let node): return isOnItsWay(node)
        case .remove(let node): return [nil, .outgoing].contains(part(node))
        case .demote(let node): return [.learner, .outgoing].contains(part(node))
        case .replace(let old, let new, _):
            return isOnItsWay(new)
                && ([nil, .outgoing].contains(part(old)) || status.joining.replacingID == old)
        }
    }
}
