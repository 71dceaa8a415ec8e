import Raft

/// An operator's request to change the cluster, which any node accepts and the leader decides.
public enum AdminRequest: Equatable, Sendable {
    /// Changes the membership; if `expecting` is set, only while the active configuration still has that index.
    case change(MembershipChange, expecting: LogIndex?)
    /// Transfers leadership to this node, or to the best voter if nil.
    case transferLeadership(to: NodeID?)
}

/// The immediate result of an `AdminRequest`; its further progress shows in the leader's status.
public enum AdminResult: Equatable, Sendable {
    /// The leader appended the change's first configuration at this index.
    case accepted(LogIndex)
    /// The leader has started to transfer leadership to this node.
    case transferring(to: NodeID)
    case refused(AdminRefusal)
    /// Nothing was done. No leader is known, or it could not be reached.
    case noLeader
    /// The request may or may not have taken effect; the cluster's status shows which.
    case unknown
}

/// The reason why the leader refused an `AdminRequest`.
public struct AdminRefusal: Equatable, Sendable {
    public enum Reason: String, Sendable, CaseIterable {
        case changeInProgress = "CHANGE_IN_PROGRESS"
        case configurationMoved = "CONFIGURATION_MOVED"
        case termNotOpen = "TERM_NOT_OPEN"
        case transferring = "LEADERSHIP_MOVING"
        case unknownNode = "NODE_NOT_FOUND"
        case alreadySo = "NODE_ALREADY_SO"
        case retired = "NODE_ID_RETIRED"
        case lastVoter = "LAST_VOTER"
        case quorumAtRisk = "QUORUM_AT_RISK"
        case badAddress = "BAD_ADDRESS"
        case tooMany = "TOO_MANY_MEMBERS"
        case notAnotherVoter = "NOT_ANOTHER_VOTER"
        case memberBehind = "MEMBER_BEHIND"
    }

    public var reason: Reason
    /// A message for the operator that says what is wrong and what to do.
    public var detail: String
    /// The log index of the configuration that blocks the request, if there is one.
    public var configuration: LogIndex?

    public init(_ reason: Reason, _ detail: String, configuration: LogIndex? = nil) {
        self.reason = reason
        self.detail = detail
        self.configuration = configuration
    }
}

extension AdminResult {
    public init(_ result: MembershipResult) {
        switch result {
        case .accepted(let position): self = .accepted(position.index)
        case .refused(.notLeader): self = .noLeader
        case .refused(let refusal): self = .refused(AdminRefusal(refusal))
        }
    }

    public init(_ outcome: TransferOutcome) {
        switch outcome {
        case .started(let target): self = .transferring(to: target)
        case .refused(.notLeader): self = .noLeader
        case .refused(.transferring(let target)):
            self = .refused(
                AdminRefusal(
                    .transferring,
                    "leadership is being transferred to \(target); try again in a moment"
                )
            )
        case .refused(.notAnotherVoter):
            self = .refused(
                AdminRefusal(
                    .notAnotherVoter,
                    "leadership can only be transferred to another voter of the cluster"
                )
            )
        }
    }
}

extension AdminRefusal {
    init(_ refusal: MembershipRefusal) {
        switch refusal {
        case .notLeader:
            self.init(.termNotOpen, "this node is not the leader; try again")
        case .transferring(let target):
            self.init(
                .transferring,
                "leadership is being transferred to \(target); try again in a moment"
            )
        case .termNotOpen:
            self.init(.termNotOpen, "the leader has only just been elected; try again")
        case .changeInProgress(let index):
            self.init(
                .changeInProgress,
                "the membership change at position \(index) is still in progress; try again when it has finished",
                configuration: index
            )
        case .configurationMoved(let index):
            self.init(
                .configurationMoved,
                "the membership changed at position \(index); check `estoque cluster status` and try again",
                configuration: index
            )
        case .unknownNode(let node):
            self.init(
                .unknownNode,
                """
                \(node) is not a member of the cluster, or lacks the role that this change needs; check `estoque \
                cluster status`
                """
            )
        case .alreadySo(let node):
            self.init(
                .alreadySo,
                "\(node) is already a member, and this change does not apply to it"
            )
        case .retired(let node):
            self.init(
                .retired,
                "\(node) is the name of a removed member, and names are never reused; choose a new name"
            )
        case .lastVoter:
            self.init(
                .lastVoter,
                "this change would leave the cluster without a voter; add another voter first"
            )
        case .quorumAtRisk(let live, let count):
            self.init(
                .quorumAtRisk,
                """
                only \(live) of the \(count) voters after this change can be reached, which is no majority; bring the \
                others back first
                """
            )
        case .badAddress:
            self.init(.badAddress, "the address is not valid; give it as HOST:PORT")
        case .tooMany:
            self.init(.tooMany, "the cluster would have more voters or members than it supports")
        }
    }
}
