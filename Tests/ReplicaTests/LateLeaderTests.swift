import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// A leader whose link has become slow is replaced, and a follower with a slow link doesn't disturb the others.
struct LateLeaderTests {
    private func threeWithLeader() throws -> (cluster: TestCluster, leader: NodeID) {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        cluster.run(ticks: 20)
        return (cluster, leader)
    }

    /// The link's queue keeps growing, so the leader's messages arrive later and later, but never stop arriving.
    @Test func `a leader whose messages are delayed more and more is replaced`() throws {
        var (cluster, leader) = try threeWithLeader()
        var ticks = 0
        while cluster.leader == leader, ticks < 300 {
            cluster.delays[leader] = UInt64(ticks) * 8_000_000
            cluster.run(ticks: 1)
            ticks += 1
        }
        #expect(cluster.leader != leader)
        #expect(ticks < 210, "\(ticks)")
        cluster.delays = [:]
        cluster.run(ticks: 300)
        #expect(cluster.ids.allSatisfy { cluster.nodes[$0]?.raftStatus.leader == cluster.leader })
    }

    /// This happens when all nodes apply one long entry, and the leader is the last to finish.
    @Test
    func `time during which the followers were paused does not make their leader count as late`()
        throws
    {
        var (cluster, leader) = try threeWithLeader()
        let term = cluster.nodes[leader]?.raftStatus.term
        cluster.pass(seconds: 2)
        cluster.cut = [leader]
        cluster.run(ticks: 20)
        cluster.cut = []
        cluster.run(ticks: 100)
        #expect(cluster.leader == leader)
        #expect(cluster.nodes[leader]?.raftStatus.term == term)
    }

    /// All nodes pause for `seconds`; then either the leader or both followers stay silent for `silentTicks`.
    @Test(
        arguments: [
            (isApplying: true, seconds: 1, silentTicks: 95, staysLeader: true),
            (isApplying: true, seconds: 1, silentTicks: 170, staysLeader: false),
            (isApplying: false, seconds: 1, silentTicks: 95, staysLeader: false),
            (isApplying: true, seconds: 3_600, silentTicks: 370, staysLeader: false),
        ],
        [true, false]
    )
    func `after a slow apply a node tolerates its peers' silence for equally long`(
        _ trial: (isApplying: Bool, seconds: Int, silentTicks: Int, staysLeader: Bool),
        isLeaderSlower: Bool
    ) throws {
        var (cluster, leader) = try threeWithLeader()
        let term = cluster.nodes[leader]?.raftStatus.term
        if trial.isApplying { _ = cluster.submit(.item("tea"), id: "long", at: leader) }
        cluster.settle()
        cluster.pass(seconds: UInt64(trial.seconds))
        cluster.busy = Set(isLeaderSlower ? [leader] : cluster.followers)
        cluster.run(ticks: trial.silentTicks)
        let statuses = cluster.ids.compactMap { cluster.nodes[$0]?.raftStatus }
        #expect(statuses.allSatisfy { $0.leader == leader && $0.term == term } == trial.staysLeader)
    }

    @Test(arguments: [(10, false), (1_000, true)])
    func `the leader announces a large entry's commit at once, despite appends in flight`(
        lines: Int,
        isTold: Bool
    ) throws {
        var (cluster, leader) = try threeWithLeader()
        let line = StockLine(String(repeating: "x", count: 64), "shop", 1)
        let receipt = Command.receive(Receive(lines: Array(repeating: line, count: lines)))
        let token = cluster.submit(receipt, id: "first", at: leader)
        cluster.flush(leader)
        let ofTheFirst = cluster.inbox
        _ = cluster.submit(.item("tea"), id: "second", at: leader)
        cluster.flush(leader)
        cluster.inbox = ofTheFirst
        cluster.settle()
        #expect(cluster.verdicts[token] != nil)
        let applied = cluster.nodes[leader]?.appliedIndex
        for follower in cluster.followers {
            #expect((cluster.nodes[follower]?.appliedIndex == applied) == isTold)
        }
    }

    @Test func `a follower on a slow link doesn't depose a leader that the other nodes can reach`()
        throws
    {
        var (cluster, leader) = try threeWithLeader()
        let term = cluster.nodes[leader]?.raftStatus.term
        let far = try #require(cluster.followers.first)
        cluster.delays[far] = 1_300_000_000
        var without = 0
        for _ in 0..<1_500 {
            cluster.run(ticks: 1)
            if cluster.nodes[far]?.raftStatus.leader == nil { without += 1 }
        }
        #expect(cluster.leader == leader)
        #expect(cluster.nodes[leader]?.raftStatus.term == term)
        // The follower requests pre-votes now and then, and follows the leader again when they are refused.
        #expect(without < 100, "\(without)")
    }
}
