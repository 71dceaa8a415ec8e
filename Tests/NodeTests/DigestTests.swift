import Dispatch
import Ledger
import NIOCore
import NIOPosix
import NodeInterface
import Raft
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests that no caller waits for a digest that will never be computed.
struct DigestTests {
    @Test func `a request for a digest of a past position fails at once if the node has none`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            _ = try await cluster.leader()
            let first = try await cluster.digest("n1", at: nil)
            #expect(try await cluster.digest("n1", at: first.position) == first)

            // Request a digest of a future position, which then turns out to be a command rather than a boundary.
            let next = Position(first.position.rawValue + 1)
            async let isLacked = cluster.lacksDigest("n1", at: next)
            try await cluster.fill(3, at: "n1")
            #expect(try await isLacked)
            #expect(try await cluster.lacksDigest("n1", at: next))

            let node = try await cluster.node("n1")
            try await eventually("the database has stored everything") { node.status.stored > next }
            await cluster.stop("n1")
            try await cluster.start("n1")
            _ = try await cluster.leader()
            #expect(try await cluster.lacksDigest("n1", at: first.position))
        }
    }

    @Test func `a new digest boundary is written only after the previous digest has finished`()
        async throws
    {
        try await NodeCluster.run(1) {
            $0.limits.databaseStallMilliseconds = 60_000
        } _: { cluster in
            _ = try await cluster.leader()
            let node = try await cluster.node("n1")
            let isOver = DispatchSemaphore(value: 0)
            defer { isOver.signal() }
            node.database.readers.submit { _ in isOver.wait() }
            async let first = cluster.digest("n1", at: nil)
            try await eventually("the first digest's boundary is applied") {
                await node.ask { !$0.writeBack.digests.inFlight.isEmpty }
            }
            let second = Mutex<LedgerDigest?>(nil)
            node.digest(at: nil, deadline: .now() + .seconds(60)) { result in
                second.withLock { $0 = try? result.get() }
            }
            let write = try #require(try await cluster.submit(.item("tea"), at: "n1").answer)
            isOver.signal()
            try await eventually("the second is done") { second.withLock { $0 != nil } }
            #expect(try await first.position < write.position)
            #expect(try #require(second.withLock { $0 }).position > write.position)
        }
    }
}
