import LedgerAPI
import LedgerClient

/// One node's status report, covering the node itself and its view of the cluster.
struct NodeReport: Equatable, Sendable {
    /// A member of the cluster, as the reporting node sees it.
    struct Peer: Equatable, Sendable {
        var node: String
        var address: String
        var isVoter: Bool
        /// The state of the connection to this member: `self`, `connected`, `connecting`, or the last error.
        var connection: String
        /// The last log position that this member is known to have.
        ///
        /// Only a leader reports it.
        var match: UInt64?
        var part = Part.voter
        /// How the leader replicates to this member: `probe`, `replicate` or `snapshot`.
        ///
        /// Only a leader reports it.
        var mode: String?
        /// The time since the last message from this member.
        ///
        /// Only a leader reports it.
        var silentMilliseconds: UInt64?
        /// The progress of the snapshot that is being sent to this member.
        ///
        /// Only a leader reports it.
        var state: SnapshotProgress?
    }

    /// The progress of a snapshot that the leader is sending to a member.
    struct SnapshotProgress: Equatable, Sendable {
        var sentBytes: UInt64
        var bytes: UInt64
    }

    /// A member's role in the membership configuration.
    enum Part: String, Sendable {
        case voter
        case learner
        /// During joint consensus, `incoming` is a voter only in the new set, and `outgoing` only in the old set.
        case incoming
        case outgoing
        case unknown
    }

    /// A learner that is catching up in order to become a voter.
    struct Joining: Equatable, Sendable {
        var node: String
        /// The voter that this learner will replace, if any.
        var replacing: String?
        /// The current catch-up round, counted from 1, which ends at position `target`.
        ///
        /// Only a leader reports both.
        var round: UInt32?
        var target: UInt64?
    }

    /// A promotion of a learner that the leader abandoned.
    struct GivenUp: Equatable, Sendable {
        enum Reason: String, Sendable {
            case tooSlow = "too_slow"
            case noProgress = "no_progress"
            case unknown
        }

        var node: String
        var reason: Reason
        var configuration: UInt64
    }

    var node: String
    var role: String
    var term: UInt64
    var leader: String?
    var commit: UInt64
    var applied: UInt64
    var stored: UInt64
    var logFirst: UInt64
    var logLast: UInt64
    var stalenessMilliseconds: UInt64?
    var isReady: Bool
    /// The reason why the node refuses writes, or empty if it accepts them.
    var writeRefusal: String
    var members: [Peer]
    /// The cluster id, as 32 hexadecimal digits.
    var cluster = ""
    /// The ledger's id, or nil if the node has no state yet.
    var ledger: String?
    /// The log position of the active membership configuration.
    var configuration: UInt64 = 0
    var isJoint = false
    var joining: Joining?
    var givenUp: GivenUp?
    var transferTarget: String?
    /// Whether the node has been removed from the cluster.
    var isRemoved = false
    var clocks = Clocks()
    /// The security of the node's ports, or nil if another node relayed this report.
    var ports: Ports?
    /// The program version of each member, keyed by node name.
    var versions: [String: String] = [:]
}

extension NodeReport {
    /// Whether the active configuration is committed, and so can't be rolled back.
    var isConfigurationCommitted: Bool { commit >= configuration }

    func part(of node: String) -> Part? { members.first { $0.node == node }?.part }

    /// The voters or, during joint consensus, the voters of the new set.
    var voters: [String] {
        members.filter { [.voter, .incoming].contains($0.part) }.map(\.node)
    }

    /// The voters of the old set during joint consensus.
    var outgoingVoters: [String] {
        members.filter { [.voter, .outgoing].contains($0.part) }.map(\.node)
    }

    var learners: [String] { members.filter { $0.part == .learner }.map(\.node) }
}

extension ProtoNodeRole {
    var word: String {
        switch self {
        case .leader: "leader"
        case .follower: "follower"
        case .candidate: "candidate"
        case .learner: "learner"
        case .unspecified, .UNRECOGNIZED: "unknown"
        }
    }
}
