import Bytes
import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// A deliberate leadership transfer should be invisible to clients.
@Suite struct `Requests while leadership moves` {
    @Test
    func `a write submitted during a leadership transfer waits and is answered by the next leader`()
        throws
    {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let next = try #require(cluster.followers.first)
        cluster.order(.transferLeadership(to: next), at: old)
        #expect(cluster.nodes[old]?.raftStatus.transferTarget == next)
        let token = cluster.submit(.item("tea"), id: "meanwhile", at: old)
        cluster.run(ticks: 100)
        #expect(cluster.leader == next)
        #expect(try !#require(cluster.answer(token)).outcome.isRefusal)
    }

    @Test func `pending writes commit before leadership moves, even if most disks are stalled`()
        throws
    {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let (next, third) = (cluster.followers[0], cluster.followers[1])
        cluster.stallLog(of: old)
        cluster.stallLog(of: third)
        let token = cluster.submit(.item("tea"), id: "before", at: old)
        cluster.settle()
        cluster.order(.transferLeadership(to: next), at: old)
        cluster.run(ticks: 5)
        cluster.releaseLog(of: old)
        #expect(cluster.leader == next)
        #expect(cluster.answer(token) != nil)
    }

    @Test(arguments: [true, false])
    func `after a transfer the old leader answers its committed writes if it can apply them`(
        goesOn: Bool
    ) throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let next = cluster.followers[0]
        cluster.step(old, .backlog(.pausing))
        let token = cluster.submit(.item("tea"), id: "before", at: old)
        cluster.settle()
        cluster.order(.transferLeadership(to: next), at: old)
        cluster.run(ticks: 5)
        #expect(cluster.leader == next)
        #expect(cluster.nodes[old]?.owesLastAnswers == true)
        cluster.step(old, .backlog(goesOn ? 0 : .pausing))
        cluster.run(ticks: 60)
        #expect(cluster.nodes[old]?.owesLastAnswers == false)
        if goesOn {
            #expect(cluster.answer(token) != nil)
        } else {
            #expect(cluster.verdicts[token] == .unknown)
        }
    }

    @Test(arguments: 0..<16 as Range<UInt64>)
    func `writes sent to any node during a leadership change are all executed once and in order`(
        seed: UInt64
    ) throws {
        var random = SplitMix64(seed: seed)
        var cluster = try TestCluster(seed % 4 < 2 ? 3 : 5)
        let old = try cluster.electLeader()
        for id in cluster.ids where random.next() % 4 > 0 {
            cluster.delays[id] = random.next() % 4 * TestCluster.tick
        }
        let isRemoved = seed.isMultiple(of: 2)
        let leave: AdminRequest =
            isRemoved ? .change(.remove(old), expecting: nil) : .transferLeadership(to: nil)
        var tokens: [NodeID: [SubmitToken]] = [:]
        for round in 0..<50 {
            if round == 10 { cluster.order(leave, at: old) }
            for id in cluster.ids where id != old || !isRemoved {
                let token = cluster.submit(.item("tea"), id: "\(id)-\(round)", at: id)
                tokens[id, default: []].append(token)
            }
            cluster.run(ticks: 1)
        }
        cluster.run(ticks: 20)
        #expect(cluster.leader != old)
        for tokens in tokens.values {
            let answers = tokens.compactMap(cluster.answer)
            #expect(answers.count == tokens.count)
            #expect(answers.allSatisfy { !$0.replayed })
            #expect(answers.map(\.position) == answers.map(\.position).sorted())
        }
    }

    /// Three writes are forwarded, and the second is lost on its way.
    @Test func `a write that the old leader refused is retried only if that keeps writes in order`()
        throws
    {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let (next, third) = (cluster.followers[0], cluster.followers[1])
        let tokens = (0..<3).map { cluster.submit(.item("tea"), id: "r\($0)", at: third) }
        cluster.flush(third)
        let forwards = cluster.inbox.filter {
            if case .peer(.forward, _) = $0.input { true } else { false }
        }
        cluster.inbox = [forwards[0], forwards[2]]
        cluster.order(.transferLeadership(to: next), at: old)
        cluster.settle()
        #expect(cluster.leader == next)
        #expect(cluster.nodes[third]?.answeringLeader == old)
        let later = cluster.submit(.item("tea"), id: "later", at: third)
        cluster.run(ticks: 30)
        #expect(cluster.verdicts[tokens[0]] == .noLeader)
        #expect(cluster.verdicts[tokens[1]] == .unknown)
        let last = try #require(cluster.answer(tokens[2]))
        #expect(try #require(cluster.answer(later)).position > last.position)
        #expect(cluster.nodes[third]?.answeringLeader == next)
    }

    @Test func `a leader that was removed from the cluster refuses new writes at once`() throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        cluster.order(.change(.remove(old), expecting: nil), at: old)
        cluster.run(ticks: 5)
        let token = cluster.submit(.item("tea"), id: "late", at: old)
        cluster.settle()
        #expect(cluster.verdicts[token] == .noLeader)
    }

    @Test func `writes forwarded to a silent leader become unknown once another leader is elected`()
        throws
    {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        cluster.cut.insert(old)
        let tokens = cluster.followers.map { cluster.submit(.item("tea"), id: "\($0)", at: $0) }
        _ = try cluster.electLeader()
        #expect(tokens.allSatisfy { cluster.verdicts[$0] == .unknown })
    }

    /// The election that a transfer starts can finish before the old leader's reply to the transfer request arrives.
    @Test(arguments: [true, false], [true, false])
    func `a follower waits only briefly for the old leader's reply to a transfer request`(
        isAtTarget: Bool,
        arrives: Bool
    ) throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let next = cluster.followers[0]
        let requested = cluster.followers[isAtTarget ? 0 : 1]
        let token = AdminToken(rawValue: 1_000_000)
        let deadline = cluster.now.advanced(byNanoseconds: 60_000_000_000)
        cluster.step(
            requested,
            .administer(token, .transferLeadership(to: next), deadline: deadline)
        )
        cluster.flush(requested)
        while let (id, input) = cluster.inbox.popLast() { cluster.step(id, input) }
        cluster.flush(old)
        let place = cluster.inbox.firstIndex {
            if case .peer(.adminReply, _) = $0.input { true } else { false }
        }
        let reply = cluster.inbox.remove(at: try #require(place))
        cluster.run(ticks: 20)
        #expect(cluster.leader == next)
        if arrives { cluster.step(reply.to, reply.input) }
        cluster.run(ticks: 100)
        #expect(cluster.admin[token] == (arrives ? .transferring(to: next) : .unknown))
    }
}

extension TestCluster {
    /// Has the leader start an admin request, without delivering any of the resulting messages.
    fileprivate mutating func order(_ request: AdminRequest, at leader: NodeID) {
        let deadline = now.advanced(byNanoseconds: 2_000_000_000)
        step(leader, .administer(AdminToken(rawValue: 1_000_000), request, deadline: deadline))
        flush(leader)
    }

    fileprivate func answer(_ token: SubmitToken) -> Answer? {
        verdicts[token]?.answer
    }
}
