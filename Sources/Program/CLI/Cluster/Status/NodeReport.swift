import LedgerAPI

/// One node's status report, covering the node itself and its view of the cluster.
///
/// `cluster.proto` describes the fields. The extensions here turn absent ones into nil, and enums into words.
typealias NodeReport = ProtoGetStatusResponse

extension NodeReport {
    var leader: String? { hasLeaderID ? leaderID : nil }
    /// The ledger's id, or nil if the node has no state yet.
    var ledger: String? { ledgerID.isEmpty ? nil : ledgerID }
    var transferTarget: String? { hasTransferTargetID ? transferTargetID : nil }
    var stalenessMilliseconds: UInt64? { hasStalenessMs ? stalenessMs : nil }

    /// Whether the active configuration is committed, and so can't be rolled back.
    var isConfigurationCommitted: Bool { commitPosition >= configurationPosition }

    func member(_ node: String?) -> ProtoMember? { members.first { $0.nodeID == node } }

    func part(of node: String) -> ProtoMember.Part? { member(node)?.part }

    /// The voters or, during joint consensus, the voters of the new set.
    var voters: [String] { nodes(in: .voter, .incoming) }

    /// The voters of the old set during joint consensus.
    var outgoingVoters: [String] { nodes(in: .voter, .outgoing) }

    var learners: [String] { nodes(in: .learner) }

    private func nodes(in parts: ProtoMember.Part...) -> [String] {
        members.filter { parts.contains($0.part) }.map(\.nodeID)
    }
}

extension ProtoMember {
    var match: UInt64? { hasMatchPosition ? matchPosition : nil }

    /// The bytes sent so far of the snapshot that the leader is sending to this member, if there is one.
    var snapshotBytesSent: UInt64? { hasStateSentBytes && hasStateBytes ? stateSentBytes : nil }

    /// Progress text such as `n4 is receiving a snapshot, 120 of 280 MB`.
    var snapshotText: String {
        let text = "\(nodeID) is receiving a snapshot"
        guard let snapshotBytesSent else { return text }
        return text + ", \(snapshotBytesSent / 1_000_000) of \(stateBytes / 1_000_000) MB"
    }
}

extension ProtoPorts {
    /// The time at which the node's certificates expire, in seconds since 1970.
    var certificatesEnd: Int64? { hasCertificatesEndSeconds ? certificatesEndSeconds : nil }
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

extension ProtoMember.Part {
    var word: String {
        switch self {
        case .voter: "voter"
        case .learner: "learner"
        case .incoming: "incoming"
        case .outgoing: "outgoing"
        case .unspecified, .UNRECOGNIZED: "unknown"
        }
    }
}

extension ProtoMember.Mode {
    var word: String? {
        switch self {
        case .probe: "probe"
        case .replicate: "replicate"
        case .snapshot: "snapshot"
        case .unspecified, .UNRECOGNIZED: nil
        }
    }
}

extension ProtoGivenUp.Reason {
    var word: String {
        switch self {
        case .tooSlow: "too_slow"
        case .noProgress: "no_progress"
        case .unspecified, .UNRECOGNIZED: "unknown"
        }
    }
}
