import LedgerAPI

/// The step that a membership change or leadership transfer has reached.
enum ChangePhase: Equatable, Sendable {
    /// The change's entry is in the leader's log.
    case begun(at: UInt64)
    case catchingUp(CatchingUp)
    /// The cluster is in joint consensus, so decisions need a majority of both the old and the new voters.
    case deciding(old: [String], new: [String])
    /// The membership change is complete, but the leader lost its vote in it and is still handing over.
    case handingOver(from: String)
    /// The leader is transferring leadership to this node.
    case transferring(to: String)
    /// The node that replied has been removed, so it can't see the change's progress.
    case unseen(by: String)
    /// No node has replied to the status query.
    case silence

    /// The progress of a learner that must catch up before it becomes a voter.
    struct CatchingUp: Equatable, Sendable {
        let joining: ProtoJoining
        /// The learner as the reporting node sees it, or nil if that node doesn't list it.
        let member: ProtoMember?
    }

    /// A key that changes only when the phase deserves a new line in non-interactive progress output.
    var kind: String {
        switch self {
        case .begun: "begun"
        case .catchingUp(let progress):
            "catching up \(progress.joining.round) \(progress.isReceivingSnapshot) \(progress.connectionError == nil)"
        case .deciding: "deciding"
        case .handingOver: "handing over"
        case .transferring: "transferring"
        case .unseen: "unseen"
        case .silence: "silence"
        }
    }

    var text: String {
        switch self {
        case .begun(let position): return "started at position \(position)"
        case .catchingUp(let progress): return progress.text
        case .deciding(let old, let new):
            return
                """
                in joint consensus between the old voters (\(old.joined(separator: ", "))) and the new ones \
                (\(new.joined(separator: ", ")))
                """
        case .handingOver(let node): return "\(node) is handing over leadership"
        case .transferring(let node): return "transferring leadership to \(node)"
        case .unseen(let node): return "\(node) was removed, and can't see the progress"
        case .silence: return "no node reports its status"
        }
    }
}

extension ChangePhase.CatchingUp {
    init(in report: NodeReport) {
        self.init(joining: report.joining, member: report.member(report.joining.nodeID))
    }

    /// Whether the learner first needs a snapshot, because the leader's log has dropped entries that it lacks.
    var isReceivingSnapshot: Bool { member?.mode == .snapshot }

    /// The learner's address and connection state, if the leader can't reach it.
    var connectionError: String? {
        guard let member, !["connected", "self"].contains(member.connection) else { return nil }
        return "\(member.peerAddress): \(member.connection)"
    }

    var text: String {
        var text = "\(joining.nodeID) is catching up"
        if let member, isReceivingSnapshot {
            text = member.snapshotText
        } else {
            if joining.hasRound { text += ", round \(joining.round)" }
            if let match = member?.match, joining.hasTargetPosition {
                text += ", at \(match) of \(joining.targetPosition)"
            }
        }
        if let connectionError { text += "; it is unreachable at \(connectionError)" }
        return text
    }
}
