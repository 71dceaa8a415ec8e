import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// A node whose ledger can't be written leaves the lead to others, and says so where there are none.
struct BlockedDiskTests {
    private func stocked(_ count: Int = 3) throws -> TestCluster {
        var cluster = try TestCluster(count)
        let leader = try cluster.electLeader()
        _ = try unwrap(cluster.execute(.item("tea"), id: "a", at: leader)?.answer)
        _ = try unwrap(cluster.execute(.place("s1"), id: "b", at: leader)?.answer)
        cluster.run(ticks: 10)
        return cluster
    }

    /// Ticks until a command sent to `node` again and again is answered.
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

    @Test func `a full disk moves the lead before apply has to wait`() throws {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        cluster.step(leader, .diskBlocked(true))
        let ticks = try unwrap(outage(&cluster, at: leader))
        #expect(ticks <= 5)
        #expect(cluster.leader != leader)
    }

    @Test func `apply that waits moves the lead, whatever the reason`() throws {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        cluster.step(leader, .backlog(.pausing))
        let ticks = try unwrap(outage(&cluster, at: leader))
        // Two election timeouts of 30 ticks, and a moment.
        #expect(ticks <= 70)
        #expect(cluster.leader != leader)
    }

    @Test func `where no disk takes anything, writes are refused at once`() throws {
        var cluster = try stocked()
        let leader = try unwrap(cluster.leader)
        for id in cluster.followers + [leader] {
            cluster.step(id, .diskBlocked(true))
            cluster.step(id, .backlog(.pausing))
            // The leader hears of it with the answer to a heartbeat.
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
