import Raft
import Testing

/// Pipelining, batching, flow control, lagging peers, proposals and transfer.
struct ReplicationTests {
    private func threeWithLeader(limits: Limits = Limits()) throws -> Cluster {
        let cluster = try Cluster(["n1", "n2", "n3"], limits: limits)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        return cluster
    }

    private func proposal(_ count: Int, bytes: Int = 4, token: UInt64 = 0) -> Input {
        .propose(
            Proposal(
                token: ProposalToken(rawValue: token),
                payloads: (0..<count).map {
                    [UInt8](repeating: UInt8(truncatingIfNeeded: $0), count: bytes)
                }
            )
        )
    }

    @Test func `proposals stepped before one flush share one log write and one append per peer`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.change("n1") { $0.isPersistManual = true }
        cluster.change("n1") { node in node.run((0..<100).map { _ in proposal(10) }) }
        let waiting = cluster["n1"].disk.waiting
        #expect(waiting.map(\.entries.count) == [1000])
        for peer: NodeID in ["n2", "n3"] {
            let appends = cluster.queue("n1", peer)
            #expect(appends.count == 1)
            guard case .append(let append) = appends.first?.message else {
                Issue.record("no append")
                continue
            }
            #expect(append.entries == waiting[0].entries)
        }
        #expect(cluster["n1"].proposals.count == 100)
        #expect(
            cluster["n1"].proposals[3].result
                == .accepted(first: LogPosition(index: 32, term: 1), count: 10)
        )
    }

    @Test func `the leader splits entries into appends that respect the entry and byte limits`()
        throws
    {
        var limits = Limits()
        limits.appendEntriesMax = 10
        limits.appendBytesMax = 100
        limits.inFlightAppendsMax = 1000
        let cluster = try threeWithLeader(limits: limits)
        cluster.input("n1", proposal(25, bytes: 1))
        cluster.input("n1", proposal(9, bytes: 30))
        cluster.input("n1", proposal(2, bytes: 500))
        var sizes: [Int] = []
        for case .append(let append) in cluster.queue("n1", "n2").map(\.message) {
            sizes.append(append.entries.count)
        }
        #expect(sizes == [10, 10, 5, 3, 3, 3, 1, 1])
        #expect(cluster.stabilize())
        #expect(cluster["n2"].status.commitIndex == 37)
    }

    @Test
    func `the leader pipelines appends without waiting for replies, up to the in-flight limits`()
        throws
    {
        var limits = Limits()
        limits.inFlightAppendsMax = 3
        let cluster = try threeWithLeader(limits: limits)
        for round in 0..<5 { cluster.propose("n1", "x\(round)") }
        #expect(cluster.queue("n1", "n2").count == 3)
        #expect(cluster["n1"].core.peerStatuses.map(\.inFlightAppends) == [3, 3])
        cluster.deliver("n1", "n2", 1)
        cluster.deliver("n2", "n1")
        // One in-flight slot is free again, so the remaining entries go out in one append.
        #expect(cluster.queue("n1", "n2").count == 3)
        #expect(cluster.stabilize())
        #expect(cluster["n2"].applied.count == 6)

        limits = Limits()
        limits.inFlightBytesMax = 100
        let bytes = try threeWithLeader(limits: limits)
        for _ in 0..<5 { bytes.input("n1", proposal(1, bytes: 60)) }
        #expect(bytes.queue("n1", "n2").count == 2)
        #expect(bytes.stabilize())
        #expect(bytes["n2"].applied.count == 6)
    }

    @Test func `a lost append is detected and resent after the next heartbeat`() throws {
        let cluster = try threeWithLeader()
        cluster.propose("n1", "lost")
        cluster.drop("n1", "n2")
        cluster.propose("n1", "after")
        cluster.drop("n1", "n2")
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        #expect(cluster["n2"].applied == cluster["n1"].applied)
        #expect(cluster["n2"].applied.count == 3)
    }

    @Test
    func `after a broken connection the leader probes the peer from its last acknowledged entry`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.propose("n1", "x")
        cluster.drop("n1", "n2")
        cluster.input("n1", .peerUnreachable("n2"))
        #expect(cluster.stabilize())
        #expect(cluster["n2"].applied.count == 2)
        #expect(cluster["n1"].events.contains(.peerModeChanged("n2", .probe)))
    }

    @Test func `the leader loads entries from disk for a lagging peer when they are not in memory`()
        throws
    {
        var limits = Limits()
        limits.windowEntriesMax = 4
        limits.appendEntriesMax = 3
        let cluster = try threeWithLeader(limits: limits)
        cluster.isolate("n3")
        for round in 0..<40 {
            cluster.propose("n1", "x\(round)")
            #expect(cluster.stabilize())
        }
        #expect(cluster["n1"].loads == 0)
        cluster.heal()
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        #expect(cluster["n1"].loads > 5)
        #expect(cluster["n3"].applied == cluster["n1"].applied)
    }

    @Test func `after a restart, committed entries that are not in memory are applied from disk`()
        throws
    {
        var limits = Limits()
        limits.windowEntriesMax = 2
        let settings = RaftConfiguration(id: "n1", limits: limits)
        let entries = testEntries([1, 1, 2, 2, 2, 3])
        let members = try #require(Configuration(voters: ["n1", "n2", "n3"]))
        let state = RestoredState(
            hardState: HardState(term: 3),
            snapshot: .zero,
            configuration: LoggedConfiguration(index: 0, configuration: members),
            laterConfigurations: [],
            termRuns: [
                TermRun(first: 1, term: 1), TermRun(first: 3, term: 2), TermRun(first: 6, term: 3),
            ],
            lastIndex: 6,
            tail: Array(entries.suffix(2)),
            appliedIndex: 1
        )
        var core = try RaftCore(settings, restoring: state, seed: 1)
        #expect((0...7).map { core.term(at: LogIndex(UInt64($0))) } == [0, 1, 1, 2, 2, 2, 3, nil])
        var effects = Effects()
        let append = Append(
            previous: LogPosition(index: 6, term: 3),
            commit: 6,
            entries: []
        )
        try core.run(
            [.received(Envelope(from: "n2", to: "n1", term: 3, message: .append(append)))],
            into: &effects
        )
        #expect(
            effects.apply == [
                CommittedRange(first: 2, last: 4, entries: []),
                CommittedRange(first: 5, last: 6, entries: Array(entries.suffix(2))),
            ]
        )
    }

    @Test func `an idle leader sends a new commit index to its followers at once`() throws {
        let cluster = try threeWithLeader()
        cluster.propose("n1", "x")
        #expect(cluster.stabilize())
        for id in cluster.ids { #expect(cluster[id].status.commitIndex == 2) }
    }

    @Test func `under load the commit index travels with appends instead of in extra messages`()
        throws
    {
        let cluster = try threeWithLeader()
        let before = cluster.sent.count
        for _ in 0..<50 {
            cluster.propose("n1", "x")
            cluster.propose("n1", "y")
            cluster.deliver("n1", nil, 1)
            cluster.deliver(nil, "n1")
        }
        let appends = cluster.sent.dropFirst(before).count { message in
            if case .append = message.message { true } else { false }
        }
        #expect(cluster.sent.count - before - appends < appends + 8)
    }

    @Test func `proposals beyond the limit of uncommitted bytes are refused until entries commit`()
        throws
    {
        var limits = Limits()
        limits.uncommittedBytesMax = 100
        let cluster = try threeWithLeader(limits: limits)
        cluster.input("n1", proposal(1, bytes: 500, token: 1))
        cluster.input("n1", proposal(1, bytes: 1, token: 2))
        #expect(cluster.stabilize())
        cluster.input("n1", proposal(1, bytes: 60, token: 3), proposal(1, bytes: 60, token: 4))
        let results = cluster["n1"].proposals.map(\.result)
        #expect(
            results == [
                .accepted(first: LogPosition(index: 2, term: 1), count: 1),
                .refused(.overloaded),
                .accepted(first: LogPosition(index: 3, term: 1), count: 1),
                .refused(.overloaded),
            ]
        )
        #expect(cluster["n1"].status.uncommittedBytes == 60)
        #expect(cluster.stabilize())
        #expect(cluster["n1"].status.uncommittedBytes == 0)
    }

    @Test func `a follower refuses proposals and names the leader`() throws {
        let cluster = try threeWithLeader()
        cluster.propose("n2", "x")
        #expect(cluster["n2"].proposals.map(\.result) == [.refused(.notLeader(hint: "n1"))])
    }

    @Test func `a deposed leader reports losing leadership, and drops its uncommitted entries`()
        throws
    {
        let cluster = try threeWithLeader()
        cluster.isolate("n1")
        cluster.propose("n1", "doomed")
        cluster.campaign("n2")
        #expect(cluster.stabilize())
        cluster.propose("n2", "kept")
        #expect(cluster.stabilize())
        cluster.heal()
        #expect(cluster.converge())
        #expect(
            cluster["n1"].events.contains { if case .leadershipLost = $0 { true } else { false } }
        )
        #expect(cluster["n1"].applied == cluster["n2"].applied)
        #expect(!cluster["n1"].applied.contains { $0.payload == Array("doomed".utf8) })
    }

    /// Returns a cluster with three committed entries after the no-op, which `lagging` has but does not apply.
    private func threeWithEntries(heldAt lagging: NodeID) throws -> Cluster {
        var limits = Limits()
        limits.unappliedEntriesMax = 2
        let cluster = try Cluster(["n1", "n2", "n3"], limits: limits)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change(lagging) { $0.isApplyHeld = true }
        for text in ["a", "b", "c"] { cluster.propose("n1", text) }
        #expect(cluster.stabilize())
        return cluster
    }

    @Test func `rule 16: a leadership transfer waits until the target has applied its log`() throws
    {
        let cluster = try threeWithEntries(heldAt: "n3")
        cluster.input("n1", .transferLeadership(to: "n3"))
        for _ in 0..<3 {
            cluster.tick(["n1"])
            #expect(cluster.stabilize())
        }
        #expect(cluster["n1"].core.peerStatuses.last?.match == 4, "n3 has the whole log")
        #expect(cluster.leader == "n1")
        #expect(cluster["n1"].status.transferTarget == "n3")
        cluster.change("n3") { $0.releaseApply() }
        // n3 reports its applied index in its reply to the next heartbeat.
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        #expect(cluster.leader == "n3")
    }

    @Test
    func `rule 16: a transfer without a named target prefers a voter that has applied its log`()
        throws
    {
        let cluster = try threeWithEntries(heldAt: "n2")
        // The heartbeat replies report the followers' applied indexes.
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
        cluster.input("n1", .transferLeadership(to: nil))
        #expect(cluster["n1"].transfers == [.started(target: "n3")])
    }

    @Test
    func `a transfer target that reports the largest possible applied index causes no overflow`()
        throws
    {
        let cluster = try threeWithLeader()
        let claim = HeartbeatReply(sequence: 0, applied: LogIndex(.max))
        cluster.inject(from: "n3", to: "n1", term: 1, .heartbeatReply(claim))
        cluster.input("n1", .transferLeadership(to: "n3"))
        #expect(cluster["n1"].transfers == [.started(target: "n3")])
        #expect(cluster.stabilize())
        #expect(cluster.leader == "n3")
    }

    @Test func `the leader ignores an acknowledgement of entries that it never sent`() throws {
        let cluster = try threeWithLeader()
        cluster.inject(
            from: "n2",
            to: "n1",
            term: 1,
            .appendReply(.accepted(match: 99, freeBytes: 9, applied: 0))
        )
        #expect(cluster["n1"].status.commitIndex == 1)
        #expect(
            cluster["n1"].events.contains(.messageIgnored(from: "n2", .acknowledgedTooMuch))
        )
    }
}
