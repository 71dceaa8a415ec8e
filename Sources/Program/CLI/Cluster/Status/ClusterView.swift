import CLIOutput
import Foundation

/// The combined view of a cluster that `estoque cluster status` builds from several nodes' reports.
struct ClusterView {
    /// One member of the cluster, combining its own report with the leader's view of it.
    struct Member: Equatable {
        var node: String
        var address: String
        var role: String
        var part: NodeReport.Part
        var isVoter: Bool
        /// Whether the member is a learner that is catching up to become a voter.
        var isJoining: Bool
        /// The member's Raft term, or nil if the member itself was not queried.
        var term: UInt64?
        var position: UInt64?
        /// The number of entries by which the member is behind the commit position.
        var lag: UInt64?
        /// The last log position that the leader knows this member to have (Raft's match index).
        var match: UInt64?
        var mode: String?
        /// The progress of the snapshot that the leader is sending to this member, if any.
        var state: NodeReport.SnapshotProgress?
        /// The time since the leader last received a message from this member.
        var silentMilliseconds: UInt64?
        /// The state of the connection to this member, as seen by the leader or, without one, by another node.
        var connection: String
        var stalenessMilliseconds: UInt64?
        /// The reason that the member itself gives for refusing writes or reads, if any.
        var problem: String?
    }

    let queried: [QueriedNode]
    let reports: [NodeReport]
    /// The most authoritative report: the leader's, or else the one with the newest configuration.
    let best: NodeReport?
    let leader: String?
    let term: UInt64
    let commit: UInt64
    let members: [Member]
    let now: Date

    init(_ clusterReports: ClusterReports, now: Date = Date()) {
        self.now = now
        queried = clusterReports.queried
        let allReports = clusterReports.reports
        // A removed node's view of the cluster is out of date, so use it only if there is no other.
        let current = allReports.filter { !$0.isRemoved }
        let reports = current.isEmpty ? allReports : current
        self.reports = reports
        term = reports.map(\.term).max() ?? 0
        let commit = reports.map(\.commit).max() ?? 0
        self.commit = commit
        // If several nodes claim to be the leader, the one with the highest term is right.
        let leading = reports.filter { $0.role == "leader" }.max { $0.term < $1.term }
        let latest = reports.filter { $0.leader != nil }.max { $0.term < $1.term }
        leader = latest?.leader
        let best = leading ?? reports.max { $0.configuration < $1.configuration }
        self.best = best
        members = (best?.members ?? []).sorted { $0.node < $1.node }.map { peer in
            Self.member(peer, seen: reports, by: best, leader: latest?.leader, commit: commit)
        }
    }

    private static func member(
        _ peer: NodeReport.Peer,
        seen reports: [NodeReport],
        by best: NodeReport?,
        leader: String?,
        commit: UInt64
    ) -> Member {
        // The leader may have two reports. The later one came from the leader directly, and is newer.
        let own = reports.last { $0.node == peer.node }
        let position = own?.applied ?? peer.match
        // Prefer another node's view of the connection to this member over "self".
        let connection =
            peer.connection == "self"
            ? reports.lazy.flatMap(\.members)
                .first { $0.node == peer.node && $0.connection != "self" }?.connection ?? "self"
            : peer.connection
        var problem: String?
        if let own, !own.isReady { problem = "not ready" }
        if let own, !own.writeRefusal.isEmpty { problem = own.writeRefusal }
        let otherwise = peer.part == .learner ? "learner" : "follower"
        return Member(
            node: peer.node,
            address: peer.address,
            role: own?.role ?? (peer.node == leader ? "leader" : otherwise),
            part: peer.part,
            isVoter: peer.isVoter,
            isJoining: best?.joining?.node == peer.node,
            term: own?.term,
            position: position,
            lag: position.map { commit > $0 ? commit - $0 : 0 },
            match: peer.match,
            mode: peer.mode,
            state: peer.state,
            silentMilliseconds: peer.silentMilliseconds,
            connection: connection,
            stalenessMilliseconds: own?.stalenessMilliseconds,
            problem: problem
        )
    }
}

extension ClusterView {
    var table: Table {
        Table(
            of: members,
            .left("NODE") { Table.Cell($0.node) },
            .left("ROLE") { Table.Cell($0.shownRole, $0.role == "leader" ? .good : .plain) },
            .right("TERM") { Table.Cell(count: $0.term) },
            .right("POSITION") { Table.Cell(count: $0.position) },
            .right("LAG") { Table.Cell(count: $0.lag) },
            .right("STALENESS") { Table.Cell($0.stalenessMilliseconds.map { "\($0) ms" } ?? "-") },
            .left("CONNECTION") { Table.Cell($0.shownConnection, $0.isReachable ? .plain : .bad) },
            .left("PEER ADDRESS") { Table.Cell($0.address) }
        )
    }
}

extension ClusterView.Member {
    /// The role for the table, with any pending change appended, such as `learner, joining`.
    fileprivate var shownRole: String {
        if isJoining { return role + ", joining" }
        return switch part {
        case .incoming, .outgoing: "\(role), \(part)"
        case .voter, .learner, .unknown: role
        }
    }

    fileprivate var isReachable: Bool { ["self", "connected"].contains(connection) }

    /// The connection state, cut to 24 characters for the table.
    ///
    /// The JSON output has the full error.
    fileprivate var shownConnection: String {
        connection.count <= 24 ? connection : connection.prefix(23) + "…"
    }
}
