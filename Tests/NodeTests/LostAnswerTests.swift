import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests of a broken connection from the leader to a follower, while the leader stays in office and reachable.
@Suite struct LostAnswerTests {
    @Test func `a forwarded write fails promptly when the connection for its answer breaks`()
        async throws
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
            try await eventually("the caller gets a result") { hasEnded.withLock { $0 } }
        }
    }
}
