import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import TestSupport
import Testing

@testable import Node
@testable import Replica

/// A leader has committed a follower's write, and gets to apply it only when its successor leads.
@Suite struct LastAnswerTests {
    @Test func `comes from a leader that is no member any more`() async throws {
        try await expectAnswer { id in
            .change(.remove(id), expecting: nil)
        } goOn: { old in
            await old.ask { $0.step(.backlog(0)) }
        }
    }

    @Test func `comes before that leader stops`() async throws {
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
        // A former leader is heard out for an election timeout, which no slow machine shall use up.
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
            // A removal ends connections at the first tick at which it is known to be committed.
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
