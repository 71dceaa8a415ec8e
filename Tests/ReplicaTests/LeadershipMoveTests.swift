import Ledger
import Raft
import Testing

@testable import Replica

/// Clients needn't notice that leadership is handed over on purpose.
@Suite struct `Requests while leadership moves` {
    @Test func `wait for the next leader`() throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let next = try #require(cluster.followers.first)
        let deadline = cluster.now.advanced(byNanoseconds: 2_000_000_000)
        let order = AdminRequest.transferLeadership(to: next)
        cluster.step(
            old,
            .administer(AdminToken(rawValue: 1_000_000), order, deadline: deadline)
        )
        cluster.flush(old)
        #expect(cluster.nodes[old]?.raftStatus.transferTarget == next)
        let token = cluster.submit(.item("tea"), id: "meanwhile", at: old)
        cluster.run(ticks: 100)
        #expect(cluster.leader == next)
        guard case .result(.answered(let answer)) = cluster.verdicts[token] else {
            Issue.record("it got \(String(describing: cluster.verdicts[token]))")
            return
        }
        #expect(!answer.outcome.isRefusal)
    }

    /// The election that a transfer begins may be quicker than the answer of the leader that began it.
    @Test(arguments: [true, false], [true, false])
    func `hear the old leader out, but not for long`(isAtTarget: Bool, arrives: Bool) throws {
        var cluster = try TestCluster(3)
        let old = try cluster.electLeader()
        let next = cluster.followers[0]
        let asked = cluster.followers[isAtTarget ? 0 : 1]
        let token = AdminToken(rawValue: 1_000_000)
        let deadline = cluster.now.advanced(byNanoseconds: 60_000_000_000)
        cluster.step(asked, .administer(token, .transferLeadership(to: next), deadline: deadline))
        cluster.flush(asked)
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
