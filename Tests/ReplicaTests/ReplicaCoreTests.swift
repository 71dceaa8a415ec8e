import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

@Suite struct `A replica answers requests` {
    func stocked(_ count: Int = 3) throws -> TestCluster {
        var cluster = try TestCluster(count)
        let leader = try cluster.electLeader()
        for (index, command) in [
            Command.item("tea"), .place("s1"), .receive(10, "tea", at: "s1"),
        ].enumerated() {
            let result = try unwrap(
                cluster.execute(command, id: "setup-\(index)", at: leader)
            )
            #expect(result.answer != nil)
        }
        return cluster
    }

    @Test(arguments: [1, 3, 5])
    func `a request at the leader is answered when a quorum has it`(count: Int) throws {
        var cluster = try stocked(count)
        let leader = try #require(cluster.leader)
        let result = cluster.execute(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: leader)
        let answer = try #require(result?.answer)
        guard case .reservation(let reservation) = answer.outcome else {
            Issue.record("not a reservation: \(answer.outcome)")
            return
        }
        #expect(reservation.state == .held)
        #expect(!answer.replayed)
    }

    @Test func `a forwarded write's outcome is unknown once the leader's connection breaks`() throws
    {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        let (requested, other) = (cluster.followers[0], cluster.followers[1])
        let token = cluster.submit(.item("cup"), id: "q1", at: requested)
        cluster.flush(requested)
        for (peer, verdict) in [(other, nil), (leader, WriteResult<Answer>.unknown)] {
            cluster.step(requested, .peerInterrupted(peer))
            cluster.flush(requested)
            #expect(cluster.verdicts[token] == verdict)
        }
    }

    @Test func `a leader holds back requests until proposalMin of them are queued, and loses none`()
        throws
    {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        cluster.proposalMin = 2
        var tokens: [SubmitToken] = []
        func answered() -> Int {
            cluster.settle()
            return tokens.count {
                if case .answered? = cluster.verdicts[$0] { true } else { false }
            }
        }
        for (number, expected) in [0, 2, 2].enumerated() {
            tokens.append(cluster.submit(.item("i\(number)"), id: "q\(number)", at: leader))
            #expect(answered() == expected)
        }
        cluster.proposalMin = 1
        #expect(answered() == 3)
    }

    @Test(arguments: [(3, [3, 3, 3, 1]), (5, [5, 5]), (0, Array(repeating: 1, count: 10))])
    func `many committed entries are applied over several turns, each limited by its time budget`(
        timeForEntries: Int,
        expected: [Int]
    ) throws {
        var cluster = try TestCluster(1)
        let leader = try cluster.electLeader()
        let before = try #require(cluster.nodes[leader]?.appliedIndex)
        let tokens = (0..<10).map { number in
            cluster.submit(.item("tea-\(number)"), id: "q\(number)", at: leader)
        }
        cluster.flush(leader)
        let written = cluster.inbox
        cluster.inbox = []
        for (id, input) in written { cluster.step(id, input) }
        var turns: [Int] = []
        repeat {
            let start = try #require(cluster.nodes[leader]?.appliedIndex)
            var time = 0
            cluster.flush(leader) {
                time += 1
                return time >= timeForEntries
            }
            turns.append(start.distance(to: try #require(cluster.nodes[leader]?.appliedIndex)))
        } while cluster.nodes[leader]?.hasMoreToApply == true
        #expect(turns == expected)
        #expect(cluster.nodes[leader]?.appliedIndex == before.advanced(by: 10))
        #expect(tokens.allSatisfy { cluster.verdicts[$0] != nil })
    }

    @Test func `a turn issues the log write for new entries once, before it applies earlier ones`()
        throws
    {
        var cluster = try TestCluster(1)
        let leader = try cluster.electLeader()
        let first = cluster.submit(.item("tea"), id: "q1", at: leader)
        cluster.flush(leader)
        for (id, input) in cluster.inbox { cluster.step(id, input) }
        _ = cluster.submit(.item("cup"), id: "q2", at: leader)
        var node = try #require(cluster.nodes[leader])
        let before = node.appliedIndex
        var effects = ReplicaEffects<Answer>()
        node.replicate(now: cluster.now, wallMicroseconds: cluster.wall, into: &effects)
        #expect(effects.persist.flatMap(\.entries).map(\.index) == [before.advanced(by: 2)])
        #expect(node.appliedIndex == before)
        effects.removeAll()
        node.conclude(now: cluster.now, into: &effects)
        #expect(effects.persist.isEmpty)
        #expect(effects.verdicts.map(\.token) == [first])
    }

    @Test func `committed entries stay unapplied until a turn in which the driver allows applying`()
        throws
    {
        var cluster = try TestCluster(1)
        let leader = try cluster.electLeader()
        let token = cluster.submit(.item("tea"), id: "q1", at: leader)
        cluster.flush(leader)
        for (id, input) in cluster.inbox { cluster.step(id, input) }
        var node = try #require(cluster.nodes[leader])
        for applying in [false, true] {
            var effects = ReplicaEffects<Answer>()
            node.replicate(now: cluster.now, wallMicroseconds: cluster.wall, into: &effects)
            node.conclude(now: cluster.now, applying: applying, into: &effects)
            #expect(effects.verdicts.map(\.token) == (applying ? [token] : []))
            #expect(node.hasMoreToApply != applying)
        }
    }

    @Test func `a request at a follower is forwarded to the leader and answered by the follower`()
        throws
    {
        var cluster = try stocked()
        let follower = try #require(cluster.followers.first)
        let result = cluster.execute(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: follower)
        #expect(result?.answer != nil)
    }

    @Test func `a request repeated at a new leader gets the original answer, marked as replayed`()
        throws
    {
        var cluster = try stocked()
        let old = try #require(cluster.leader)
        let first = try unwrap(
            cluster.execute(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: old)?.answer
        )
        cluster.cut = [old]
        let new = try cluster.electLeader()
        #expect(new != old)
        let again = try unwrap(
            cluster.execute(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: new)?.answer
        )
        #expect(again.replayed)
        #expect(again.outcome == first.outcome)
        #expect(again.position == first.position)
    }

    @Test func `rule 22: a write at an isolated leader has an unknown outcome, and is not retried`()
        throws
    {
        var cluster = try stocked()
        let old = try #require(cluster.leader)
        cluster.cut = [old]
        let token = cluster.submit(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: old)
        _ = try cluster.electLeader()
        cluster.run(ticks: 200)
        #expect(cluster.verdicts[token] == .unknown)
        cluster.cut = []
        cluster.run(ticks: 200)
        let leader = try #require(cluster.leader)
        let again = try unwrap(
            cluster.execute(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: leader)?.answer
        )
        #expect(!again.replayed, "the lost request must not have been written")
    }

    @Test func `a write forwarded to a leader that has disappeared gets an unknown outcome`() throws
    {
        var cluster = try stocked()
        let old = try #require(cluster.leader)
        let follower = try #require(cluster.followers.first)
        cluster.cut = [old]
        let token = cluster.submit(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: follower)
        _ = try cluster.electLeader()
        cluster.run(ticks: 10)
        #expect(cluster.verdicts[token] == .unknown)
    }

    @Test func `without a leader a request waits for a while, and is then refused`() throws {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        let alone = try #require(cluster.followers.first)
        cluster.cut = Set(cluster.ids.filter { $0 != alone })
        cluster.run(ticks: 200)
        cluster.cut = Set(cluster.ids)
        let token = cluster.submit(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: alone)
        cluster.run(ticks: 100)
        #expect(cluster.verdicts[token] == nil, "the request still waits for a leader")
        cluster.run(ticks: 150)
        #expect(cluster.verdicts[token] == .noLeader)
        #expect(leader != alone)
    }

    @Test func `requests beyond the queue's limit are refused as overloaded`() throws {
        var cluster = try TestCluster(3) { $0.writes.waitingBytesMax = 4 * $0.writes.quantumBytes }
        let leader = try cluster.electLeader()
        var tokens: [SubmitToken] = []
        for index in 0..<6 {
            tokens.append(cluster.submit(.item("i\(index)"), id: "q\(index)", at: leader))
        }
        cluster.settle()
        #expect(
            tokens.filter { cluster.verdicts[$0] == .overloaded }.count == 2
        )
        #expect(
            tokens.filter {
                if case .answered = cluster.verdicts[$0] { true } else { false }
            }.count == 4
        )
    }

    @Test func `a request is not answered while applying is paused, only once applying resumes`()
        throws
    {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        cluster.step(leader, .backlog(.pausing))
        let token = cluster.submit(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: leader)
        cluster.run(ticks: 20)
        #expect(cluster.verdicts[token] == nil)
        cluster.step(leader, .backlog(0))
        cluster.settle()
        guard case .answered = cluster.verdicts[token] else {
            Issue.record("not answered")
            return
        }
    }

    @Test func `a hold expires on every node though nothing else is written`() throws {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        _ = cluster.execute(.reserve("r1", 4, "tea", at: "s1", ttl: 500), id: "q1", at: leader)
        cluster.run(ticks: 100)
        for id in cluster.ids {
            let reservation = cluster.nodes[id]?.machine.state.reservation(
                ReservationID(unchecked: "r1")
            )
            #expect(reservation?.state == .expired)
        }
    }

    @Test func `a storage failure halts the node, and its pending writes get an unknown outcome`()
        throws
    {
        var cluster = try stocked()
        let leader = try #require(cluster.leader)
        let token = cluster.submit(.reserve("r1", 4, "tea", at: "s1"), id: "q1", at: leader)
        let (now, wall) = (cluster.now, cluster.wall)
        func turn() -> ReplicaEffects<Answer> {
            var effects = ReplicaEffects<Answer>()
            cluster.nodes[leader]?.replicate(now: now, wallMicroseconds: wall, into: &effects)
            cluster.nodes[leader]?.conclude(now: now, into: &effects)
            return effects
        }
        let effects = turn()
        let ticket = try #require(effects.persist.last?.ticket)
        cluster.step(leader, .storageFailed(ticket))
        let after = turn()
        #expect(after.halt != nil)
        #expect(after.send.isEmpty && after.persist.isEmpty && after.peerMessages.isEmpty)
        #expect(after.verdicts.contains { $0.token == token && $0.result == .unknown })
    }
}
