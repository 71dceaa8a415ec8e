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

/// Nobody waits for a digest that will never come.
struct DigestTests {
    @Test func `a node says at once that it has no digest of a position behind it`() async throws {
        try await NodeCluster.run(1) { cluster in
            _ = try await cluster.leader()
            let first = try await cluster.digest("n1", at: nil)
            #expect(try await cluster.digest("n1", at: first.position) == first)

            // Asked for before it is reached, and then it is a command.
            let next = Position(first.position.rawValue + 1)
            async let isLacked = cluster.lacksDigest("n1", at: next)
            try await cluster.fill(3, at: "n1")
            #expect(try await isLacked)
            #expect(try await cluster.lacksDigest("n1", at: next))

            let node = try await cluster.node("n1")
            try await eventually("all is written") { node.status.stored > next }
            await cluster.stop("n1")
            try await cluster.start("n1")
            _ = try await cluster.leader()
            #expect(try await cluster.lacksDigest("n1", at: first.position))
        }
    }

    @Test func `a new position is named only when the digest before it is done`() async throws {
        try await NodeCluster.run(1) {
            $0.limits.databaseStallMilliseconds = 60_000
        } _: { cluster in
            _ = try await cluster.leader()
            let node = try await cluster.node("n1")
            let isOver = DispatchSemaphore(value: 0)
            defer { isOver.signal() }
            node.database.readers.submit { _ in isOver.wait() }
            async let first = cluster.digest("n1", at: nil)
            try await eventually("its boundary is applied") {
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
