import Ledger
import Raft
import Testing

@testable import Node
@testable import Replica

/// Answers that a follower looks up for itself, since they are too long for the way from the leader.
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
        cluster.step(leader, .peerConnected(follower, version: PeerMessage.versions.upperBound))
    }

    /// Gives a short command whose answer has a hold of so many lines so many times.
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
        (count: 100, lines: 330, isCongested: false, version: 13, isSent: false),
        (count: 3, lines: 330, isCongested: false, version: 13, isSent: false),
        (count: 1, lines: 20, isCongested: true, version: 13, isSent: false),
        (count: 1, lines: 20, isCongested: false, version: 13, isSent: true),
        (count: 1, lines: 1, isCongested: true, version: 13, isSent: true),
        (count: 1, lines: 20, isCongested: true, version: 12, isSent: true),
    ])
    mutating func `what isn't sent is told once the follower has applied it`(
        _ trial: (count: Int, lines: Int, isCongested: Bool, version: Int, isSent: Bool)
    ) throws {
        let command = extensions(trial.count, lines: trial.lines)
        cluster.isCongested = trial.isCongested
        cluster.step(leader, .peerConnected(follower, version: UInt16(trial.version)))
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

    @Test mutating func `a replay says that it is one`() throws {
        let command = extensions(1, lines: 20)
        cluster.isCongested = true
        var first = try #require(cluster.execute(command, id: "long", at: follower)?.answer)
        #expect(!first.replayed)
        first.replayed = true
        #expect(cluster.execute(command, id: "long", at: follower)?.answer == first)
    }

    @Test mutating func `a follower that doesn't get there in time says that it doesn't know`() {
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
