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
        var node: String
        var round: UInt32?
        var match: UInt64?
        var target: UInt64?
        /// Whether the learner first needs a snapshot, because the leader's log has dropped entries that it lacks.
        var isReceivingSnapshot = false
        var state: NodeReport.SnapshotProgress?
        /// The learner's address and connection state, if the leader can't reach it.
        var connectionError: String?
    }

    static func catchingUp(_ joining: NodeReport.Joining, in report: NodeReport) -> ChangePhase {
        let peer = report.members.first { $0.node == joining.node }
        let isReached = peer.map { ["connected", "self"].contains($0.connection) } ?? true
        return .catchingUp(
            CatchingUp(
                node: joining.node,
                round: joining.round,
                match: peer?.match,
                target: joining.target,
                isReceivingSnapshot: peer?.mode == "snapshot",
                state: peer?.state,
                connectionError: isReached ? nil : peer.map { "\($0.address): \($0.connection)" }
            )
        )
    }

    /// Returns progress text such as `n4 is receiving a snapshot, 120 of 280 MB`.
    static func snapshotText(to node: String, _ state: NodeReport.SnapshotProgress?) -> String {
        let text = "\(node) is receiving a snapshot"
        guard let state else { return text }
        return text + ", \(state.sentBytes / 1_000_000) of \(state.bytes / 1_000_000) MB"
    }

    /// A key that changes only when the phase deserves a new line in non-interactive progress output.
    var kind: String {
        switch self {
        case .begun: "begun"
        case .catchingUp(let progress):
            "catching up \(progress.round ?? 0) \(progress.isReceivingSnapshot) \(progress.connectionError == nil)"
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
    var text: String {
        var text = "\(node) is catching up"
        if isReceivingSnapshot {
            text = ChangePhase.snapshotText(to: node, state)
        } else {
            if let round { text += ", round \(round)" }
            if let match, let target { text += ", at \(match) of \(target)" }
        }
        if let connectionError { text += "; it is unreachable at \(connectionError)" }
        return text
    }
}
