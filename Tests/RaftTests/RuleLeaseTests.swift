import Bytes
import Raft
import Testing

/// Rule 15: lease reads, which rely on clock rates and are off by default.
struct RuleLeaseTests {
    private func three(_ lease: Lease?) throws -> Cluster {
        let cluster = try Cluster(["n1", "n2", "n3"], deadline: 10...19, lease: lease)
        cluster.campaign("n1")
        #expect(cluster.stabilize())
        return cluster
    }

    private func heartbeat(_ cluster: Cluster) {
        cluster.tick(["n1"])
        #expect(cluster.stabilize())
    }

    private func isServedAtOnce(_ cluster: Cluster, _ token: UInt64) -> Bool {
        cluster.read("n1", token)
        return cluster["n1"].reads.contains {
            $0.token.rawValue == token && $0.result == .confirmed(cluster["n1"].status.commitIndex)
        }
    }

    @Test func `rule 15: without leases a linearizable read always waits for a heartbeat round`()
        throws
    {
        let cluster = try three(nil)
        heartbeat(cluster)
        #expect(!isServedAtOnce(cluster, 1))
    }

    @Test func `rule 15: a lease runs from when its round was sent, less the clock drift`()
        throws
    {
        let cluster = try three(Lease(driftPerMille: 100))
        #expect(!isServedAtOnce(cluster, 1))
        // The round is sent at tick 1; its answers arrive at tick 4.
        cluster.tick(["n1"])
        cluster.deliver("n1")
        cluster.isolate("n1")
        cluster.tick(["n1"], 3)
        cluster.deliver(nil, "n1")
        #expect(isServedAtOnce(cluster, 2))
        // Ten ticks less one on the slowest clock are seven on the fastest, counted from tick 1.
        cluster.tick(["n1"], 1)
        #expect(isServedAtOnce(cluster, 3))
        cluster.tick(["n1"], 2)
        #expect(!isServedAtOnce(cluster, 4))
    }

    @Test func `rule 15: starting a leadership transfer voids the lease for the rest of the term`()
        throws
    {
        let cluster = try three(Lease(driftPerMille: 0))
        heartbeat(cluster)
        #expect(isServedAtOnce(cluster, 1))
        cluster.cutLink("n1", "n2")
        cluster.input("n1", .transferLeadership(to: "n2"))
        #expect(cluster["n1"].events.contains(.transferOffered(to: "n2")))
        #expect(!isServedAtOnce(cluster, 2))
        for _ in 0..<12 {
            cluster.tick(["n1"])
            #expect(cluster.stabilize())
        }
        // The transfer is abandoned, but its `TimeoutNow` may still arrive at any time.
        #expect(cluster["n1"].events.contains(.transferAbandoned(to: "n2")))
        heartbeat(cluster)
        #expect(cluster["n1"].status.role == .leader)
        #expect(!isServedAtOnce(cluster, 3))
    }

    @Test func `rule 15: a voter that owes a lease grants no vote, even after a restart`()
        throws
    {
        let cluster = try three(Lease(driftPerMille: 0))
        heartbeat(cluster)
        try cluster.restart("n2")
        let request = Message.voteRequest(
            VoteRequest(last: LogPosition(index: 9, term: 1), isForced: false)
        )
        cluster.inject(from: "n3", to: "n2", term: 5, request)
        #expect(
            cluster.queue("n2", "n3").map(\.message) == [.voteReply(VoteReply(isGranted: false))]
        )
        cluster.drop()
        // A higher term in another kind of message makes n2 forget the leader, but it still honours the lease.
        cluster.inject(from: "n3", to: "n2", term: 5, .voteReply(VoteReply(isGranted: false)))
        cluster.inject(from: "n3", to: "n2", term: 5, request)
        #expect(
            cluster.queue("n2", "n3").map(\.message) == [.voteReply(VoteReply(isGranted: false))]
        )
        cluster.drop()
        cluster.tick(["n2"], 10)
        cluster.inject(from: "n3", to: "n2", term: 6, request)
        #expect(
            cluster.queue("n2", "n3").last?.message == .voteReply(VoteReply(isGranted: true))
        )
    }

    @Test
    func `rule 15: a voter that owes a lease does not campaign, even if it finds the leader late`()
        throws
    {
        let cluster = try three(Lease(driftPerMille: 0))
        cluster.cutLink("n1", "n3")
        cluster.tick(["n3"], 10)
        cluster.input("n2", .leaderLate(true))
        for token in 1...30 as ClosedRange<UInt64> {
            heartbeat(cluster)
            cluster.tick(["n2"])
            #expect(cluster.stabilize())
            #expect(isServedAtOnce(cluster, token))
            try #require(cluster["n2"].status.term == cluster["n1"].status.term)
        }
    }

    /// Each node's clock has its own rate and pauses, but no rate is off by more than the configured drift.
    @Test(arguments: 0..<45)
    func `rule 15: lease reads are never stale while clock rates stay within the configured drift`(
        seed: UInt64
    ) throws {
        let drift = [0, 50, 200][Int(seed % 3)]
        let run = try LeaseRun(drift: drift, seed: seed)
        try run.run()
        #expect(run.served > 0)
    }
}

/// A simulated cluster in which each node's clock runs at its own rate relative to real time.
private final class LeaseRun {
    let cluster: Cluster
    var random: SplitMix64
    let rates: [Int]
    /// Each node's own time in thousandths of a tick.
    var clocks = [0, 0, 0]
    var pausedUntil = [0, 0, 0]
    var token: UInt64 = 0
    var served = 0
    /// The simulated real time, in tenths of a tick.
    var now = 0

    init(drift: Int, seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        cluster = try Cluster(
            ["n1", "n2", "n3"],
            deadline: 10...19,
            lease: Lease(driftPerMille: drift),
            seed: seed
        )
        rates = (0..<3).map { _ in 1000 - drift + Int(random.next() % UInt64(2 * drift + 1)) }
        self.random = random
        cluster.campaign("n1")
        #expect(cluster.stabilize())
    }

    func below(_ bound: Int) -> Int { Int(random.next() % UInt64(bound)) }

    /// Advances real time by a tenth of a tick per step; a node that was paused gets its missed ticks first.
    func run() throws {
        for _ in 0..<1500 {
            now += 1
            for slot in 0..<3 where pausedUntil[slot] <= now { advance(slot) }
            disturb()
            for sender in cluster.ids {
                for receiver in cluster.ids where isAwake(receiver) && below(3) > 0 {
                    cluster.deliver(sender, receiver, 1 + below(3))
                }
            }
            readEverywhere()
        }
    }

    private func isAwake(_ id: NodeID) -> Bool {
        cluster.ids.firstIndex(of: id).map { pausedUntil[$0] <= now } ?? false
    }

    private func advance(_ slot: Int) {
        let before = clocks[slot] / 1000
        clocks[slot] = now * rates[slot] / 10
        let ticks = clocks[slot] / 1000 - before
        if ticks > 0 { cluster.tick([cluster.ids[slot]], ticks) }
    }

    private func disturb() {
        let slot = below(3)
        let id = cluster.ids[slot]
        switch below(200) {
        case 0: pausedUntil[slot] = now + below(400)
        case 1: cluster.isolate(id)
        case 2, 3, 4: cluster.heal()
        case 5: if isAwake(id) { try? cluster.restart(id) }
        case 6..<30: if isAwake(id) { cluster.propose(id, "\(now)") }
        default: break
        }
    }

    private func readEverywhere() {
        let floor = cluster.ids.map { cluster[$0].status.commitIndex }.max() ?? 0
        for id in cluster.ids where isAwake(id) && cluster[id].status.role == .leader {
            let before = cluster[id].reads.count
            token += 1
            cluster.read(id, token)
            // A read that is confirmed in the same step was served by the lease.
            for outcome in cluster[id].reads.dropFirst(before) where outcome.token.rawValue == token
            {
                guard case .confirmed(let index) = outcome.result else { continue }
                served += 1
                #expect(index >= floor, "a stale read at \(now)")
            }
        }
    }
}
