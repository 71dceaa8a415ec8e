import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// The feature version is raised only once every member runs a release that supports it.
@Suite struct `Feature versions of entries` {
    private let raise = AdminRequest.raise(to: .newest)

    private func cluster() throws -> (TestCluster, leader: NodeID) {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        return (cluster, leader)
    }

    private func connect(
        _ version: UInt16,
        _ peers: [NodeID],
        to id: NodeID,
        _ cluster: inout TestCluster
    ) {
        for peer in peers where peer != id {
            cluster.step(id, .peerConnected(peer, version: version))
        }
    }

    @Test func `the feature version is not raised while a member's release is unknown or too old`()
        throws
    {
        var (cluster, leader) = try cluster()
        let others = cluster.ids.filter { $0 != leader }
        connect(16, [others[0]], to: leader, &cluster)
        for version: UInt16? in [nil, 15] {
            if let version { connect(version, [others[1]], to: leader, &cluster) }
            guard case .refused(let refusal)? = cluster.administer(raise, at: leader) else {
                Issue.record("not refused with version \(version ?? 0)")
                return
            }
            #expect(refusal.reason == .memberBehind)
            #expect(refusal.detail.contains(others[1].name))
        }
        connect(16, [others[1]], to: leader, &cluster)
        guard case .accepted(let position)? = cluster.administer(raise, at: leader) else {
            Issue.record("not accepted")
            return
        }
        cluster.run(ticks: 20)
        for id in cluster.ids {
            #expect(cluster.nodes[id]?.appliedConfiguration.configuration.level == 10)
        }
        // Repeating the request succeeds even with a member down, because the version is already raised.
        cluster.step(leader, .peerUnreachable(others[0]))
        #expect(cluster.administer(raise, at: leader) == .accepted(position))
    }

    @Test func `raising the feature version uses the last known release of a member that is down`()
        throws
    {
        var (cluster, leader) = try cluster()
        let away = try #require(cluster.followers.first)
        connect(16, cluster.ids, to: leader, &cluster)
        for version: UInt16 in [15, 16] {
            connect(version, [away], to: leader, &cluster)
            cluster.step(leader, .peerUnreachable(away))
            _ = cluster.administer(raise, at: leader)
            cluster.run(ticks: 20)
            #expect(
                cluster.nodes[leader]?.appliedConfiguration.configuration.level
                    == (version == 16 ? 10 : 0)
            )
        }
    }

    @Test func `a version that every supported release reads waits for no member`() throws {
        var (cluster, leader) = try cluster()
        _ = cluster.administer(.raise(to: .oldestWritten), at: leader)
        cluster.run(ticks: 20)
        #expect(cluster.nodes[leader]?.featureVersion == FeatureVersion.oldestWritten.rawValue)
    }

    @Test func `a node halts when it applies a feature version that it doesn't support`() throws {
        var (cluster, leader) = try cluster()
        connect(16, cluster.ids, to: leader, &cluster)
        let unknown = MembershipChange.raise(level: 200)
        guard case .refused? = cluster.administer(.change(unknown, expecting: nil), at: leader)
        else {
            Issue.record("an unsupported feature version was accepted")
            return
        }
        // Bypass the check, as if a leader of a later release had raised the version.
        cluster.nodes[leader]?.stepRaft(
            .changeMembership(
                MembershipRequest(token: MembershipToken(rawValue: 1), change: unknown)
            )
        )
        cluster.run(ticks: 20)
        #expect(cluster.nodes[leader]?.halted != nil)
    }
}
