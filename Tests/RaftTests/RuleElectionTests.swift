import Raft
import Testing

/// Rules 1 to 4: durability before replies, terms and votes.
struct RuleElectionTests {
    @Test func `three nodes elect a leader, which commits its no-op everywhere`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.timeout("n1")
        #expect(cluster["n1"].status.role == .preCandidate)
        #expect(cluster["n1"].status.term == 0)
        #expect(cluster.stabilize())
        #expect(cluster.leader == "n1")
        for id in cluster.ids {
            #expect(cluster[id].status.commitIndex == 1)
            #expect(cluster[id].status.leader == "n1")
            #expect(cluster[id].applied.map(\.kind) == [.noop])
        }
    }

    @Test func `rule 1: a new term and the entries that arrive with it are persisted in one write`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.change("n3") { $0.isPersistManual = true }
        let append = Append(previous: .zero, commit: 0, entries: testEntries([5]))
        cluster.inject(from: "n1", to: "n3", term: 5, .append(append))
        let batch = try #require(cluster["n3"].disk.waiting.first)
        #expect(cluster["n3"].disk.waiting.count == 1)
        #expect(batch.hardState == HardState(term: 5))
        #expect(batch.entries == testEntries([5]))
    }

    @Test
    func `rule 3: a node adopts the higher term of a vote request even when it refuses the vote`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"], logs: ["n1": [1, 1]])
        let request = VoteRequest(last: .zero, isForced: false)
        cluster.inject(from: "n2", to: "n1", term: 7, .voteRequest(request))
        #expect(cluster["n1"].status.term == 7)
        #expect(cluster["n1"].status.vote == nil)
        #expect(cluster.queue("n1", "n2").map(\.term) == [7])
    }

    @Test func `rule 3: a refused pre-vote carries the voter's term, which the requester adopts`()
        throws
    {
        let cluster = try Cluster(
            ["n1", "n2", "n3"],
            logs: ["n1": [1, 1, 1]],
            hardStates: ["n1": HardState(term: 1), "n2": HardState(term: 6)]
        )
        cluster.timeout("n1")
        cluster.deliver("n1", "n2")
        let reply = try #require(cluster.queue("n2", "n1").last)
        #expect(reply.term == 6)
        #expect(reply.message == .preVoteReply(PreVoteReply(isGranted: false)))
        cluster.deliver("n2", "n1")
        #expect(cluster["n1"].status.term == 6)
        #expect(cluster["n1"].status.role == .follower)
    }

    /// A node with the longer log must win, although the nodes with the shorter log are in a higher term.
    @Test(arguments: 1...20)
    func `rule 3: a leader is elected even if the longest logs are on nodes in a lower term`(
        seed: UInt64
    ) throws {
        let cluster = try Cluster(
            ["n1", "n2", "n3", "n4"],
            logs: ["n1": [1, 1, 1], "n2": [1, 1, 1], "n3": [1], "n4": [1]],
            hardStates: [
                "n3": HardState(term: 9, vote: "n3"), "n4": HardState(term: 9, vote: "n4"),
            ],
            deadline: 10...19,
            seed: seed
        )
        #expect(cluster.converge(100))
        #expect(cluster.leader == "n1" || cluster.leader == "n2")
    }

    @Test func `rule 4: a pre-candidate forgets its leader and grants the pre-votes of others`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.crash("n1")
        cluster.timeout("n2")
        cluster.timeout("n3")
        #expect(cluster["n3"].status.leader == nil)
        cluster.deliver("n2", "n3")
        #expect(
            cluster.queue("n3", "n2").last?.message
                == .preVoteReply(PreVoteReply(isGranted: true))
        )
    }

    @Test
    func `rule 4: a node that found the old leader late does not treat the next leader as late`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.input("n2", .leaderLate(true))
        cluster.campaign("n2")
        cluster.drop()
        cluster.inject(from: "n3", to: "n2", term: 2, .heartbeat(Heartbeat(commit: 0, sequence: 0)))
        let request = PreVoteRequest(last: cluster["n2"].status.last)
        cluster.inject(from: "n1", to: "n2", term: 3, .preVoteRequest(request))
        #expect(
            cluster.queue("n2", "n1").last?.message
                == .preVoteReply(PreVoteReply(isGranted: false))
        )
    }

    @Test func `rule 4: a learner forgets a silent leader although it cannot campaign`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"], learners: ["n4"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        #expect(cluster["n4"].status.leader == "n1")
        cluster.crash("n1")
        cluster.tick(["n4"], 20)
        #expect(cluster["n4"].status.leader == nil)
        #expect(cluster["n4"].status.role == .follower)
        #expect(cluster["n4"].status.term == 1)
        cluster.campaign("n2")
        #expect(cluster.stabilize())
        #expect(cluster["n4"].status.leader == "n2")
    }

    @Test func `a learner neither campaigns nor counts towards a quorum`() throws {
        let cluster = try Cluster(["n1", "n2"], learners: ["n3"])
        cluster.campaign("n3")
        cluster.timeout("n3")
        #expect(cluster["n3"].status.role == .follower)
        cluster.campaign("n1")
        cluster.deliver("n1", "n3")
        #expect(cluster["n1"].status.role == .candidate)
        #expect(cluster.stabilize())
        cluster.crash("n2")
        cluster.propose("n1", "x")
        #expect(cluster.stabilize())
        #expect(cluster["n3"].status.last.index == 2)
        #expect(cluster["n1"].status.commitIndex == 1)
    }
}
