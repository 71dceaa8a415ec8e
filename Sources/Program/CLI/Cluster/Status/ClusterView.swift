import CLIOutput
import Foundation
import LedgerAPI

/// The combined view of a cluster that `estoque cluster status` builds from several nodes' reports.
struct ClusterView {
    /// One member of the cluster, combining its own report with the leader's view of it.
    struct Member {
        /// The member as the leader or, without one, another node sees it.
        let peer: ProtoMember
        /// The member's own report, or nil if it was not queried.
        let own: NodeReport?
        let role: String
        /// Whether the member is a learner that is catching up to become a voter.
        let isJoining: Bool
        let position: UInt64?
        /// The number of entries by which the member is behind the commit position.
        let lag: UInt64?
        /// The state of the connection to this member, as seen by the leader or, without one, by another node.
        let connection: String

        var node: String { peer.nodeID }

        /// The reason that the member itself gives for refusing writes or reads, if any.
        var problem: String? {
            guard let own else { return nil }
            if !own.writeRefusal.isEmpty { return own.writeRefusal }
            return own.ready ? nil : "not ready"
        }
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
        let current = allReports.filter { !$0.removed }
        let reports = current.isEmpty ? allReports : current
        self.reports = reports
        term = reports.map(\.term).max() ?? 0
        let commit = reports.map(\.commitPosition).max() ?? 0
        self.commit = commit
        // If several nodes claim to be the leader, the one with the highest term is right.
        let leading = reports.filter { $0.role == .leader }.max { $0.term < $1.term }
        let latest = reports.filter { $0.leader != nil }.max { $0.term < $1.term }
        leader = latest?.leader
        let best = leading ?? reports.max { $0.configurationPosition < $1.configurationPosition }
        self.best = best
        members = (best?.members ?? []).sorted { $0.nodeID < $1.nodeID }.map { peer in
            Self.member(peer, seen: reports, by: best, leader: latest?.leader, commit: commit)
        }
    }

    private static func member(
        _ peer: ProtoMember,
        seen reports: [NodeReport],
        by best: NodeReport?,
        leader: String?,
        commit: UInt64
    ) -> Member {
        // The leader may have two reports. The later one came from the leader directly, and is newer.
        let own = reports.last { $0.nodeID == peer.nodeID }
        let position = own?.appliedPosition ?? peer.match
        // Prefer another node's view of the connection to this member over "self".
        let connection =
            peer.connection == "self"
            ? reports.lazy.flatMap(\.members)
                .first { $0.nodeID == peer.nodeID && $0.connection != "self" }?.connection ?? "self"
            : peer.connection
        let otherwise = peer.part == .learner ? "learner" : "follower"
        return Member(
            peer: peer,
            own: own,
            role: own?.role.word ?? (peer.nodeID == leader ? "leader" : otherwise),
            isJoining: best?.joining.nodeID == peer.nodeID,
            position: position,
            lag: position.map { commit > $0 ? commit - $0 : 0 },
            connection: connection
        )
    }
}

extension ClusterView {
    var table: Table {
        Table(
            of: members,
            .left("NODE") { Table.Cell($0.node) },
            .left("ROLE") { Table.Cell($0.shownRole, $0.role == "leader" ? .good : .plain) },
            .right("TERM") { Table.Cell(count: $0.own?.term) },
            .right("POSITION") { Table.Cell(count: $0.position) },
            .right("LAG") { Table.Cell(count: $0.lag) },
            .right("STALENESS") {
                Table.Cell($0.own?.stalenessMilliseconds.map { "\($0) ms" } ?? "-")
            },
            .left("CONNECTION") { Table.Cell($0.shownConnection, $0.isReachable ? .plain : .bad) },
            .left("PEER ADDRESS") { Table.Cell($0.peer.peerAddress) }
        )
    }
}

extension ClusterView.Member {
    /// The role for the table, with any pending change appended, such as `learner, joining`.
    fileprivate var shownRole: String {
        if isJoining { return role + ", joining" }
        return [.incoming, .outgoing].contains(peer.part) ? "\(role), \(peer.part.word)" : role
    }

    fileprivate var isReachable: Bool { ["self", "connected"].contains(connection) }

    /// The connection state, cut to 24 characters for the table.
    ///
    /// The JSON output has the full error.
    fileprivate var shownConnection: String {
        connection.count <= 24 ? connection : connection.prefix(23) + "…"
    }
}
