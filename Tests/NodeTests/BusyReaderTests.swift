import Dispatch
import JournalFeed
import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests of busy database reader threads: which queries wait, and how waiting affects the staleness bound.
@Suite(.serialized) struct BusyReaderTests {
    private static let pause = TimeAmount.milliseconds(50)

    private func withNode(_ body: @Sendable (ReplicaNode) async throws -> Void) async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.queryThreads = 1
        } _: { cluster in
            let id = try await cluster.leader()
            for name in ["tea", "cup"] { try await cluster.commit(.item(name), at: id) }
            try await cluster.catchUp(id)
            try await body(try await cluster.node(id))
        }
    }

    /// Blocks the pool's thread until the returned semaphore is signalled.
    private func occupy(_ pool: ReaderPool) async -> DispatchSemaphore {
        let gate = DispatchSemaphore(value: 0)
        await withCheckedContinuation { continuation in
            _ = pool.run { _ in
                continuation.resume()
                gate.wait()
            }
        }
        return gate
    }

    private func find(_ query: ItemSearch, at node: ReplicaNode) async throws -> [String] {
        let position = node.shared.changes.applied
        let result = await withCheckedContinuation { continuation in
            node.searchItems(query, minPosition: position, deadline: .now() + .seconds(30)) {
                continuation.resume(returning: $0)
            }
        }
        return try result.get().value.items.map(\.sku.text)
    }

    @Test
    func `plain item queries still succeed while the reader for shoppers' searches is overloaded`()
        async throws
    {
        try await withNode { node in
            var newest = ItemSearch()
            newest.sort = .newest
            let found = try await find(newest, at: node)
            #expect(found == ["cup", "tea"])
            let gate = await occupy(node.database.visitors)
            defer { gate.signal() }
            while node.database.visitors.run({ _ in }) {}
            await #expect(throws: QueryFailure.read(.overloaded)) {
                try await find(newest, at: node)
            }
            #expect(try await find(ItemSearch(), at: node) == ["tea", "cup"])
        }
    }

    @Test func `a query's running time is added to its staleness bound`() async throws {
        try await withNode { node in
            let position = node.shared.changes.applied
            let age = try await eventually("a staleness bound") {
                let result: Result<Stamped<Bool>, QueryFailure> = await withCheckedContinuation {
                    continuation in
                    node.read(
                        position,
                        .now() + .seconds(30),
                        { continuation.resume(returning: $0) }
                    ) { _ in
                        let end = DispatchTime.now() + .nanoseconds(Int(4 * Self.pause.nanoseconds))
                        _ = DispatchSemaphore(value: 0).wait(timeout: end)
                        return (true, position)
                    }
                }
                return try result.get().stamp.staleness
            }
            #expect(age >= Self.pause * 3)
        }
    }

    @Test(arguments: [Consistency.stale, .bounded(maxStaleness: Self.pause)])
    func `the wait to search for a retired document is added to the staleness bound`(
        consistency: Consistency
    ) async throws {
        try await withNode { node in
            let gate = await occupy(node.database.queryReaders)
            let result: Result<Stamped<Sale?>, NodeInterface.ReadFailure> =
                await withCheckedContinuation {
                    continuation in
                    node.findRetired(
                        .sale(SaleID(unchecked: "old")),
                        by: LogTime(microseconds: 1),
                        ReadStamp(
                            position: Position(1),
                            staleness: .zero,
                            node: "n1",
                            role: .leader
                        ),
                        consistency,
                        deadline: .now() + .seconds(30)
                    ) { continuation.resume(returning: $0) }
                    node.eventLoop.scheduleTask(in: Self.pause * 2) { _ = gate.signal() }
                }
            switch (result, consistency) {
            case (.success(let read), .stale):
                #expect(read.stamp.staleness ?? .zero > Self.pause)
            case (.failure(.tooStale(let age?)), .bounded): #expect(age > Self.pause)
            default: Issue.record("\(result)")
            }
        }
    }
}
