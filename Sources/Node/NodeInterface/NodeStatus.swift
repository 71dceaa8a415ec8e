package import Ledger
package import NIOCore
package import Raft

/// What a node knows of itself and of its cluster.
package struct NodeStatus: Sendable {
    package var id: NodeID
    package var role: NodeRole
    package var term: UInt64
    package var leader: NodeID?
    package var commit: Position
    /// Applied in memory; answers and reads show it.
    package var applied: Position
    /// In SQLite; a restart replays the log from here.
    package var stored: Position
    package var logFirst: Position
    package var logLast: Position
    /// See ``ReadStamp/staleness``.
    package var staleness: TimeAmount?
    /// Its own state is loaded; reads are served.
    package var isReady: Bool
    /// Why the node refuses writes, if it does (disk full, storage failed).
    package var writeRefusal: String?
    package var members: [MemberStatus]
    /// The cluster's identity, 32 hexadecimal digits.
    package var cluster = ""
    /// The ledger's identity, as the node that is asked knows it; nil until that node has applied an entry.
    package var ledger: LedgerID?
    /// Where the log has the active configuration; an admin's change can be bound to it.
    package var configurationIndex = Position(0)
    /// A change of voters is half-way: two sets decide together.
    package var isJoint = false
    /// The learner that is to become a voter, and how far it has come.
    package var joining: JoiningStatus?
    /// To whom leadership is on its way; known to a leader only.
    package var transferTarget: NodeID?
    /// The last promotion that this node gave up while it led.
    package var givenUp: AbandonedPromotion?
    /// The node is no member any more, and never will be again.
    package var isRemoved = false
    /// Whether the node's state has been current at some moment since it started.
    ///
    /// Known of the node itself only.
    package var hasCaughtUp = false
    /// What this node makes of the members' clocks; each node compares them by itself.
    package var clocks = ClockStatus()
    /// Known of the node itself only.
    package var ports = PortStatus()
    /// The programs that nodes run, as the node that is asked knows them.
    package var versions: [NodeID: String] = [:]
    /// Where nodes serve HTTP, as they have told this one.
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
    /// The status with the bound that its age has later, where it is told.
    ///
    /// Another node's clock can't be asked, but it spoke after it was asked: so the bound is what it said and
    /// all the time since then, by this node's own monotonic clock.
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

/// A promotion that the leader gave up, so that the node stays a learner.
package struct AbandonedPromotion: Equatable, Sendable {
    package var node: NodeID
    package var reason: GiveUpReason
    /// Where the log says so.
    package var configurationIndex: Position

    package init(node: NodeID, reason: GiveUpReason, configurationIndex: Position) {
        self.node = node
        self.reason = reason
        self.configurationIndex = configurationIndex
    }
}

/// A learner on its way to a vote.
package struct JoiningStatus: Equatable, Sendable {
    package var node: NodeID
    /// The voter whose place it takes.
    package var replacing: NodeID?
    /// The round of catching up, from 1, and where it ends; known to a leader only.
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
    /// While two sets decide: only in the new one.
    case incoming
    /// While two sets decide: only in the old one.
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
    /// How entries are sent to it, known to a leader only: `probe`, `replicate`, `snapshot`.
    package var mode: String?
    /// The connection to it, in a word: `self`, `connected`, `connecting`, or the last error.
    package var connection: String
    /// What it has of the log, known to a leader only.
    package var match: Position?
    /// So long nothing has been heard of it, known to a leader only.
    package var silence: TimeAmount?
    /// The copy of the state that it is being brought, known to a leader only.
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
