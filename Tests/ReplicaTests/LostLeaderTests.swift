import Raft
import Testing

@testable import Node
@testable import Replica

/// When the leader is lost, a request at a follower waits only until there is a new leader.
struct LostLeaderTests {
    private var cluster: TestCluster
    private let leader: NodeID
    private let follower: NodeID

    init() throws {
        cluster = try TestCluster(3)
        leader = try cluster.electLeader()
        cluster.run(ticks: 20)
        follower = try unwrap(cluster.followers.first)
    }

    private mutating func read() -> ReadTicket {
        let ticket = ReadTicket(rawValue: 1)
        let deadline = cluster.now.advanced(byNanoseconds: 1_000_000_000)
        cluster.step(follower, .read(ticket, .quorumRound, deadline: deadline))
        cluster.settle()
        return ticket
    }

    @Test
    mutating func `a write at a follower that has lost its leader is answered by the next leader`()
    {
        cluster.kill(leader, noticed: 1)
        #expect(cluster.execute(.item("tea"), id: "q1", at: follower)?.answer != nil)
    }

    @Test(arguments: [true, false])
    mutating func `a write at a follower is answered once its silent leader returns or is replaced`(
        isBack: Bool
    ) {
        cluster.cut = [leader]
        cluster.run(ticks: 11)
        let token = cluster.submit(.item("tea"), id: "q1", at: follower)
        cluster.run(ticks: 1)
        if isBack { cluster.cut = [] }
        cluster.run(ticks: isBack ? 5 : 150)
        guard case .answered = cluster.verdicts[token] else {
            Issue.record("not answered: \(String(describing: cluster.verdicts[token]))")
            return
        }
    }

    @Test
    mutating func
        `an admin request at a follower that has lost its leader is answered by the next leader`()
    {
        cluster.kill(leader, noticed: 1)
        let result = cluster.administer(.change(.remove("n9"), expecting: nil), at: follower)
        guard case .refused = result else {
            Issue.record("not answered: \(String(describing: result))")
            return
        }
    }

    @Test
    mutating func
        `requests that arrive while the leader is disconnected are sent once it reconnects`()
    {
        cluster.kill(leader, noticed: 1)
        let token = cluster.submit(.item("tea"), id: "q1", at: follower)
        let ticket = read()
        cluster.run(ticks: 4)
        (cluster.cut, cluster.disconnected) = ([], [])
        cluster.run(ticks: 1)
        guard case .answered = cluster.verdicts[token] else {
            Issue.record("not answered: \(String(describing: cluster.verdicts[token]))")
            return
        }
        #expect(cluster.reads[ticket] == .ready)
    }

    @Test
    mutating func `a read whose query to the leader was lost is retried with the next leader`()
        throws
    {
        cluster.cut = [leader]
        let ticket = read()
        _ = try cluster.electLeader()
        cluster.run(ticks: 2)
        #expect(cluster.reads[ticket] == .ready)
    }

    @Test mutating func `a read is retried when the connection from the leader is interrupted`() {
        cluster.cut = [leader]
        let ticket = read()
        cluster.cut = []
        cluster.step(follower, .peerInterrupted(leader))
        cluster.settle()
        #expect(cluster.reads[ticket] == .ready)
    }

    @Test mutating func `a leader that can't be dialled is replaced before the election timeout`() {
        cluster.kill(leader, noticed: 2)
        cluster.run(ticks: 24)
        #expect(cluster.leader != nil)
    }

    @Test mutating func `connections that break occasionally and recover cause no election`() {
        let term = cluster.nodes[leader]?.raftStatus.term
        for _ in 0..<20 {
            cluster.kill(leader, noticed: 1)
            cluster.run(ticks: 10)
            (cluster.cut, cluster.disconnected) = ([], [])
            cluster.run(ticks: 10)
        }
        #expect(cluster.nodes[follower]?.raftStatus.term == term)
    }

    @Test mutating func `one follower that can't dial the leader causes no election`() {
        let term = cluster.nodes[leader]?.raftStatus.term
        for _ in 0..<300 {
            for _ in 0..<2 { cluster.step(follower, .peerUnreachable(leader)) }
            cluster.run(ticks: 1)
        }
        #expect(cluster.nodes[follower]?.raftStatus.term == term)
    }
}
