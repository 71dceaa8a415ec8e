import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import TestSupport
import Testing

@testable import Node
@testable import Replica

/// Tests of a forwarded write that a leader commits, but applies only after its successor has taken over.
@Suite struct LastAnswerTests {
    @Test func `a removed leader still answers a forwarded write that it committed`() async throws {
        try await expectAnswer { id in
            .change(.remove(id), expecting: nil)
        } goOn: { old in
            await old.ask { $0.step(.backlog(0)) }
        }
    }

    @Test func `a former leader answers a forwarded write that it committed before it shuts down`()
        async throws
    {
        try await expectAnswer { _ in
            .transferLeadership(to: nil)
        } goOn: { old in
            await withCheckedContinuation { continuation in
                old.onLoop { loop in
                    loop.stop(by: .now() + .seconds(30)) { continuation.resume() }
                    loop.step(.backlog(0))
                }
            }
        }
    }

    private func expectAnswer(
        after leaving: (NodeID) -> AdminRequest,
        goOn: (ReplicaNode) async -> Void
    ) async throws {
        // Followers wait one election timeout for a former leader's answers, so make that long enough for slow
        // machines.
        try await NodeCluster.run {
            $0.limits.electionTicks = 3_000
        } _: { cluster in
            let id = try await electAtOnce(in: cluster)
            let others = cluster.ids.filter { $0 != id }
            let (old, follower) = try await (cluster.node(id), cluster.node(others[0]))
            try await cluster.fill(1, at: id)

            // The node reports its real backlog whenever that changes, which would end a pause that began earlier.
            try await eventually("applying is paused") {
                await old.ask { loop in
                    guard loop.writeBack.backlog == 0 else { return false }
                    loop.step(.backlog(loop.limits.backlogMax))
                    return true
                }
            }
            async let result = cluster.submit(.receive(1, "tea", at: "s1"), at: others[0])
            try await eventually("the write is proposed") {
                await old.ask { loop in
                    loop.core.pending.contains { if case .peer = $0.origin { true } else { false } }
                }
            }
            old.administer(leaving(id), deadline: .now() + .seconds(30)) { _ in }
            try await eventually("another node leads") {
                follower.status.leader.map(others.contains) ?? false
            }
            // A removed node is disconnected at the first tick after its removal is known to be committed.
            try await cluster.catchUp(others[0])
            await follower.ask { $0.connections.dialPeersIfChanged($0.core.raftStatus) }
            await goOn(old)
            #expect(try await result.answer != nil)
        }
    }

    private func electAtOnce(in cluster: NodeCluster) async throws -> NodeID {
        for id in cluster.ids {
            try await eventually("\(id) reaches the others") {
                try await cluster.node(id).ask { loop in
                    cluster.ids.allSatisfy { $0 == id || loop.network.version(of: $0) != nil }
                }
            }
        }
        try await cluster.node(cluster.ids[0]).ask { $0.core.stepRaft(.manual(.campaign)) }
        return try await cluster.leader()
    }
}
