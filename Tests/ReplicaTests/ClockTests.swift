import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

private let second: Int64 = 1_000_000
private let days: Int64 = 3 * 86_400 * second

/// Wrong clocks as clients experience them: a hold lasts for its requested time, whatever the clocks show.
@Suite struct `Clocks that are wrong` {
    /// Returns a cluster that has stock, and whose nodes have compared their clocks.
    private func stocked(_ count: Int) throws -> TestCluster {
        var cluster = try TestCluster(count)
        let leader = try cluster.electLeader()
        for (index, command) in [
            Command.item("tea"), .place("s1"), .receive(100, "tea", at: "s1"),
        ].enumerated() {
            _ = try unwrap(cluster.execute(command, id: "setup-\(index)", at: leader)?.answer)
        }
        return cluster
    }

    private func state(_ hold: String, in cluster: TestCluster) -> [Reservation.State?] {
        cluster.ids.filter { !cluster.cut.contains($0) }.map {
            cluster.nodes[$0]?.machine.state.reservation(ReservationID(unchecked: hold))?.state
        }
    }

    /// Restarts all nodes with the leader's log and an empty state.
    private func restartFromLog(_ cluster: inout TestCluster) throws {
        let old = try #require(cluster.leader.flatMap { cluster.nodes[$0] })
        let last = old.raftStatus.last.index.rawValue
        let entries = (1...last).compactMap { old.raft.entry(at: LogIndex($0)) }
        for id in cluster.ids {
            try cluster.restart(id, entries: entries, term: old.raftStatus.term)
        }
    }

    /// Takes a three-second hold, and returns the number of ticks until it has expired on every node.
    private func ticksOfHold(_ hold: String, in cluster: inout TestCluster) throws -> Int {
        let leader = try #require(cluster.leader)
        let command = Command.reserve(hold, 1, "tea", at: "s1", ttl: 3_000)
        let answer = try unwrap(cluster.execute(command, id: hold, at: leader)?.answer)
        #expect(!answer.outcome.isRefusal)
        for tick in 1...600 {
            cluster.run(ticks: 1)
            if state(hold, in: cluster).allSatisfy({ $0 == .expired }) { return tick }
        }
        throw MissingValue()
    }

    @Test(arguments: [days, -days])
    func `a jump of only the leader's clock does not change how long holds last`(step: Int64) throws
    {
        var cluster = try stocked(3)
        let leader = try #require(cluster.leader)
        let command = Command.reserve("long", 1, "tea", at: "s1", ttl: 60_000)
        _ = try unwrap(cluster.execute(command, id: "long", at: leader)?.answer)
        cluster.wallErrors[leader] = step
        let during = try ticksOfHold("during", in: &cluster)
        #expect((299...330).contains(during))
        #expect(state("long", in: cluster).allSatisfy { $0 == .held })
        for id in cluster.ids {
            let wrong = try #require(cluster.nodes[id]?.clocks.verdict.wrong)
            #expect(wrong.map(\.node) == [leader])
            #expect(wrong.allSatisfy { abs($0.microsecondsAhead - step) < second })
        }
        // The node with the wrong clock has given up leadership.
        cluster.run(ticks: 300)
        #expect(cluster.leader != nil && cluster.leader != leader)
        cluster.wallErrors = [:]
        cluster.run(ticks: 150)
        let after = try ticksOfHold("after", in: &cluster)
        #expect((299...305).contains(after))
        #expect(cluster.ids.allSatisfy { cluster.nodes[$0]?.clocks.verdict.wrong == [] })
    }

    @Test
    func `holds last about their normal time while the log's time is days ahead of the clocks`()
        throws
    {
        var cluster = try stocked(3)
        for id in cluster.ids { cluster.wallErrors[id] = days }
        cluster.run(ticks: 150)
        let leader = try #require(cluster.leader)
        _ = try unwrap(cluster.execute(.item("cup"), id: "then", at: leader)?.answer)
        cluster.wallErrors = [:]
        cluster.run(ticks: 150)
        for hold in ["one", "two"] {
            let ticks = try ticksOfHold(hold, in: &cluster)
            #expect((300...340).contains(ticks))
            for id in cluster.ids where !cluster.cut.contains(id) {
                let lead = try #require(cluster.nodes[id]?.logTimeLead)
                #expect(abs(Int64(lead) - days) < 10 * second)
            }
            // Cut off the leader, to check that the next one continues from the same log time.
            if let leader = cluster.leader { cluster.cut = [leader] }
            _ = try cluster.electLeader()
        }
    }

    @Test func `the log's time jumps forward at once when a majority of clocks does`() throws {
        var cluster = try stocked(3)
        let leader = try #require(cluster.leader)
        let command = Command.reserve("long", 1, "tea", at: "s1", ttl: 60_000)
        _ = try unwrap(cluster.execute(command, id: "long", at: leader)?.answer)
        for id in cluster.ids where id != leader { cluster.wallErrors[id] = days }
        cluster.run(ticks: 150)
        #expect(state("long", in: cluster).allSatisfy { $0 == .expired })
        #expect(cluster.nodes[leader]?.clocks.verdict.wrong.map(\.node) == [leader])
    }

    @Test(arguments: [days, -days])
    func `a ledger created while clocks disagree keeps its holds and answers once they agree`(
        step: Int64
    ) throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let late = try #require(cluster.followers.last)
        cluster.cut = [late]
        cluster.wallErrors[leader] = step
        cluster.run(ticks: 150)
        let commands: [Command] = [
            .item("tea"), .place("s1"), .receive(100, "tea", at: "s1"),
            .reserve("long", 1, "tea", at: "s1", ttl: 60_000),
        ]
        var answers: [Answer] = []
        for (index, command) in commands.enumerated() {
            answers.append(
                try unwrap(cluster.execute(command, id: "first-\(index)", at: leader)?.answer)
            )
        }
        cluster.cut = []
        cluster.run(ticks: 600)
        #expect(cluster.nodes.values.allSatisfy { !$0.clocks.verdict.isDisputed })
        #expect(state("long", in: cluster).allSatisfy { $0 == .held })
        let requested = try #require(cluster.leader)
        for (index, command) in commands.enumerated() {
            let again = try unwrap(
                cluster.execute(command, id: "first-\(index)", at: requested)?.answer
            )
            #expect(again.replayed && again.position == answers[index].position)
        }
    }

    /// If no request is sent, the entry that the leader might wrongly stamp is the hold's expiry.
    @Test(arguments: ["n1", "n2"] as [NodeID], [true, false])
    func `after a restart with disagreeing clocks, the log keeps its own time`(
        ahead: NodeID,
        isAsked: Bool
    ) throws {
        var cluster = try stocked(3)
        let hold = Command.reserve("long", 1, "tea", at: "s1", ttl: 60_000)
        let first = try unwrap(cluster.execute(hold, id: "long", at: "n1")?.answer)
        try restartFromLog(&cluster)
        cluster.cut = ["n3"]
        cluster.wallErrors[ahead] = days
        let requested: [NodeID] = isAsked ? ["n1", "n2"] : []
        let tokens = requested.map { cluster.submit(.item("cup"), id: "at-\($0)", at: $0) }
        cluster.run(ticks: 200)
        #expect(tokens.allSatisfy { cluster.verdicts[$0] != nil })
        #expect(state("long", in: cluster) == [.held, .held])
        let again = try unwrap(cluster.execute(hold, id: "long", at: "n1")?.answer)
        #expect(again.replayed && again.position == first.position)
    }

    @Test func `a leader's clock jump while the first entry is in flight does not move log time`()
        throws
    {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        cluster.cut = [try #require(cluster.followers.last)]
        cluster.pass(seconds: 601)
        cluster.run(ticks: 150)
        for id in cluster.followers { cluster.delays[id] = 100_000_000 }
        let first = cluster.submit(.item("tea"), id: "first", at: leader)
        cluster.run(ticks: 1)
        cluster.wallErrors[leader] = days
        #expect(cluster.verdicts[first] == nil)
        let answer = try unwrap(cluster.execute(.item("cup"), id: "second", at: leader)?.answer)
        #expect(cluster.nodes[leader]?.clocks.verdict.isDisputed == true)
        #expect(abs(Int64(answer.logTime.microseconds) - Int64(cluster.wall)) < second)
    }

    @Test(arguments: [days, -days])
    func `when the clocks of a two-node cluster disagree, holds expire by the log's own time`(
        step: Int64
    ) throws {
        var cluster = try stocked(2)
        let leader = try #require(cluster.leader)
        cluster.wallErrors[leader] = step
        cluster.run(ticks: 150)
        let ticks = try ticksOfHold("one", in: &cluster)
        #expect((299...305).contains(ticks))
        #expect(cluster.nodes[leader]?.clocks.verdict.isDisputed == true)
    }

    @Test(arguments: [1, 3])
    func `a leader with no other clock to compare accepts a clock jump only after a minute`(
        count: Int
    ) throws {
        var cluster = try TestCluster(count)
        // No clock query reaches another node.
        cluster.nodesWithoutClockQueries = Set(cluster.ids)
        let leader = try cluster.electLeader()
        cluster.run(ticks: 600)
        _ = try unwrap(cluster.execute(.item("tea"), id: "q1", at: leader)?.answer)
        cluster.wallErrors[leader] = days
        for (id, isTaken) in [("q2", false), ("q3", true)] {
            cluster.run(ticks: 5)
            cluster.pass(seconds: 31)
            cluster.run(ticks: 5)
            let answer = try unwrap(cluster.execute(.item("tea"), id: id, at: leader)?.answer)
            let lead = Int64(answer.logTime.microseconds) - Int64(cluster.wall)
            #expect((lead > days - second) == isTaken)
            #expect(cluster.nodes[leader]?.clocks.verdict.wrong.isEmpty == isTaken)
        }
    }

    @Test func `log time doesn't jump if all clocks go back and then only one voter remains`()
        throws
    {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let successor = try #require(cluster.followers.first)
        cluster.run(ticks: 110)
        cluster.wall -= UInt64(days)
        cluster.run(ticks: 3)
        #expect(cluster.ids.allSatisfy { cluster.nodes[$0]?.clocks.verdict.isOwnShared == true })
        let first = try unwrap(cluster.execute(.item("tea"), id: "q1", at: leader)?.answer)
        let others = cluster.ids.filter { $0 != successor }
        _ = cluster.administer(
            .change(.exactly(voters: [successor], learners: others), expecting: nil),
            at: leader
        )
        cluster.run(ticks: 5)
        #expect(cluster.leader == successor)
        let next = try unwrap(cluster.execute(.item("cup"), id: "q2", at: successor)?.answer)
        #expect(next.logTime.microseconds - first.logTime.microseconds < second)
    }

    @Test func `a hold taken right after a long outage of all nodes does not expire early`() throws
    {
        var cluster = try stocked(3)
        try restartFromLog(&cluster)
        cluster.pass(seconds: 3_600)
        cluster.losesTimes = true
        let leader = try cluster.electLeader()
        let hold = Command.reserve("first", 1, "tea", at: "s1", ttl: 60_000)
        let token = cluster.submit(hold, id: "first", at: leader)
        // The leader has no clock replies yet, so it doesn't know how long the cluster was down.
        cluster.run(ticks: 20)
        #expect(cluster.verdicts[token] == nil)
        cluster.losesTimes = false
        cluster.run(ticks: 500)
        #expect(cluster.verdicts[token] != nil)
        #expect(state("first", in: cluster).allSatisfy { $0 == .held })
    }

    @Test
    func `a node that starts with a wrong clock uses the log's time until its peers report theirs`()
        throws
    {
        let cluster = try stocked(3)
        let leader = try #require(cluster.leader)
        let before = try #require(cluster.nodes[leader]?.machine.state.header.logTime.microseconds)
        var comparison = ClockComparison(id: leader)
        let wall = cluster.wall + UInt64(days)
        let shared = comparison.time(wall: wall, now: cluster.now)
        #expect(shared == nil)
        var clock = LogClock()
        clock.applied(through: before, now: cluster.now, isLeader: false)
        let later = cluster.now.advanced(byNanoseconds: 2_000_000_000)
        let reading = clock.reading(now: later, shared: shared, own: wall)
        #expect(reading == before + 2_000_000)
    }
}

@Suite struct `Comparing the nodes' clocks` {
    private let ids: [NodeID] = ["n1", "n2", "n3", "n4", "n5"]
    private let start = NodeInstant(nanoseconds: 50_000_000_000)

    /// Returns the first node's verdict on a cluster whose clocks are off by the given microseconds.
    private func verdict(
        _ errors: [Int64],
        wayNanoseconds: UInt64 = 1_000_000
    ) throws -> ClockComparison.Verdict {
        let members = Array(ids.prefix(errors.count))
        let configuration = try #require(Configuration(voters: members))
        var clocks = ClockComparison(id: "n1")
        let wall: Int64 = 1_700_000_000_000_000
        _ = clocks.time(wall: UInt64(wall + errors[0]), now: start)
        let requested = clocks.beginQuery(configuration, leadingIn: 1, now: start)
        #expect(requested == Array(members.dropFirst()))
        let now = start.advanced(byNanoseconds: 2 * wayNanoseconds)
        for (peer, error) in zip(members, errors).dropFirst() {
            let told = UInt64(wall + error) + wayNanoseconds / 1_000
            clocks.record(from: peer, wall: told, requestedAt: start, now: now)
        }
        let own = UInt64(wall + errors[0]) + 2 * wayNanoseconds / 1_000
        _ = clocks.time(wall: own, now: now)
        return clocks.verdict
    }

    @Test(
        arguments: [
            ([0, 0, 0], [], true), ([900_000, 0, 0], [], true), ([0, days, 0], ["n2"], true),
            ([-days, 0, 0], ["n1"], false), ([days, 0, 0, 0, -days], ["n1", "n5"], false),
            ([0, 0, 400_000, days, days], ["n4", "n5"], true),
        ] as [([Int64], [NodeID], Bool)]
    )
    func `clocks that disagree with the majority are reported as wrong`(
        errors: [Int64],
        wrong: [NodeID],
        isOwnShared: Bool
    ) throws {
        let verdict = try verdict(errors)
        #expect(verdict.wrong.map(\.node) == wrong)
        #expect(verdict.isOwnShared == isOwnShared)
        #expect(!verdict.isDisputed && verdict.shared != nil)
        for outlier in verdict.wrong {
            let error = try #require(ids.firstIndex(of: outlier.node).map { errors[$0] })
            #expect(abs(outlier.microsecondsAhead - error) < second)
        }
    }

    @Test(arguments: [[0, days], [0, days, 2 * days], [0, 0, days, days]] as [[Int64]])
    func `no time is agreed unless a majority of clocks agree`(errors: [Int64]) throws {
        let verdict = try verdict(errors)
        #expect(verdict.isDisputed && verdict.shared == nil && !verdict.isOwnShared)
    }

    @Test func `a clock difference that a slow link could explain is not reported as wrong`() throws
    {
        // Each direction takes four seconds, so a smaller difference may be just the link's delay.
        #expect(try verdict([3 * second, 0, 0], wayNanoseconds: 4_000_000_000).wrong.isEmpty)
        let wrong = try verdict([days, 0, 0], wayNanoseconds: 4_000_000_000)
        #expect(wrong.wrong.map(\.node) == ["n1"])
    }

    @Test func `stale clock replies, replies of non-members and extreme times do no harm`() throws {
        let configuration = try #require(Configuration(voters: Array(ids.prefix(3))))
        var clocks = ClockComparison(id: "n1")
        _ = clocks.time(wall: 5, now: start)
        _ = clocks.beginQuery(configuration, leadingIn: 1, now: start)
        let later = start.advanced(byNanoseconds: 1_000)
        let earlier = NodeInstant(nanoseconds: start.nanoseconds - 1)
        clocks.record(from: "n2", wall: 5, requestedAt: earlier, now: later)
        clocks.record(
            from: "n2",
            wall: 5,
            requestedAt: later.advanced(byNanoseconds: 1),
            now: later
        )
        clocks.record(from: "n9", wall: 5, requestedAt: start, now: later)
        let unknown = clocks.time(wall: 5, now: later)
        #expect(unknown == nil)
        clocks.record(from: "n2", wall: .max, requestedAt: start, now: later)
        clocks.record(from: "n3", wall: 0, requestedAt: start, now: later)
        let absurd = clocks.time(wall: .max, now: later)
        #expect(absurd != nil)
        #expect(clocks.verdict.wrong.map(\.node) == ["n3"])
    }
}

@Suite struct `The log's clock` {
    private let start = NodeInstant(nanoseconds: 0)

    private func at(_ seconds: UInt64) -> NodeInstant {
        NodeInstant(nanoseconds: seconds * 1_000_000_000)
    }

    @Test
    func `a log clock that is an hour ahead is corrected in ten hours without ever going back`() {
        var clock = LogClock()
        let hour: UInt64 = 3_600
        clock.applied(
            through: hour * 1_000_000 + 1,
            now: start,
            isLeader: false
        )
        var last: UInt64 = 0
        // An odd step, because the result must not depend on how often the clock is read.
        for second in stride(from: 0, to: 10 * hour, by: 7) {
            let reading = clock.reading(now: at(second), shared: second * 1_000_000, own: 0)
            #expect(reading >= last)
            #expect(clock.lead(over: second * 1_000_000, now: at(second)) > 0)
            last = reading
        }
        let end = 10 * hour + 1
        last = clock.reading(now: at(end), shared: end * 1_000_000, own: 0)
        #expect(last == end * 1_000_000)
    }

    @Test func `very frequent readings of the log clock lose no time to rounding`() {
        var clock = LogClock()
        clock.applied(through: 1_000_000_000, now: start, isLeader: false)
        // The readings are a third of a microsecond apart.
        for step in 0..<30_000 as Range<UInt64> {
            let now = NodeInstant(nanoseconds: step * 333)
            _ = clock.reading(now: now, shared: 5, own: 0)
        }
        let end = clock.reading(now: NodeInstant(nanoseconds: 10_000_000), shared: 5, own: 0)
        #expect(end == 1_000_009_000)
    }

    @Test func `applying its own entries after a delay does not set a leader's log clock back`() {
        var clock = LogClock()
        clock.applied(through: 1_000_000, now: start, isLeader: false)
        for step in 1...100 as ClosedRange<UInt64> {
            let stamp = clock.reading(now: at(step), shared: nil, own: 0)
            #expect(stamp == (step + 1) * 1_000_000)
            let committed = at(step).advanced(byNanoseconds: 500_000_000)
            clock.applied(through: stamp, now: committed, isLeader: true)
        }
    }
}
