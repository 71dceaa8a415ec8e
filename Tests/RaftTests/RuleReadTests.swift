import Raft
import Testing

/// Rule 14: linearizable reads.
struct RuleReadTests {
    private func results(_ cluster: Cluster, _ id: NodeID) -> [UInt64: ReadResult] {
        Dictionary(
            cluster[id].reads.map { ($0.token.rawValue, $0.result) },
            uniquingKeysWith: { $1 }
        )
    }

    private func threeWithLeader() throws -> Cluster {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        return cluster
    }

    @Test func `rule 14: a lost heartbeat round does not block later reads`() throws {
        let cluster = try threeWithLeader()
        cluster.read("n1", 1)
        cluster.drop()
        cluster.read("n1", 2)
        #expect(cluster.queue("n1", "n2").isEmpty)
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        #expect(results(cluster, "n1") == [1: .confirmed(1), 2: .confirmed(1)])
    }

    @Test func `a read waits at most one tick for the previous heartbeat round`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"], heartbeatTicks: 5)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.read("n1", 1)
        cluster.read("n1", 2)
        cluster.tick(["n1"], 2)
        #expect(cluster.queue("n1", "n2").count == 2)
        cluster.deliver("n1", "n2")
        cluster.deliver("n2", "n1", 1)
        #expect(results(cluster, "n1") == [1: .confirmed(1)])
        cluster.deliver("n2", "n1", 1)
        #expect(results(cluster, "n1") == [1: .confirmed(1), 2: .confirmed(1)])
    }

    @Test func `a linearizable read on a follower fails and names the leader`() throws {
        let cluster = try threeWithLeader()
        cluster.read("n2", 1)
        #expect(results(cluster, "n2") == [1: .failed(.notLeader(hint: "n1"))])
    }

    @Test func `a single voter confirms reads at once after its first entry has committed`() throws
    {
        let cluster = try Cluster(["n1"])
        cluster.change("n1") { $0.isPersistManual = true }
        cluster.campaign("n1")
        cluster.change("n1") { $0.persist(1) }
        #expect(cluster["n1"].status.role == .leader)
        cluster.read("n1", 1)
        #expect(results(cluster, "n1").isEmpty)
        cluster.change("n1") { $0.persist(1) }
        #expect(results(cluster, "n1") == [1: .confirmed(1)])
        cluster.read("n1", 2)
        #expect(results(cluster, "n1")[2] == .confirmed(1))
    }

    @Test func `a learner's heartbeat replies do not confirm a read`() throws {
        let cluster = try Cluster(["n1", "n2"], learners: ["n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.crash("n2")
        cluster.read("n1", 1)
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        #expect(results(cluster, "n1").isEmpty)
    }
}
