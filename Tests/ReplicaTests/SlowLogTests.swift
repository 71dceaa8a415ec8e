import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// One node's log writes are delayed, or never finish.
struct SlowLogTests {
    private var cluster: TestCluster
    private let leader: NodeID

    init() throws {
        cluster = try TestCluster(3)
        leader = try cluster.electLeader()
        cluster.run(ticks: 10)
    }

    private mutating func answerAtOnce(_ name: String, at node: NodeID) throws -> Answer {
        let token = cluster.submit(.item(name), id: name, at: node)
        cluster.settle()
        guard let result = cluster.verdicts[token] else { throw MissingValue() }
        return try unwrap(result.answer)
    }

    private mutating func takeSealed() -> [Position]? {
        cluster.nodes[leader]?.takeSealed().map(\.transaction)
    }

    @Test
    mutating func
        `rule 29: a leader answers before its own log sync, but writes the database after it`()
        throws
    {
        let logged = try answerAtOnce("tea", at: leader).position
        cluster.nodes[leader]?.seal()
        cluster.stallLog(of: leader)
        let ahead = try answerAtOnce("coffee", at: leader).position
        cluster.nodes[leader]?.seal()
        let early = takeSealed()
        #expect(early == [logged])
        #expect(cluster.nodes[leader]?.takenThrough.rawValue == logged.rawValue)
        #expect(cluster.nodes[leader]?.entriesAheadOfLog == 1)
        cluster.releaseLog(of: leader)
        let late = takeSealed()
        #expect(late == [ahead])
        #expect(cluster.nodes[leader]?.takenThrough.rawValue == ahead.rawValue)
        #expect(cluster.nodes[leader]?.entriesAheadOfLog == 0)
    }

    @Test
    mutating func
        `rule 18: when the leader's log stalls, leadership moves and no write waits or fails`()
        throws
    {
        cluster.stallLog(of: leader)
        for number in 0..<100 {
            _ = try answerAtOnce("item-\(number)", at: cluster.ids[number % 3])
            cluster.run(ticks: 1)
        }
        #expect(cluster.followers.contains(leader))
    }
}
