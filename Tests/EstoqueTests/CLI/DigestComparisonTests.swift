import GRPCWire
import LedgerAPI
import LedgerClient
import NIOCore
import NIOPosix
import SwiftProtobuf
import Synchronization
import Testing

@testable import CLI

struct DigestComparisonTests {
    /// Three fake nodes that number new digest positions from 1, and return the digests that a test chooses.
    private final class Nodes: Sendable {
        /// The index of the node that picked each new position.
        let namers = Mutex<[Int]>([])
        /// The shortest deadline that any digest request allowed its node.
        let leastTime = Mutex(TimeAmount.hours(24))
        private let digest: @Sendable (_ node: Int, _ position: UInt64) -> String?

        init(_ digest: @escaping @Sendable (_ node: Int, _ position: UInt64) -> String?) {
            self.digest = digest
        }

        func compare(without dead: Int? = nil) async throws -> DigestComparison {
            var servers: [GRPCServer] = []
            for node in 0..<3 {
                let server = try await GRPCServer.start(
                    on: MultiThreadedEventLoopGroup.singleton,
                    host: "127.0.0.1",
                    port: 0,
                    router: router(of: node)
                )
                servers.append(server)
            }
            let ports = try servers.map { try #require($0.localAddress.port) }
            if let dead { await servers.remove(at: dead).shutdown() }
            let probe = ClusterProbe(ports.map { NodeAddress(host: "127.0.0.1", port: $0) })
            let comparison = await Task {
                try await DigestComparison.take(
                    probe,
                    startingWith: 0,
                    within: ClusterProbe.digestTimeout,
                    timeout: .seconds(dead == nil ? 30 : 3)
                )
            }.result
            await probe.close()
            for server in servers { await server.shutdown() }
            return try comparison.get()
        }

        private func router(of node: Int) -> GRPCRouter {
            var router = GRPCRouter()
            router.unary(ServicePath.getStatus) { _, call in
                call.respond(ProtoGetStatusResponse.with { $0.leaderID = "n1" }.wireBytes)
            }
            router.unary(ServicePath.getDigest) { [self] bytes, call in
                if let deadline = call.deadline {
                    leastTime.withLock { $0 = min($0, deadline - .now()) }
                }
                let received = try? ProtoGetDigestRequest(serializedBytes: [UInt8](buffer: bytes))
                var response = ProtoGetDigestResponse()
                response.position = namers.withLock { namers in
                    if let received, received.hasPosition { return received.position }
                    namers.append(node)
                    return UInt64(namers.count)
                }
                guard let digest = digest(node, response.position) else {
                    let problem = Problem(reason: .notKept, message: "no digest")
                    return call.fail(
                        GRPCStatus(problem.code, problem.message, details: problem.statusBytes())
                    )
                }
                response.digest = digest
                call.respond(response.wireBytes)
            }
            return router
        }
    }

    @Test(arguments: [0, 2])
    func `a node without a digest for the compared position picks the next position to compare`(
        busy: Int
    ) async throws {
        let nodes = Nodes { node, position in node == busy && position == 1 ? nil : "a" }
        let comparison = try await nodes.compare()
        #expect(comparison.areEqual)
        #expect(comparison.problems.isEmpty)
        #expect(comparison.position == 2)
        #expect(nodes.namers.withLock { $0 } == [0, busy])
    }

    @Test func `differing digests are reported instead of being retried at a later position`()
        async throws
    {
        let nodes = Nodes { node, position in position == 1 ? ["a", "b", nil][node] : "a" }
        let comparison = try await nodes.compare()
        #expect(comparison.digests == ["a", "b", nil])
        #expect(comparison.problems.count == 2)
    }

    @Test func `a node that never returns a digest is reported after three positions`() async throws
    {
        let nodes = Nodes { node, _ in node == 1 ? nil : "a" }
        let comparison = try await nodes.compare()
        #expect(comparison.digests == ["a", nil, "a"])
        #expect(comparison.problems.count == 1)
        #expect(comparison.problems.first?.hasSuffix("at position 1: NOT_KEPT: no digest") == true)
        #expect(nodes.namers.withLock { $0 } == [0, 1, 1])
    }

    @Test func `a digest request has a deadline of nearly an hour`() async throws {
        let nodes = Nodes { _, _ in "a" }
        #expect(try await nodes.compare().areEqual)
        #expect((.minutes(55) ... .hours(1)).contains(nodes.leastTime.withLock { $0 }))
    }

    @Test(.timeLimit(.minutes(1)))
    func `the digest comparison skips a dead node without waiting for the digest deadline`()
        async throws
    {
        let comparison = try await Nodes { _, _ in "a" }.compare(without: 2)
        #expect(comparison.digests == ["a", "a", nil])
        #expect(comparison.problems.count == 1)
    }
}

extension DigestComparison {
    /// Whether every node returned the same digest.
    var areEqual: Bool {
        guard let first = digests.first, let first else { return false }
        return digests.allSatisfy { $0 == first }
    }
}
