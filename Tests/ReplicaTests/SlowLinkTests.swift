import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// Messages that take much longer than an election timeout to cross their link.
struct SlowLinkTests {
    /// A slow link's rate in bytes per second, which is 3 Mbit/s.
    private static let thin: UInt64 = 375_000

    /// Returns a command of `count` receipts of about 70 kB each; the ledger refuses it, but it is replicated in full.
    private static func receipts(_ count: Int) -> Command {
        let line = StockLine(String(repeating: "x", count: 64), "shop", 1)
        let receipt = Command.receive(Receive(lines: Array(repeating: line, count: 1_000)))
        return count == 1
            ? receipt : .batch(Batch(commands: Array(repeating: receipt, count: count)))
    }

    /// Runs until a request has its verdict; returns nil if any reachable node loses its leader before then.
    private func verdict(
        of token: SubmitToken,
        in cluster: inout TestCluster
    ) -> WriteResult<Answer>? {
        let leader = cluster.leader
        for _ in 0..<2_000 where cluster.verdicts[token] == nil {
            cluster.run(ticks: 1)
            let leaders = cluster.ids.filter { !cluster.cut.contains($0) }
                .map { cluster.nodes[$0]?.raftStatus.leader }
            guard leaders.allSatisfy({ $0 == leader }) else { return nil }
        }
        return cluster.verdicts[token]
    }

    private func isAnswer(_ verdict: WriteResult<Answer>?) -> Bool {
        if case .answered = verdict { true } else { false }
    }

    @Test(arguments: [false, true], [false, true])
    func `rule 4: a large entry on a slow link is committed without a change of leader`(
        isForwarded: Bool,
        isOneDown: Bool
    ) throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let followers = cluster.followers
        if isOneDown { cluster.kill(followers[1], noticed: 1) }
        cluster.lineRate = Self.thin
        let node = isForwarded ? followers[0] : leader
        let token = cluster.submit(Self.receipts(12), id: "long", at: node)
        #expect(isAnswer(verdict(of: token, in: &cluster)))
        #expect(cluster.carriedBytes > 2 * Self.thin)
    }

    @Test func `rule 4: a leader stays while its only live follower catches up over a slow link`()
        throws
    {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let followers = cluster.followers
        cluster.kill(followers[0], noticed: 1)
        for number in 0..<12 { _ = cluster.execute(Self.receipts(1), id: "r\(number)", at: leader) }
        cluster.step(leader, .peerUnreachable(followers[0]))
        cluster.flush(leader)
        (cluster.cut, cluster.disconnected) = ([], [])
        cluster.kill(followers[1], noticed: 1)
        cluster.lineRate = Self.thin
        let token = cluster.submit(.item("tea"), id: "next", at: leader)
        #expect(isAnswer(verdict(of: token, in: &cluster)))
        // The follower's signs of life must not make the leader resend the entries again and again.
        #expect((800_000..<2_000_000).contains(cluster.carriedBytes))
    }

    @Test
    func `a leader is replaced if its link is too slow even to show progress on a large entry`()
        throws
    {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        cluster.lineRate = Self.thin / 10
        _ = cluster.submit(Self.receipts(12), id: "long", at: leader)
        cluster.run(ticks: 200)
        #expect(cluster.leader != nil && cluster.leader != leader)
    }

    @Test(arguments: [false, true])
    func `only a partly received Raft message, and no other kind, postpones an election`(
        isOfConsensus: Bool
    ) throws {
        var cluster = try TestCluster(3)
        let leader = try cluster.electLeader()
        let followers = cluster.followers
        cluster.cut = [leader]
        for _ in 0..<200 {
            for id in followers {
                cluster.step(id, .arriving(from: leader, isOfConsensus: isOfConsensus))
            }
            cluster.run(ticks: 1)
        }
        #expect((cluster.leader == nil) == isOfConsensus)
    }
}
