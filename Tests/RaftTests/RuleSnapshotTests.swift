import Raft
import Testing

/// Rules 12, 24 and 26: catching up with a snapshot instead of the log.
///
/// Rule 11 is tested by the script `rule-11-configuration-of-a-snapshot.scenario`.
struct RuleSnapshotTests {
    /// Returns a cluster whose leader n1 has compacted away the entries that n3 missed while it was cut off.
    private func withLaggard(
        _ ids: [NodeID] = ["n1", "n2", "n3"],
        entries: Int = 5
    ) throws -> Cluster {
        let cluster = try Cluster(ids)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.isolate("n3")
        for slot in 0..<entries { cluster.propose("n1", "x\(slot)") }
        #expect(cluster.stabilize())
        cluster.change("n1") { $0.compact(through: LogIndex(UInt64(entries + 1))) }
        cluster.heal()
        return cluster
    }

    private func offer(
        _ index: LogIndex,
        _ term: Term,
        _ voters: [NodeID] = ["n1", "n2", "n3"]
    ) -> Message {
        .snapshot(
            SnapshotOffer(
                last: LogPosition(index: index, term: term),
                configuration: LoggedConfiguration(
                    index: 0,
                    configuration: Configuration(voters: voters) ?? .empty
                )
            )
        )
    }

    @Test
    func `a peer that needs compacted entries gets a snapshot, and then continues with the log`()
        throws
    {
        let cluster = try withLaggard()
        #expect(cluster["n1"].status.snapshot == LogPosition(index: 6, term: 1))
        #expect(cluster.converge())
        let offers = cluster.sent.count { if case .snapshot = $0.message { true } else { false } }
        #expect(offers == 1)
        #expect(cluster["n3"].disk.installed == [LogPosition(index: 6, term: 1)])
        #expect(cluster["n3"].status.snapshot.index == 6)
        #expect(cluster["n3"].applied == cluster["n1"].applied)
        cluster.propose("n1", "after")
        #expect(cluster.stabilize())
        #expect(cluster["n3"].status.last.index == 7)
        #expect(cluster["n1"].core.peerStatuses.map(\.mode) == [.replicate, .replicate])
    }

    @Test
    func `a peer gets a snapshot when its in-flight entries were lost and then compacted away`()
        throws
    {
        var limits = Limits()
        limits.inFlightAppendsMax = 1
        let cluster = try Cluster(["n1", "n2", "n3"], limits: limits)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.crash("n3")
        for slot in 0..<5 { cluster.propose("n1", "x\(slot)") }
        #expect(cluster.stabilize())
        #expect(cluster["n1"].core.peerStatuses.last?.inFlightAppends == 1)
        cluster.change("n1") { $0.compact(through: 6) }
        try cluster.restart("n3")
        #expect(cluster.converge())
        #expect(cluster["n3"].disk.installed == [LogPosition(index: 6, term: 1)])
    }

    // MARK: - Rule 12

    /// The log of n3 has the terms 1 1 2 2 2, and its first two entries are committed.
    @Test(arguments: [
        (LogPosition(index: 1, term: 1), 0), (LogPosition(index: 2, term: 1), 0),
        (LogPosition(index: 4, term: 2), 1), (LogPosition(index: 4, term: 3), 2),
        (LogPosition(index: 5, term: 2), 1), (LogPosition(index: 9, term: 3), 2),
    ])
    func `rule 12: a follower installs a snapshot only if its log lacks that position`(
        position: LogPosition,
        expected: Int
    ) throws {
        let cluster = try Cluster(
            ["n1", "n2", "n3"],
            logs: ["n3": [1, 1, 2, 2, 2]],
            hardStates: ["n3": HardState(term: 2)]
        )
        cluster.isFetchManual = true
        cluster.inject(
            from: "n1",
            to: "n3",
            term: 3,
            .append(Append(previous: LogPosition(index: 2, term: 1), commit: 2, entries: []))
        )
        cluster.drop()
        cluster.inject(from: "n1", to: "n3", term: 3, offer(position.index, position.term))
        cluster.change("n3") { $0.run([.snapshotFetched(position)]) }
        let node = cluster["n3"]
        switch expected {
        case 0:
            // A snapshot at or below the commit index is ignored, and the reply carries that commit index.
            #expect(node.disk.installed.isEmpty)
            #expect(node.terms == [1, 1, 2, 2, 2])
            #expect(node.status.commitIndex == 2)
        case 1:
            // The log has the snapshot's exact position, so it commits up to there and fetches nothing.
            #expect(node.disk.installed.isEmpty)
            #expect(node.terms == [1, 1, 2, 2, 2])
            #expect(node.status.commitIndex == position.index)
        default:
            #expect(node.disk.installed == [position])
            #expect(node.terms.isEmpty)
            #expect(node.status.last == position)
            #expect(node.status.commitIndex == position.index)
            #expect(node.disk.entries.isEmpty)
        }
        #expect(
            cluster.queue("n3", "n1").last?.message
                == .snapshotReply(
                    SnapshotReply(match: node.status.commitIndex, isInstalled: true)
                )
        )
    }

    // MARK: - Rule 24

    @Test func `rule 24: the leader retains the log after a snapshot that a peer is fetching`()
        throws
    {
        let cluster = try withLaggard()
        cluster.isFetchBlocked = true
        #expect(cluster["n1"].core.neededByPeers == 1)
        cluster.tick(["n1"])
        cluster.deliver("n1")
        cluster.deliver(nil, "n1")
        cluster.deliver("n1", "n3")
        cluster.deliver("n3", "n1")
        // The snapshot at 6@1 is offered, so the entries after it stay, however many commit meanwhile.
        for _ in 0..<9 { cluster.propose("n1", "y") }
        for _ in 0..<3 {
            cluster.deliver("n1", "n2")
            cluster.deliver("n2", "n1")
        }
        #expect(cluster["n1"].status.commitIndex == 15)
        #expect(cluster["n1"].core.neededByPeers == 6)
        cluster.isFetchBlocked = false
        #expect(cluster.converge())
        #expect(cluster["n1"].core.neededByPeers == cluster["n1"].status.last.index)
        // The log is not retained for a peer that has been silent for a long time.
        cluster.crash("n3")
        for _ in 0..<101 {
            cluster.tick(["n1", "n2"])
            #expect(cluster.stabilize())
        }
        cluster.propose("n1", "z")
        #expect(cluster.stabilize())
        #expect(cluster["n1"].core.neededByPeers == cluster["n1"].status.last.index)
    }

    @Test func `rule 24: a peer catches up even if the log is compacted past its offered snapshot`()
        throws
    {
        let cluster = try withLaggard()
        cluster.isFetchBlocked = true
        cluster.tick(["n1"])
        for _ in 0..<3 { cluster.deliver() }
        for _ in 0..<9 { cluster.propose("n1", "y") }
        for _ in 0..<3 {
            cluster.deliver("n1", "n2")
            cluster.deliver("n2", "n1")
        }
        cluster.change("n1") { $0.compact(through: 12) }
        cluster.isFetchBlocked = false
        #expect(cluster.converge(400))
        #expect(cluster["n3"].applied == cluster["n1"].applied)
    }

    // MARK: - Rule 26

    @Test func `rule 26: a node does not campaign while it fetches or installs a snapshot`() throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.isFetchManual = true
        cluster.inject(from: "n1", to: "n3", term: 2, offer(7, 2))
        cluster.change("n3") { $0.isPersistManual = true }
        cluster.tick(["n3"], 60)
        #expect(cluster["n3"].status.role == .follower)
        cluster.change("n3") { $0.run([.snapshotFetched(LogPosition(index: 7, term: 2))]) }
        // The install is now waiting for the disk.
        cluster.timeout("n3")
        cluster.campaign("n3")
        cluster.tick(["n3"], 60)
        #expect(cluster["n3"].status.role == .follower)
        #expect(cluster["n3"].status.term == 2)
    }

    @Test func `rule 26: a node may campaign again once its snapshot download has failed`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.isFetchBlocked = true
        cluster.inject(from: "n1", to: "n3", term: 2, offer(7, 2))
        cluster.timeout("n3")
        #expect(cluster["n3"].status.role == .preCandidate)
        #expect(
            cluster.queue("n3", "n1").contains {
                $0.message == .snapshotReply(SnapshotReply(match: 0, isInstalled: false))
            }
        )
    }
}
