import Raft
import Testing

/// A new node that was added with a mistyped address can be corrected without retiring its name (rules 8 and 19).
struct AddressTests {
    private static let voters: [NodeID] = ["n1", "n2", "n3"]

    /// Returns a cluster led by n1, in which nothing reaches the spare node n4.
    private func clusterWithUnreachableSpare() throws -> Cluster {
        let cluster = try Cluster(Self.voters, spares: ["n4"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.isolate("n4")
        return cluster
    }

    private func request(_ change: MembershipChange, in cluster: Cluster, at leader: NodeID = "n1")
    {
        cluster.change(leader, members: change)
        #expect(cluster.stabilize())
    }

    private func run(_ cluster: Cluster, ticks: Int) {
        for _ in 0..<ticks {
            cluster.tick(Self.voters)
            #expect(cluster.stabilize())
        }
    }

    private func join(at address: String, replacing old: NodeID?) -> MembershipChange {
        old.map { .replace($0, with: "n4", address: address) }
            ?? .add("n4", address: address, asLearner: false)
    }

    /// The leader gives up on a silent learner after 100 ticks.
    @Test(arguments: [0, 95, 110], [nil, "n3"] as [NodeID?])
    func `adding a silent joining node again with another address corrects its address`(
        ticks: Int,
        old: NodeID?
    ) throws {
        let cluster = try clusterWithUnreachableSpare()
        request(join(at: "typo:1", replacing: old), in: cluster)
        run(cluster, ticks: ticks)
        request(join(at: "right:1", replacing: old), in: cluster)
        run(cluster, ticks: 20)
        #expect(cluster.members("n2").address(of: "n4") == "right:1")
        #expect(cluster.members("n2").joining == Joining(node: "n4", replacing: old))
        #expect(cluster.members("n2").voters == Self.voters)
        cluster.heal()
        run(cluster, ticks: 5)
        #expect(cluster.members("n2").voters == Self.voters.filter { $0 != old } + ["n4"])
    }

    @Test func `adding a joining node again with the same address is refused`() throws {
        let cluster = try clusterWithUnreachableSpare()
        request(join(at: "h:1", replacing: nil), in: cluster)
        request(join(at: "h:1", replacing: nil), in: cluster)
        #expect(cluster.lastMembership("n1") == .refused(.changeInProgress(2)))
        run(cluster, ticks: 110)
        request(join(at: "h:1", replacing: nil), in: cluster)
        #expect(cluster.lastMembership("n1") == .refused(.alreadySo("n4")))
    }

    @Test func `a learner's address can be changed only after the learner has stopped answering`()
        throws
    {
        let cluster = try clusterWithUnreachableSpare()
        cluster.heal()
        request(.add("n4", address: "old:1", asLearner: true), in: cluster)
        request(.add("n4", address: "new:1", asLearner: true), in: cluster)
        #expect(cluster.lastMembership("n1") == .refused(.alreadySo("n4")))
        cluster.isolate("n4")
        run(cluster, ticks: 11)
        request(.add("n4", address: "new:1", asLearner: true), in: cluster)
        #expect(cluster.members("n2").address(of: "n4") == "new:1")
        #expect(cluster.members("n2").joining == nil)
    }

    @Test
    func `a caught-up learner is not promoted until it answers at its new address`()
        throws
    {
        let cluster = try clusterWithUnreachableSpare()
        cluster.heal()
        request(.add("n4", address: "old:1", asLearner: true), in: cluster)
        cluster.isolate("n4")
        run(cluster, ticks: 11)
        request(join(at: "typo:1", replacing: "n3"), in: cluster)
        run(cluster, ticks: 110)
        #expect(cluster.members("n1").voters == Self.voters)
    }

    @Test func `a voter's address cannot be changed, even while the voter is silent`() throws {
        let cluster = try clusterWithUnreachableSpare()
        cluster.isolate("n3")
        run(cluster, ticks: 11)
        request(.add("n3", address: "new:1", asLearner: false), in: cluster)
        #expect(cluster.lastMembership("n1") == .refused(.alreadySo("n3")))
    }

    @Test func `the name of a removed learner that never answered can be used again`() throws {
        let cluster = try clusterWithUnreachableSpare()
        request(join(at: "typo:1", replacing: nil), in: cluster)
        run(cluster, ticks: 110)
        request(.remove("n4"), in: cluster)
        #expect(cluster.members("n2").members == Self.voters)
        cluster.heal()
        request(join(at: "right:1", replacing: nil), in: cluster)
        run(cluster, ticks: 5)
        #expect(cluster.members("n2").voters == Self.voters + ["n4"])
    }

    @Test func `the name of a removed learner that has answered is retired`() throws {
        let cluster = try clusterWithUnreachableSpare()
        cluster.heal()
        request(.add("n4", address: "h:1", asLearner: true), in: cluster)
        request(.remove("n4"), in: cluster)
        #expect(cluster.members("n2").retired == ["n4"])
    }

    @Test func `removing a demoted voter retires its name, even if the leader never saw it`() throws
    {
        let cluster = try clusterWithUnreachableSpare()
        request(.demote("n3"), in: cluster)
        cluster.isolate("n3")
        for id: NodeID in ["n1", "n2"] { try cluster.restart(id) }
        cluster.campaign("n2")
        #expect(cluster.stabilize())
        request(.remove("n3"), in: cluster, at: "n2")
        #expect(cluster.members("n1").retired == ["n3"])
    }

    @Test func `removing a former voter retires its name, even if that node never answered`() throws
    {
        let cluster = try clusterWithUnreachableSpare()
        request(.add("n4", address: "h:1", asLearner: true), in: cluster)
        request(.exactly(voters: Self.voters + ["n4"], learners: []), in: cluster)
        request(.demote("n4"), in: cluster)
        request(.remove("n4"), in: cluster)
        #expect(cluster.members("n2").retired == ["n4"])
    }
}
