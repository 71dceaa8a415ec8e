import Raft
import Testing

/// Rules 8 to 10: how members change.
struct RuleMembershipTests {
    private func lead(
        _ ids: [NodeID],
        learners: [NodeID] = [],
        spares: [NodeID] = []
    ) throws -> Cluster {
        let cluster = try Cluster(ids, learners: learners, spares: spares)
        cluster.campaign(ids[0])
        #expect(cluster.stabilize())
        return cluster
    }

    // MARK: - Rule 8

    @Test func `rule 8: concurrent membership changes and those with a stale view are refused`()
        throws
    {
        let cluster = try lead(["n1", "n2", "n3"], spares: ["n4"])
        cluster.change("n1", members: .add("n4", address: "", asLearner: true), expecting: 7)
        #expect(cluster.lastMembership("n1") == .refused(.configurationMoved(to: 0)))
        cluster.change("n1", members: .add("n4", address: "", asLearner: true), expecting: 0)
        #expect(cluster.lastMembership("n1") == .accepted(LogPosition(index: 2, term: 1)))
        cluster.change("n1", members: .remove("n3"))
        #expect(cluster.lastMembership("n1") == .refused(.changeInProgress(2)))
        #expect(cluster.stabilize())
        cluster.change("n1", members: .remove("n3"), expecting: 0)
        #expect(cluster.lastMembership("n1") == .refused(.configurationMoved(to: 2)))
        cluster.change("n1", members: .remove("n3"), expecting: 2)
        #expect(cluster.members("n1").isJoint)
        cluster.change("n1", members: .promote("n4"))
        #expect(cluster.lastMembership("n1") == .refused(.changeInProgress(3)))
        #expect(cluster.stabilize())
        #expect(!cluster.members("n1").isJoint)
        #expect(cluster.members("n1").voters == ["n1", "n2"])
    }

    // MARK: - Rule 9

    @Test
    func `rule 9: a learner grants a vote, because it may have been promoted without knowing it`()
        throws
    {
        let cluster = try lead(["n1", "n2"], learners: ["n3"])
        cluster.inject(
            from: "n2",
            to: "n3",
            term: 3,
            .voteRequest(VoteRequest(last: LogPosition(index: 4, term: 2), isForced: true))
        )
        #expect(
            cluster.queue("n3", "n2").map(\.message) == [.voteReply(VoteReply(isGranted: true))]
        )
    }

    // MARK: - Rule 10

    @Test(arguments: 0..<14)
    func `rule 10: two nodes recover when the leader crashes at any point of its own removal`(
        cutAfter: Int
    ) throws {
        let cluster = try lead(["n1", "n2"])
        cluster.change("n1", members: .remove("n1"))
        #expect(cluster.members("n1").voters == ["n2"])
        #expect(cluster.members("n1").outgoing == ["n1", "n2"])
        for step in 0..<cutAfter {
            let ways: [(NodeID, NodeID)] = [("n1", "n2"), ("n2", "n1")]
            let (from, to) = ways[step % 2]
            cluster.deliver(from, to, 1)
        }
        // The messages in flight are lost, and the leader is down for a while.
        cluster.drop()
        cluster.crash("n1")
        cluster.tick(["n2"], 60)
        #expect(cluster.stabilize())
        try cluster.restart("n1")
        #expect(cluster.converge(400))
        let leader = try #require(cluster.leader)
        if cluster.members(leader).voters == ["n2"] {
            #expect(leader == "n2")
        } else {
            // The change never reached n2, and was lost in n1's crash.
            #expect(cluster.members(leader).voters == ["n1", "n2"])
        }
    }
}
