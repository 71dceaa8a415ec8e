import Raft
import Testing

/// Rules 13, 17 and 18: the disk is slow, late, or broken.
struct RuleStorageTests {
    @Test
    func `rule 13: an entry that is overwritten before the next flush is never written to disk`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.change("n2") { $0.isPersistManual = true }
        let senders: [NodeID] = ["n1", "n3"]
        let messages = zip(senders, [UInt64(1), 2]).map { sender, term in
            let append = Append(previous: .zero, commit: 0, entries: testEntries([term]))
            return Input.received(
                Envelope(from: sender, to: "n2", term: Term(term), message: .append(append))
            )
        }
        cluster.change("n2") { $0.run(messages) }
        let waiting = cluster["n2"].disk.waiting
        #expect(waiting.count == 1)
        #expect(waiting.first?.entries == testEntries([2]))
        #expect(waiting.first?.truncateFrom == nil)
        #expect(waiting.first?.hardState == HardState(term: 2))
        cluster.change("n2") { $0.persist() }
        #expect(cluster.queue("n2", "n1").isEmpty)
    }

    @Test(arguments: 0...4)
    func `rule 13: a follower with delayed writes acknowledges only entries on its disk`(
        delay: Int
    ) throws {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change("n2") { $0.isPersistManual = true }
        for round in 0..<12 {
            cluster.propose("n1", "x\(round)")
            cluster.deliver("n1", "n2")
            if cluster["n2"].disk.waiting.count > delay { cluster.change("n2") { $0.persist(1) } }
            for case .appendReply(.accepted(let match, _, _)) in cluster.queue("n2", "n1").map(
                \.message
            ) {
                #expect(cluster["n2"].disk.entry(at: match) != nil)
            }
            #expect(cluster.stabilize())
            #expect(cluster["n2"].status.durableIndex <= cluster["n2"].disk.lastIndex)
            #expect(cluster["n2"].status.appliedIndex <= cluster["n1"].status.commitIndex)
        }
        cluster.change("n2") { $0.persist() }
        #expect(cluster.stabilize())
        #expect(cluster["n2"].applied.count == 13)
    }

    @Test func `completing a log write that was never issued halts the node`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.input("n1", .storageDone(7))
        #expect(cluster["n1"].halt == .driverContract(.ticketNeverIssued(7)))
    }

    @Test func `rule 17: after a failed log write the node never sends another message`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change("n2") { $0.isPersistManual = true }
        cluster.propose("n1", "x")
        cluster.deliver("n1", "n2")
        let batch = try #require(cluster["n2"].disk.waiting.first)
        cluster.change("n2") { $0.failPersist() }
        #expect(cluster["n2"].halt == .storageFailed(batch.ticket))
        #expect(cluster.queue("n2", "n1").isEmpty)
        var core = cluster["n2"].core
        var effects = Effects()
        // A later success changes nothing, because the state that the failed write left on disk is unknown.
        for input in [Input.storageDone(9), .tick, .read(ReadToken(rawValue: 1))] {
            #expect(throws: FatalViolation.self) { try core.step(input, into: &effects) }
        }
        core.flush(into: &effects)
        #expect(effects.send.isEmpty && effects.sendAfter.isEmpty && effects.persist.isEmpty)
    }

    @Test func `rule 17: a failed log write also discards the messages that were ready to be sent`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change("n1") { $0.isPersistManual = true }
        cluster.propose("n1", "x")
        cluster.drop()
        var core = cluster["n1"].core
        var effects = Effects()
        try core.step(.tick, into: &effects)
        #expect(!effects.send.isEmpty)
        try core.step(.read(ReadToken(rawValue: 5)), into: &effects)
        let ticket = try #require(cluster["n1"].disk.waiting.first?.ticket)
        #expect(throws: FatalViolation.storageFailed(ticket)) {
            try core.step(.storageFailed(ticket), into: &effects)
        }
        #expect(effects.send.isEmpty)
        #expect(effects.halt == .storageFailed(ticket))
        #expect(effects.events.contains(.leadershipLost(term: 1, .halted)))
        #expect(effects.readOutcomes.map(\.result) == [.failed(.leadershipLost)])
    }

    @Test func `rule 18: a follower's stalled disk causes no election and blocks no commit`() throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change("n2") { $0.isPersistManual = true }
        for round in 0..<40 {
            cluster.propose("n1", "x\(round)")
            cluster.tick(cluster.ids)
            #expect(cluster.stabilize())
        }
        #expect(cluster["n1"].status.role == .leader)
        #expect(cluster["n1"].status.commitIndex == 41)
        #expect(cluster["n2"].status.durableIndex == 1)
        cluster.change("n2") { $0.persist() }
        #expect(cluster.converge(10))
    }
}
