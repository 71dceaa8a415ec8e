import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// What earlier programs can't read is written once no member runs one.
@Suite struct `Levels of entries` {
    private let raise = AdminRequest.change(.raise(level: 1), expecting: nil)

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

    @Test func `a member that wasn't met holds it up, and so does an earlier program`() throws {
        var (cluster, leader) = try cluster()
        let others = cluster.ids.filter { $0 != leader }
        connect(4, [others[0]], to: leader, &cluster)
        for version: UInt16? in [nil, 1, 3] {
            if let version { connect(version, [others[1]], to: leader, &cluster) }
            guard case .refused(let refusal)? = cluster.administer(raise, at: leader) else {
                Issue.record("not refused with version \(version ?? 0)")
                return
            }
            #expect(refusal.reason == .memberBehind)
            #expect(refusal.detail.contains(others[1].name))
        }
        connect(4, [others[1]], to: leader, &cluster)
        guard case .accepted(let position)? = cluster.administer(raise, at: leader) else {
            Issue.record("not accepted")
            return
        }
        cluster.run(ticks: 20)
        for id in cluster.ids {
            #expect(cluster.nodes[id]?.appliedConfiguration.configuration.level == 1)
        }
        // Once more, with a member away: there is nothing left to do.
        cluster.step(leader, .peerUnreachable(others[0]))
        #expect(cluster.administer(raise, at: leader) == .accepted(position))
    }

    @Test func `a member that is down counts with the program that it ran last`() throws {
        var (cluster, leader) = try cluster()
        let away = try #require(cluster.followers.first)
        connect(4, cluster.ids, to: leader, &cluster)
        for version: UInt16 in [3, 4] {
            connect(version, [away], to: leader, &cluster)
            cluster.step(leader, .peerUnreachable(away))
            _ = cluster.administer(raise, at: leader)
            cluster.run(ticks: 20)
            #expect(
                cluster.nodes[leader]?.appliedConfiguration.configuration.level
                    == (version == 4 ? 1 : 0)
            )
        }
    }

    @Test func `a leader of an earlier program isn't asked`() throws {
        var (cluster, leader) = try cluster()
        let follower = try #require(cluster.followers.first)
        connect(3, [leader], to: follower, &cluster)
        guard case .refused(let refusal)? = cluster.administer(raise, at: follower) else {
            Issue.record("not refused")
            return
        }
        #expect(refusal.detail == "\(leader) runs an earlier program")
        connect(4, cluster.ids, to: leader, &cluster)
        connect(4, [leader], to: follower, &cluster)
        guard case .accepted? = cluster.administer(raise, at: follower) else {
            Issue.record("not accepted")
            return
        }
    }

    @Test func `a node halts at a level that it doesn't know`() throws {
        var (cluster, leader) = try cluster()
        connect(4, cluster.ids, to: leader, &cluster)
        let unknown = MembershipChange.raise(level: 200)
        guard case .refused? = cluster.administer(.change(unknown, expecting: nil), at: leader)
        else {
            Issue.record("a level was accepted that nobody here knows")
            return
        }
        // As if a later program had led.
        cluster.nodes[leader]?.stepRaft(
            .changeMembership(
                MembershipRequest(token: MembershipToken(rawValue: 1), change: unknown)
            )
        )
        cluster.run(ticks: 20)
        #expect(cluster.nodes[leader]?.halted != nil)
    }
}
