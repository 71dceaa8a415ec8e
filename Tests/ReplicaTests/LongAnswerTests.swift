import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// Answers that a follower looks up itself, because they are too large for the leader to send.
struct LongAnswerTests {
    private var cluster: TestCluster
    private let leader: NodeID
    private let follower: NodeID
    private let shop = String(repeating: "s", count: 64)

    init() throws {
        cluster = try TestCluster(3)
        leader = try cluster.electLeader()
        cluster.run(ticks: 20)
        follower = try #require(cluster.followers.first)
    }

    /// Creates a hold with `lines` lines, and returns a small batch whose answer repeats that hold `count` times.
    private mutating func extensions(_ count: Int, lines: Int) -> Command {
        let skus = (0..<lines).map { String(repeating: "x", count: 60) + "\($0)" }
        let lines = skus.map { StockLine($0, shop, 1) }
        let id = ReservationID(unchecked: "hold")
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "c1"))
        let hold = Reserve(reservation: id, owner: owner, lines: lines, ttl: Milliseconds(60_000))
        let commands =
            [.place(shop)] + skus.map(Command.item) + [
                .receive(Receive(lines: lines)), .reserve(hold),
            ]
        for (number, command) in commands.enumerated() {
            _ = cluster.submit(command, id: "before-\(number)", at: leader)
        }
        cluster.settle()
        let extend = Command.extend(Extend(reservation: id, ttl: Milliseconds(90_000)))
        return .batch(Batch(commands: Array(repeating: extend, count: count)))
    }

    @Test(arguments: [
        (count: 100, lines: 330, isCongested: false, isSent: false),
        (count: 3, lines: 330, isCongested: false, isSent: false),
        (count: 1, lines: 20, isCongested: true, isSent: false),
        (count: 1, lines: 20, isCongested: false, isSent: true),
        (count: 1, lines: 1, isCongested: true, isSent: true),
    ])
    mutating func
        `an answer too large to send is delivered once the follower has applied the entry`(
            _ trial: (count: Int, lines: Int, isCongested: Bool, isSent: Bool)
        ) throws
    {
        let command = extensions(trial.count, lines: trial.lines)
        cluster.isCongested = trial.isCongested
        cluster.step(follower, .backlog(.pausing))
        let token = cluster.submit(command, id: "long", at: follower)
        cluster.run(ticks: 3)
        #expect((cluster.verdicts[token] != nil) == trial.isSent)
        cluster.step(follower, .backlog(0))
        cluster.settle()
        var expected = try #require(cluster.execute(command, id: "long", at: leader)?.answer)
        #expect(expected.replayed && !expected.outcome.isRefusal)
        expected.replayed = false
        #expect(cluster.verdicts[token] == .answered(expected))
        #expect(cluster.nodes[follower]?.requestsInFlight == 0)
    }

    @Test
    mutating func
        `an answer that a follower looks up for a repeated request is marked as replayed`() throws
    {
        let command = extensions(1, lines: 20)
        cluster.isCongested = true
        var first = try #require(cluster.execute(command, id: "long", at: follower)?.answer)
        #expect(!first.replayed)
        first.replayed = true
        #expect(cluster.execute(command, id: "long", at: follower)?.answer == first)
    }

    @Test
    mutating func `a large answer that the follower cannot look up before the deadline is unknown`()
    {
        let command = extensions(1, lines: 20)
        cluster.isCongested = true
        cluster.step(follower, .backlog(.pausing))
        let token = cluster.submit(command, id: "long", at: follower, timeout: 100_000_000)
        cluster.run(ticks: 25)
        #expect(cluster.verdicts.removeValue(forKey: token) == .unknown)
        cluster.step(follower, .backlog(0))
        cluster.settle()
        #expect(cluster.verdicts[token] == nil)
        #expect(cluster.nodes[follower]?.awaitedAnswers.isEmpty == true)
    }
}
