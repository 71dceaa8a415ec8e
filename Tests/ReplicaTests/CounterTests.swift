import Raft
import Replica
import Testing

/// A state machine that knows nothing of the ledger: a command is one byte to add, and the reply is the new total.
private struct Counter: StateMachine {
    var total = 0

    mutating func apply(_ entries: [Entry], at offset: Int) -> ApplyResult<Int> {
        guard entries[offset].kind == .command else { return ApplyResult() }
        total += Int(entries[offset].payload[0])
        return ApplyResult(output: total)
    }

    func seal(term: UInt64, membership: [UInt8]) -> Int { total }
    static func encode(_ total: Int) -> [UInt8] { Array("\(total)".utf8) }
    static func decode(_ bytes: [UInt8]) -> Int? { Int(String(decoding: bytes, as: UTF8.self)) }
}

/// A minimal driver for three replicas, which only ticks, completes log writes and delivers messages.
private struct Counters {
    let ids: [NodeID] = ["n1", "n2", "n3"]
    var nodes: [NodeID: ReplicaCore<Counter>] = [:]
    var results: [WriteResult<Int>] = []
    private var now = NodeInstant(nanoseconds: 1_000_000_000)

    init() throws {
        for (seed, id) in ids.enumerated() {
            nodes[id] = try ReplicaCore(
                settings: ReplicaSettings(
                    raft: RaftConfiguration(id: id, electionTicks: 30, heartbeatTicks: 5)
                ),
                restoring: RestoredState(configuration: Configuration(voters: ids) ?? .empty),
                appliedIn: 0,
                seed: UInt64(seed),
                machine: Counter()
            )
        }
    }

    var leader: NodeID? { ids.first { nodes[$0]?.isLeader == true } }

    mutating func add(_ amounts: [UInt8], at id: NodeID) {
        let deadline = now.advanced(byNanoseconds: 10_000_000_000)
        let write = Write(
            SubmitToken(rawValue: UInt64(results.count)),
            commands: amounts.map { [$0] },
            deadline: deadline
        )
        nodes[id]?.step(.submit(write), now: now)
        run()
    }

    /// Lets two seconds pass.
    mutating func run() {
        for _ in 0..<200 {
            now = now.advanced(byNanoseconds: 10_000_000)
            for id in ids { turn(id) }
        }
    }

    private mutating func turn(_ id: NodeID) {
        var effects = ReplicaEffects<Int>()
        nodes[id]?.step(.tick, now: now)
        nodes[id]?.replicate(now: now, wallMicroseconds: now.nanoseconds / 1_000, into: &effects)
        nodes[id]?.conclude(now: now, into: &effects)
        for batch in effects.persist { nodes[id]?.step(.storageDone(batch.ticket), now: now) }
        for envelope in effects.send { nodes[envelope.to]?.step(.raft(envelope), now: now) }
        for (peer, message) in effects.peerMessages {
            nodes[peer]?.step(.peer(message, from: id), now: now)
        }
        results += effects.verdicts.map(\.result)
    }
}

@Suite struct CounterTests {
    @Test
    func `ReplicaCore replicates a counter, including forwarded writes and a change of leader`()
        throws
    {
        var cluster = try Counters()
        cluster.run()
        let leader = try #require(cluster.leader)
        let follower = try #require(cluster.ids.first { $0 != leader })
        cluster.add([1, 2], at: leader)
        cluster.add([10], at: follower)
        cluster.nodes[leader] = nil
        cluster.run()
        cluster.add([100], at: follower)
        #expect(cluster.results == [.answered(1), .answered(3), .answered(13), .answered(113)])
        #expect(cluster.nodes.values.map(\.machine.total) == [113, 113])
    }
}
