import Raft
import Testing

struct RuleClockTests {
    @Test func `rule 15: a linearizable read waits for its own round, even just after a heartbeat`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"], deadline: 10...19)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.tick(["n1"])
        #expect(cluster.stabilize())

        cluster.read("n1", 1)
        #expect(cluster["n1"].reads.isEmpty)
        #expect(cluster.stabilize())
        #expect(cluster["n1"].reads.map(\.result) == [.confirmed(cluster["n1"].status.commitIndex)])
    }
}
