/// The cluster's membership: its voters and learners.
///
/// While `outgoing` is not empty the configuration is *joint* (Raft thesis, section 4.3): every decision needs a
/// majority of `voters` and a majority of `outgoing`.
///
/// Invariants: each list is sorted and has no duplicates; a learner is in neither voter list; `learnersNext` is a
/// subset of `outgoing`; the joining node is a learner and the node that it replaces is a voter; only members have
/// addresses; and no retired name is a member.
public struct Configuration: Hashable, Sendable {
    /// The voters; in a joint configuration, the new set of voters.
    public internal(set) var voters: [NodeID]
    /// In a joint configuration, the old set of voters; otherwise empty.
    public internal(set) var outgoing: [NodeID]
    /// The nodes that receive the log but don't count towards any quorum.
    public internal(set) var learners: [NodeID]
    /// Outgoing voters that become learners when the joint configuration is left.
    public internal(set) var learnersNext: [NodeID]
    /// The learner that the leader will promote to voter once it has caught up.
    public internal(set) var joining: Joining?
    /// The names of removed members, which can never be used again.
    public internal(set) var retired: [NodeID]
    /// The network addresses of those members whose address is recorded in the log.
    public internal(set) var addresses: [MemberAddress]
    /// The cluster's feature version, which every member and every node that joins must support.
    public internal(set) var level: UInt8
    /// The identity of the ledger.
    ///
    /// The log's first entry sets it, and every later configuration keeps it.
    public internal(set) var ledger = LedgerID.legacy

    /// Creates a configuration with sorted, deduplicated lists; returns nil if the invariants don't hold.
    public init?(
        voters: [NodeID],
        outgoing: [NodeID] = [],
        learners: [NodeID] = [],
        learnersNext: [NodeID] = [],
        joining: Joining? = nil,
        retired: [NodeID] = [],
        addresses: [MemberAddress] = [],
        level: UInt8 = 0,
        ledger: LedgerID = .legacy
    ) {
        self.voters = Self.normalised(voters)
        self.outgoing = Self.normalised(outgoing)
        self.learners = Self.normalised(learners)
        self.learnersNext = Self.normalised(learnersNext)
        self.joining = joining
        self.retired = Self.normalised(retired)
        self.addresses = addresses.sorted { $0.id < $1.id }
        self.level = level
        self.ledger = ledger
        guard isConsistent else { return nil }
    }

    private init() {
        voters = []
        outgoing = []
        learners = []
        learnersNext = []
        retired = []
        addresses = []
        level = 0
    }

    /// No members: the configuration of a spare node, which waits to be added.
    public static let empty = Self()

    /// Whether decisions need a majority of both the old and the new voters.
    public var isJoint: Bool { !outgoing.isEmpty }

    /// Whether the node's vote counts in either set.
    public func isVoter(_ id: NodeID) -> Bool { voters.contains(id) || outgoing.contains(id) }

    /// Whether the node receives the log at all.
    public func isMember(_ id: NodeID) -> Bool { isVoter(id) || learners.contains(id) }

    /// Every node that receives the log, sorted.
    public var members: [NodeID] { Self.normalised(voters + outgoing + learners) }

    /// Returns the member's address, or nil if the log records none.
    public func address(of id: NodeID) -> String? { addresses.first { $0.id == id }?.text }

    private var isConsistent: Bool {
        learners.allSatisfy { !voters.contains($0) && !outgoing.contains($0) }
            && learnersNext.allSatisfy { outgoing.contains($0) && !voters.contains($0) }
            && (joining.map { learners.contains($0.node) } ?? true)
            && (joining?.replacing.map { voters.contains($0) } ?? true)
            && retired.allSatisfy { !isMember($0) }
            && addresses.allSatisfy { isMember($0.id) }
            && zip(addresses, addresses.dropFirst()).allSatisfy { $0.id < $1.id }
    }

    static func normalised(_ ids: [NodeID]) -> [NodeID] {
        var result: [NodeID] = []
        result.reserveCapacity(ids.count)
        for id in ids.sorted() where result.last != id {
            result.append(id)
        }
        return result
    }
}

/// A learner that will be promoted to voter once it has caught up.
public struct Joining: Hashable, Sendable {
    public var node: NodeID
    /// The voter that is removed in the same step as the promotion, if any.
    public var replacing: NodeID?

    public init(node: NodeID, replacing: NodeID? = nil) {
        self.node = node
        self.replacing = replacing
    }
}

/// A member's network address, which the Raft core stores but never interprets.
public struct MemberAddress: Hashable, Sendable {
    /// The maximum length of an address, in bytes.
    public static let byteCountMax = 255

    public var id: NodeID
    /// The address, as 1 to 255 printable ASCII characters without spaces.
    public let text: String

    /// Returns nil unless `text` is 1 to 255 printable ASCII characters without spaces.
    public init?(id: NodeID, text: String) {
        guard (1...Self.byteCountMax).contains(text.utf8.count),
            text.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else { return nil }
        self.id = id
        self.text = text
    }
}

/// A configuration with the index of the log entry that carries it.
public struct LoggedConfiguration: Hashable, Sendable {
    /// The index of the configuration's entry; 0 for the initial configuration, which is not in the log.
    public var index: LogIndex
    public var configuration: Configuration

    public init(index: LogIndex, configuration: Configuration) {
        self.index = index
        self.configuration = configuration
    }
}
