import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// A node that can't write its database gives up leadership, or refuses writes if no other node can lead.
struct BlockedDiskTests {
    private func stocked(_ count: Int = 3) throws -> TestCluster {
        var cluster = try TestCluster(count)
        let leader = try cluster.electLeader()
        _ = try unwrap(cluster.execute(.item("tea"), id: "a", at: leader)?.answer)
        _ = try unwrap(cluster.execute(.place("s1"), id: "b", at: leader)?.answer)
        cluster.run(ticks: 10)
        return cluster
    }

    /// Resubmits a command to `node` on every tick, and returns the number of ticks until it is answered.
    private func outage(
        _ cluster: inout TestCluster,
        at node: NodeID
    ) -> Int? {
        for tick in 0..<500 {
            let token = cluster.submit(.receive(1, "tea", at: "s1"), id: "retried", at: node)
            cluster.run(ticks: 1)
            if case .answered = cluster.verdicts[token] { return tick }
        }
        return nil
    }

    @Test
    func `a leader whose disk is full transfers leadership at once, before applying is paused`()
        throws
    {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        cluster.step(leader, .diskBlocked(true))
        let ticks = try unwrap(outage(&cluster, at: leader))
        #expect(ticks <= 5)
        #expect(cluster.leader != leader)
    }

    @Test func `a leader whose applying stays paused for any reason transfers leadership`() throws {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        cluster.step(leader, .backlog(.pausing))
        let ticks = try unwrap(outage(&cluster, at: leader))
        // Two election timeouts of 30 ticks, plus a small margin.
        #expect(ticks <= 70)
        #expect(cluster.leader != leader)
    }

    @Test func `when every node's disk is blocked, writes are refused at once`() throws {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        for id in cluster.followers + [leader] {
            cluster.step(id, .diskBlocked(true))
            cluster.step(id, .backlog(.pausing))
            // The leader learns of the blocked disk from a heartbeat reply.
            cluster.run(ticks: 10)
        }
        cluster.run(ticks: 200)
        #expect(cluster.leader == leader)
        for id in cluster.ids {
            let token = cluster.submit(.receive(1, "tea", at: "s1"), id: "w-\(id)", at: id)
            cluster.run(ticks: 1)
            #expect(cluster.verdicts[token] == .overloaded)
        }
        for id in cluster.ids {
            cluster.step(id, .backlog(0))
            cluster.step(id, .diskBlocked(false))
        }
        let after = outage(&cluster, at: leader)
        #expect(after == 0)
    }
}
