import LedgerAPI
import LedgerClient

/// The membership state that a change is meant to reach.
enum ChangeGoal: Equatable, Sendable {
    case voter(String)
    case learner(String)
    case gone(String)
    case replaced(String, by: String)

    init(_ change: MemberChange) {
        self =
            switch change {
            case .add(let node, _, let asLearner): asLearner ? .learner(node) : .voter(node)
            case .remove(let node): .gone(node)
            case .replace(let old, let new, _): .replaced(old, by: new)
            case .promote(let node): .voter(node)
            case .demote(let node): .learner(node)
            }
    }

    /// The node that the change makes a voter, if any.
    var newVoter: String? {
        switch self {
        case .voter(let node), .replaced(_, by: let node): node
        case .learner, .gone: nil
        }
    }

    /// The node that has no vote after the change, and therefore can't remain the leader.
    private var voteless: String? {
        switch self {
        case .gone(let node), .replaced(let node, by: _), .learner(let node): node
        case .voter: nil
        }
    }

    /// The node that the change removes from the cluster, if any.
    private var leaver: String? {
        switch self {
        case .gone(let node), .replaced(let node, by: _): node
        case .learner, .voter: nil
        }
    }

    private func isReached(in report: NodeReport) -> Bool {
        switch self {
        case .voter(let node): report.part(of: node) == .voter
        case .learner(let node): report.part(of: node) == .learner
        case .gone(let node): report.part(of: node) == nil
        case .replaced(let old, let new):
            report.part(of: old) == nil && report.part(of: new) == .voter
        }
    }

    /// The message to print once the change has succeeded.
    var achievement: String {
        switch self {
        case .voter(let node): "\(node) is a voter."
        case .learner(let node): "\(node) is a learner."
        case .gone(let node): "\(node) is no longer a member. Stop it, and delete its data."
        case .replaced(let old, let new):
            "\(new) has replaced \(old) as a voter. Stop \(old), and delete its data."
        }
    }
}

/// The state of a membership change, according to one node's status report.
enum ChangeVerdict: Equatable, Sendable {
    case inProgress(ChangePhase)
    case done
    /// The leader gave up waiting for the new voter, which stays a learner.
    case givenUp(ProtoGivenUp)
    /// The log is committed past the change's position, but the change has no effect.
    ///
    /// Either the leader stepped down before the change was committed, or another change reverted it.
    case undone
}

extension ChangeGoal {
    /// Works out the state of the change from a status report.
    ///
    /// `accepted` is the position of the change's first entry in the leader's log.
    func verdict(in report: NodeReport, accepted: UInt64) -> ChangeVerdict {
        // A removed node learned of its removal when peers rejected it, so its member list is out of date.
        if report.removed, report.role != .leader {
            return leaver == report.nodeID ? .done : .inProgress(.unseen(by: report.nodeID))
        }
        guard report.commitPosition >= accepted else { return .inProgress(.begun(at: accepted)) }
        if report.joint {
            return .inProgress(.deciding(old: report.outgoingVoters, new: report.voters))
        }
        if report.hasJoining, report.joining.nodeID == newVoter {
            return .inProgress(.catchingUp(.init(in: report)))
        }
        guard report.isConfigurationCommitted else {
            return .inProgress(.begun(at: report.configurationPosition))
        }
        if isReached(in: report) {
            guard let leader = report.leader, leader == voteless else { return .done }
            return .inProgress(.handingOver(from: leader))
        }
        if let newVoter, report.part(of: newVoter) == .learner,
            report.configurationPosition > accepted
        {
            var givenUp = report.givenUp
            if givenUp.nodeID != newVoter || givenUp.configurationPosition <= accepted {
                // The reported reason, if there is one, belongs to another change.
                (givenUp.nodeID, givenUp.reason) = (newVoter, .unspecified)
            }
            return .givenUp(givenUp)
        }
        return .undone
    }
}
