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
            self = .refused(AdminRefusal(.transferring, "leadership is on its way to \(target)"))
        case .refused(.notAnotherVoter):
            self = .refused(
                AdminRefusal(.notAnotherVoter, "only another voter of the cluster can lead it")
            )
        }
    }
}

extension AdminRefusal {
    init(_ refusal: MembershipRefusal) {
        switch refusal {
        case .notLeader:
            self.init(.termNotOpen, "this node doesn't lead")
        case .transferring(let target):
            self.init(.transferring, "leadership is on its way to \(target)")
        case .termNotOpen:
            self.init(.termNotOpen, "the leader has only just been elected; try again")
        case .changeInProgress(let index):
            self.init(
                .changeInProgress,
                "the change at position \(index) has not ended; one goes at a time",
                configuration: index
            )
        case .configurationMoved(let index):
            self.init(
                .configurationMoved,
                "the members changed at position \(index); look again",
                configuration: index
            )
        case .unknownNode(let node):
            self.init(.unknownNode, "\(node) is not such a member of the cluster")
        case .alreadySo(let node):
            self.init(
                .alreadySo,
                "\(node) is already a member, and this change does not apply to it"
            )
        case .retired(let node):
            self.init(.retired, "\(node) was a member once; a name is never used twice")
        case .lastVoter:
            self.init(.lastVoter, "nobody would have a vote any more")
        case .quorumAtRisk(let live, let count):
            self.init(
                .quorumAtRisk,
                "of the \(count) voters there would be, \(live) can be heard: no majority"
            )
        case .badAddress:
            self.init(.badAddress, "the address is none")
        case .tooMany:
            self.init(.tooMany, "that is more voters or members than a cluster may have")
        }
    }
}
