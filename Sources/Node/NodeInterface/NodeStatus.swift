package import Ledger
package import NIOCore
package import Raft

/// A node's view of itself and its cluster.
package struct NodeStatus: Sendable {
    package var id: NodeID
    package var role: NodeRole
    package var term: UInt64
    package var leader: NodeID?
    package var commit: Position
    /// The position applied in memory, which answers and reads reflect.
    package var applied: Position
    /// The position stored in SQLite, from which a restart replays the log.
    package var stored: Position
    package var logFirst: Position
    package var logLast: Position
    /// The node's staleness bound; see ``ReadStamp/staleness``.
    package var staleness: TimeAmount?
    /// Whether the node has loaded its state and serves reads.
    package var isReady: Bool
    /// The reason why the node can't write, such as a full disk; nil if it can.
    package var writeRefusal: String?
    package var members: [MemberStatus]
    /// The cluster's identity, 32 hexadecimal digits.
    package var cluster = ""
    /// The ledger's identity according to the queried node; nil until that node has applied an entry.
    package var ledger: LedgerID?
    /// The log position of the active configuration, which a membership change can name as its precondition.
    package var configurationIndex = Position(0)
    /// Whether the cluster is in joint consensus, where both the old and the new voters must agree.
    package var isJoint = false
    /// The learner that is being promoted to voter, and its progress.
    package var joining: JoiningStatus?
    /// The target of a leadership transfer in progress; known only on the leader.
    package var transferTarget: NodeID?
    /// The last promotion of a learner that this node abandoned as leader.
    package var givenUp: AbandonedPromotion?
    /// Whether the node has been permanently removed from the cluster.
    package var isRemoved = false
    /// Whether the node has been up to date at any time since it started; not set in a status fetched from a peer.
    package var hasCaughtUp = false
    /// This node's assessment of the members' clocks, which each node makes independently.
    package var clocks = ClockStatus()
    /// The security of the node's ports; not set in a status fetched from a peer.
    package var ports = PortStatus()
    /// The program version of each node, according to the queried node.
    package var versions: [NodeID: String] = [:]
    /// The HTTP URL that each node has reported to this node.
    package var urls: [NodeID: String] = [:]

    package init(
        id: NodeID,
        role: NodeRole,
        term: UInt64,
        leader: NodeID?,
        commit: Position,
        applied: Position,
        stored: Position,
        logFirst: Position,
        logLast: Position,
        staleness: TimeAmount?,
        isReady: Bool,
        writeRefusal: String?,
        members: [MemberStatus]
    ) {
        self.id = id
        self.role = role
        self.term = term
        self.leader = leader
        self.commit = commit
        self.applied = applied
        self.stored = stored
        self.logFirst = logFirst
        self.logLast = logLast
        self.staleness = staleness
        self.isReady = isReady
        self.writeRefusal = writeRefusal
        self.members = members
    }
}

extension NodeStatus {
    /// Returns the status with the time since `requestedAt` added to its staleness bound.
    ///
    /// The other node's clock can't be trusted, but its reply was produced after the request. So the reported bound
    /// plus the time since the request, measured on this node's monotonic clock, is a valid bound now.
    package func aged(since requestedAt: NIODeadline, at now: NIODeadline = .now()) -> NodeStatus {
        var status = self
        status.staleness = staleness.map { reported in
            let passed = max((now - requestedAt).nanoseconds, 0)
            let (bound, isTooLong) = reported.nanoseconds.addingReportingOverflow(passed)
            return .nanoseconds(isTooLong ? .max : bound)
        }
        return status
    }
}

/// A promotion that the leader abandoned, which leaves the node a learner.
package struct AbandonedPromotion: Equatable, Sendable {
    package var node: NodeID
    package var reason: GiveUpReason
    /// The log position of the configuration when the promotion was abandoned.
    package var configurationIndex: Position

    package init(node: NodeID, reason: GiveUpReason, configurationIndex: Position) {
        self.node = node
        self.reason = reason
        self.configurationIndex = configurationIndex
    }
}

/// A learner that is being promoted to voter.
package struct JoiningStatus: Equatable, Sendable {
    package var node: NodeID
    /// The voter that this learner replaces, if any.
    package var replacing: NodeID?
    /// The current catch-up round, counted from 1, which ends at `target`; known only on the leader.
    package var round: Int?
    package var target: Position?

    package init(node: NodeID, replacing: NodeID?, round: Int?, target: Position?) {
        self.node = node
        self.replacing = replacing
        self.round = round
        self.target = target
    }
}

/// A member's role in the Raft configuration.
package enum MembershipRole: String, Sendable {
    case voter
    case learner
    /// In joint consensus, a voter only in the new configuration.
    case incoming
    /// In joint consensus, a voter only in the old configuration.
    case outgoing
}

/// How much of a snapshot has been sent to a member.
package struct SnapshotTransferProgress: Equatable, Sendable {
    package var sentBytes: UInt64
    package var bytes: UInt64

    package init(sentBytes: UInt64, bytes: UInt64) {
        self.sentBytes = sentBytes
        self.bytes = bytes
    }
}

/// A member of the configuration, as this node sees it.
package struct MemberStatus: Sendable {
    package var id: NodeID
    package var peerAddress: String
    package var isVoter: Bool
    package var part: MembershipRole
    /// The member's replication mode (`probe`, `replicate` or `snapshot`); known only on the leader.
    package var mode: String?
    /// The state of the connection to the member: `self`, `connected`, `connecting`, or the last error.
    package var connection: String
    /// The last log position that the member is known to have; for peers, known only on the leader.
    package var match: Position?
    /// The time since the member last replied; known only on the leader.
    package var silence: TimeAmount?
    /// The progress of the snapshot being sent to the member; known only on the leader.
    package var state: SnapshotTransferProgress?

    package init(
        id: NodeID,
        peerAddress: String,
        isVoter: Bool,
        connection: String,
        match: Position?,
        part: MembershipRole? = nil,
        mode: String? = nil,
        silence: TimeAmount? = nil
    ) {
        self.id = id
        self.peerAddress = peerAddress
        self.isVoter = isVoter
        self.part = part ?? (isVoter ? .voter : .learner)
        self.mode = mode
        self.silence = silence
        self.connection = connection
        self.match = match
    }
}
