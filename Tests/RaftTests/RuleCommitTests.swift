import Bytes
import Raft
import Testing

/// Rules 5 to 7: what commits, and what may be truncated.
struct RuleCommitTests {
    @Test func `rule 6: two followers can commit an entry that is not yet durable on the leader`()
        throws
    {
        let cluster = try Cluster(["n1", "n2", "n3"])
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        cluster.change("n1") { $0.isPersistManual = true }
        cluster.propose("n1", "x")
        #expect(cluster.stabilize())
        #expect(cluster["n1"].status.commitIndex == 2)
        // The leader may also apply the entry, but must not persist the result yet (rule 29).
        #expect(cluster["n1"].applied.count == 2)
        #expect(cluster["n1"].core.durableIndex == 1)
        cluster.change("n1") { $0.persist() }
        #expect(cluster["n1"].core.durableIndex == 2)
    }

    @Test func `rule 7: reordered and duplicated appends never corrupt a follower's log`()
        throws
    {
        // The follower holds another leader's entries; the leader's appends overlap.
        let leaderLog = testEntries([1, 1, 3, 3, 3, 3, 3])
        let appends: [Append] = [(0, 2, 0), (0, 7, 7), (2, 4, 3), (3, 6, 6), (4, 7, 4), (2, 2, 7)]
            .map { from, through, commit in
                let previous = from == 0 ? LogPosition.zero : leaderLog[from - 1].position
                return Append(
                    previous: previous,
                    commit: LogIndex(UInt64(commit)),
                    entries: Array(leaderLog[from..<through])
                )
            }
        var random = SplitMix64(seed: 7)
        for _ in 0..<400 {
            let cluster = try Cluster(["n1", "n2", "n3"], logs: ["n2": [1, 1, 2, 2, 2]])
            for _ in 0..<8 {
                let append = appends[Int(random.next() % UInt64(appends.count))]
                cluster.inject(from: "n1", to: "n2", term: 3, .append(append))
                let status = cluster["n2"].status
                #expect(cluster["n2"].halt == nil)
                for entry in cluster["n2"].applied {
                    #expect(entry == leaderLog[Int(entry.index.rawValue) - 1])
                }
                #expect(status.commitIndex <= 7)
                for case .appendReply(.accepted(let match, _, _)) in cluster.queue("n2", "n1").map(
                    \.message
                ) {
                    let held = cluster["n2"].disk.entries.prefix(Int(match.rawValue))
                    #expect(Array(held) == Array(leaderLog.prefix(Int(match.rawValue))))
                }
            }
        }
    }

    @Test func `rule 7: a follower commits only as far as an append has verified its log`() throws {
        // Entries 2 and 3 are a deposed leader's; the new leader's first append is empty.
        let cluster = try Cluster(["n1", "n2", "n3"], logs: ["n2": [1, 1, 1]])
        let append = Append(
            previous: LogPosition(index: 1, term: 1),
            commit: 3,
            entries: []
        )
        cluster.inject(from: "n1", to: "n2", term: 2, .append(append))
        #expect(cluster["n2"].status.commitIndex == 1)
    }

    @Test func `rule 7: an append that conflicts with a committed entry halts the node`() throws {
        let cluster = try Cluster(["n1", "n2", "n3"])
        let first = Append(previous: .zero, commit: 2, entries: testEntries([1, 1, 1]))
        cluster.inject(from: "n1", to: "n2", term: 1, .append(first))
        #expect(cluster["n2"].applied.count == 2)
        let above = Append(
            previous: LogPosition(index: 2, term: 1),
            commit: 2,
            entries: [Entry(term: 2, index: 3, kind: .noop, payload: [])]
        )
        cluster.inject(from: "n3", to: "n2", term: 2, .append(above))
        #expect(cluster["n2"].terms == [1, 1, 2])
        let below = Append(previous: .zero, commit: 0, entries: testEntries([1, 3]))
        cluster.drop()
        cluster.inject(from: "n1", to: "n2", term: 3, .append(below))
        #expect(cluster["n2"].halt == .truncationBelowCommit(2, commit: 2))
        #expect(!cluster["n2"].isRunning)
        #expect(cluster.queue("n2", "n1").isEmpty)
    }
}
