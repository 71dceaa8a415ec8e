import Raft
import Testing

/// A node that can't apply entries leaves leadership to one that can, but leads if no node can.
struct FitnessTests {
    private func threeWithLeader() throws -> Cluster {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        // The heartbeat replies report the followers' applied indexes.
        beat(cluster, "n1")
        return cluster
    }

    private func beat(_ cluster: Cluster, _ id: NodeID, _ count: Int = 1) {
        for _ in 0..<count {
            cluster.tick([id])
            #expect(cluster.stabilize())
        }
    }

    @Test func `a leader that can't apply entries transfers leadership to a follower that can`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.input("n2", .applyBlocked(true))
        beat(cluster, "n1")
        cluster.input("n1", .applyBlocked(true))
        beat(cluster, "n1")
        #expect(cluster["n1"].events.contains(.handingOver(to: "n3")))
        #expect(cluster.leader == "n3")
        cluster.propose("n3", "x")
        #expect(cluster.stabilize())
        #expect(cluster["n3"].applied.last?.payload == Array("x".utf8))
    }

    @Test
    func `a leader that can't apply entries keeps leading until a follower is fit to take over`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.input("n2", .applyBlocked(true))
        cluster.crash("n3")
        beat(cluster, "n1", 10)
        cluster.input("n1", .applyBlocked(true))
        // The crashed n3 is no candidate either, whatever it last reported.
        beat(cluster, "n1", 100)
        #expect(cluster.leader == "n1")
        #expect(cluster["n1"].status.term == 1)
        cluster.input("n2", .applyBlocked(false))
        // n2 stays unfit for 100 ticks after it recovers, in case it gets blocked again.
        cluster.tick(["n2"], 99)
        beat(cluster, "n1")
        #expect(cluster.leader == "n1")
        cluster.tick(["n2"])
        beat(cluster, "n1", 2)
        #expect(cluster.leader == "n2")
    }

    @Test func `a node that can't apply entries skips two elections, and then campaigns itself`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.input("n2", .applyBlocked(true))
        cluster.crash("n1")
        cluster.timeout("n2")
        cluster.timeout("n2")
        #expect(cluster["n2"].status.role == .follower)
        #expect(cluster["n2"].status.leader == nil)
        cluster.input("n3", .manual(.leaderContactLapsed))
        cluster.timeout("n2")
        #expect(cluster.stabilize())
        #expect(cluster.leader == "n2")
    }

    @Test func `a single voter that can't apply entries still wins at its first timeout`() throws {
        let cluster = try Cluster(["n1"])
        cluster.input("n1", .applyBlocked(true))
        cluster.timeout("n1")
        #expect(cluster.leader == "n1")
    }
}
