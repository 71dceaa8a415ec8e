import Ledger
import LedgerMachine
import NIOCore
import NodeInterface
import Raft
import Replica
import TestSupport
import Testing

@testable import Node

/// Tests of real nodes that recall allotments from a store agent, whose part the test plays.
@Suite(.serialized) struct RecallTests {
    private static let store = LocationID(unchecked: "s1")
    private static let tea = SKU(unchecked: "tea")

    private static func report(_ facts: [SubmittedFact] = []) -> Command {
        .submitFacts(
            SubmitFacts(
                location: store,
                epoch: 1,
                firstSequence: 1,
                previousHash: .start,
                facts: facts,
                completeThrough: LogTime(microseconds: 1)
            )
        )
    }

    private func shown(_ cluster: NodeCluster, at id: NodeID) async throws -> Availability {
        let read = try await cluster.node(id).read([Self.tea])
        return Availability(read.value[0], at: Self.store, watermark: read.stamp.watermark)
    }

    /// Allots five units of tea to a connected agent, and returns a follower.
    private func connect(_ cluster: NodeCluster) async throws -> NodeID {
        let leader = try await cluster.leader()
        try await cluster.fill(5, at: leader)
        try await cluster.commit(
            .registerStore(
                RegisterStore(location: Self.store, instance: Reference(unchecked: "a"))
            ),
            at: leader
        )
        try await cluster.commit(
            .grantAllotment(
                GrantAllotment(
                    location: Self.store,
                    epoch: 1,
                    lines: [ItemLine(sku: Self.tea, quantity: 5)]
                )
            ),
            at: leader
        )
        let follower = try #require(cluster.ids.first { $0 != leader })
        try await eventually("the store is connected") {
            try await cluster.commit(Self.report(), at: leader)
            try await cluster.catchUp(follower)
            return try await shown(cluster, at: follower).isConnected
        }
        return follower
    }

    private func recalled(_ cluster: NodeCluster, at id: NodeID) async throws -> Quantity? {
        try await cluster.node(id).ask { loop in
            let key = LevelKey(location: LocationKey(1), item: ItemKey(1))
            return try? loop.core.machine.state.agentAllotment(key)?.allotment.recalled
        }
    }

    @Test func `holds wait for a store to return its allotment, without blocking other requests`()
        async throws
    {
        try await NodeCluster.run {
            $0.limits.recallMilliseconds = 20_000
            $0.limits.storeSilenceMilliseconds = 600_000
        } _: { cluster in
            let follower = try await connect(cluster)
            let before = try await shown(cluster, at: follower)
            #expect(before.available == 5 && before.guaranteed == 0)
            async let first = cluster.commit(.reserve("first", 3, "tea"), at: follower)
            async let second = cluster.commit(.reserve("second", 2, "tea"), at: follower)
            try await eventually("the recall is in the log") {
                try await recalled(cluster, at: follower) == 5
            }
            try await cluster.commit(.item("cup"), at: follower)

            let all = ReturnAllotment(lines: [
                StockLine(sku: Self.tea, location: Self.store, quantity: 5)
            ])
            let fact = SubmittedFact(
                hash: FactHash(words: (1, 1, 1, 1)),
                claimedTime: LogTime(microseconds: 1),
                content: .known(Fact(command: .returnAllotment(all), rightsEpoch: 1))
            )
            try await cluster.commit(Self.report([fact]), at: follower)
            let answers = try await [first, second]
            #expect(answers.allSatisfy { !$0.outcome.isRefusal })
            try await cluster.expectEqualDigests()
        }
    }

    @Test func `a store that ignores a recall is named in the refusal, and shown as offline`()
        async throws
    {
        try await NodeCluster.run {
            $0.limits.storeSilenceMilliseconds = 600_000
        } _: { cluster in
            let follower = try await connect(cluster)
            let answer = try await cluster.commit(.reserve("first", 3, "tea"), at: follower)
            var line = Shortage(sku: Self.tea, location: Self.store, requested: 3, available: 0)
            line.unreachable = 5
            #expect(answer.outcome == .refused(.insufficientStock([line])))
            for id in cluster.ids {
                try await cluster.catchUp(id)
                try await eventually("\(id) shows the store as offline") {
                    try await !shown(cluster, at: id).isConnected
                }
                #expect(try await shown(cluster, at: id).available == 5)
            }
        }
    }

    @Test func `the leader disconnects a silent store, even after a cluster restart`() async throws
    {
        try await NodeCluster.run {
            $0.limits.storeSilenceMilliseconds = 3_000
        } _: { cluster in
            let follower = try await connect(cluster)
            for id in cluster.ids { await cluster.stop(id) }
            for id in cluster.ids { try await cluster.start(id) }
            try await cluster.catchUp(follower)
            try await eventually("the store is offline") {
                try await !shown(cluster, at: follower).isConnected
            }
        }
    }
}
