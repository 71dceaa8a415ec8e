import Bytes
import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// Clients needn't notice that leadership is handed over on purpose.
@Suite struct `Requests while leadership moves` {
    @Test func `wait for the next leader`() throws {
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

    @Test func `are committed before it does, though only the successor's disk is quick`() throws {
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
    func `are answered by the old leader, unless it applies no more`(goesOn: Bool) throws {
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
    func `are all done, once and in their order, wherever they come in`(seed: UInt64) throws {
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

    /// Of three that were forwarded, nothing is heard of the second.
    @Test func `go to the next leader only where no later one may be done first`() throws {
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

    @Test func `are sent elsewhere at once by a leader that was removed`() throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        cluster.order(.change(.remove(old), expecting: nil), at: old)
        cluster.run(ticks: 5)
        let token = cluster.submit(.item("tea"), id: "late", at: old)
        cluster.settle()
        #expect(cluster.verdicts[token] == .noLeader)
    }

    @Test func `don't wait for the last word of a leader that was silent`() throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        cluster.cut.insert(old)
        let tokens = cluster.followers.map { cluster.submit(.item("tea"), id: "\($0)", at: $0) }
        _ = try cluster.electLeader()
        #expect(tokens.allSatisfy { cluster.verdicts[$0] == .unknown })
    }

    /// The election that a transfer begins may be quicker than the answer of the leader that began it.
    @Test(arguments: [true, false], [true, false])
    func `hear the old leader out, but not for long`(isAtTarget: Bool, arrives: Bool) throws {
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
    /// Has a leader begin what an admin asks; nothing is delivered yet.
    fileprivate mutating func order(_ request: AdminRequest, at leader: NodeID) {
        let deadline = now.advanced(byNanoseconds: 2_000_000_000)
        step(leader, .administer(AdminToken(rawValue: 1_000_000), request, deadline: deadline))
        flush(leader)
    }

    fileprivate func answer(_ token: SubmitToken) -> Answer? {
        verdicts[token]?.answer
    }
}
