import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Synchronization
import TestSupport
import Testing

@testable import Node

/// The connection that brings a leader's answers breaks, while the one to it and its office last.
@Suite struct LostAnswerTests {
    @Test func `a forwarded write whose answer is lost doesn't wait for its deadline`() async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(1, at: leader)
            let follower = try await cluster.node(#require(cluster.ids.first { $0 != leader }))
            let request = Request("lost", .receive(1, "tea", at: "s1"))
            let hasEnded = Mutex(false)
            follower.onLoop { $0.network.dismiss(leader, because: "the cable is pulled") }
            follower.submit([request], deadline: .now() + .hours(1)) { _, _ in
                hasEnded.withLock { $0 = true }
            }
            try await eventually("the caller is told") { hasEnded.withLock { $0 } }
        }
    }
}
