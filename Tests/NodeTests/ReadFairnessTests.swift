import Ledger
import NIOCore
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests that a burst of reads delays only other reads.
@Suite(.timeLimit(.minutes(5))) struct ReadFairnessTests {
    private static let tea = SKU(unchecked: "tea")

    @Test(arguments: [Consistency.stale, .linearizable], [false, true])
    func `a write overtakes a burst of reads, and every read is still answered`(
        consistency: Consistency,
        ofItems: Bool
    ) async throws {
        try await NodeCluster.run(3) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            _ = try await node.read([Self.tea])
            let (done, all) = (Tally(), 20_000)
            node.onLoop { _ in
                let deadline = NIODeadline.now() + .minutes(4)
                for _ in 0..<all {
                    if ofItems {
                        node.items([Self.tea], consistency: consistency, deadline: deadline) { _ in
                            done.add()
                        }
                    } else {
                        node.find(.items([Self.tea]), consistency: consistency, deadline: deadline)
                        {
                            _ in done.add()
                        }
                    }
                }
            }
            try await eventually("the first is answered") { done.count > 0 }
            try await cluster.commit(.item("tea"), at: id)
            #expect(done.count < all)
            await cluster.stop(id)
            #expect(done.count == all)
        }
    }

    @Test func `a lookup doesn't wait behind queued dry runs`() async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let node = try await cluster.node(try await cluster.leader())
            let (tried, found) = (Tally(), Tally())
            let counts = try await node.eventLoop.submit {
                let deadline = NIODeadline.now() + .minutes(1)
                for row in 0..<100 {
                    let request = Request("row-\(row)", .item("item-\(row)"))
                    node.loop.value.reads.validate(request, deadline: deadline) { _ in tried.add() }
                }
                node.find(.items([Self.tea]), consistency: .stale, deadline: deadline) {
                    if case .success = $0 { found.add() }
                }
                return [tried.count, found.count]
            }.get()
            #expect(counts == [1, 1])
        }
    }

    @Test(arguments: [false, true])
    func `a bounded read is refused if it exceeds its staleness bound while queued`(
        forFetch: Bool
    ) async throws {
        try await NodeCluster.run(3) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let id = try await cluster.leader()
            let node = try await cluster.node(id)
            try await eventually("the node has a staleness bound") { node.status.staleness != nil }
            for other: NodeID in ["n1", "n2", "n3"] where other != id { await cluster.stop(other) }
            let failure: NodeInterface.ReadFailure? = await withCheckedContinuation {
                continuation in
                node.onLoop { loop in
                    let bound = (node.status.staleness ?? .zero) + .milliseconds(300)
                    let level = Consistency.bounded(maxStaleness: bound)
                    let deadline = NIODeadline.now() + .minutes(1)
                    // An earlier read uses up the budget, so that this one waits for the next poll.
                    if forFetch {
                        loop.reads.readItems([SKU(unchecked: "other")], deadline: deadline) { _ in }
                        node.items([Self.tea], consistency: level, deadline: deadline) {
                            continuation.resume(returning: $0.failure)
                        }
                    } else {
                        node.find(.items([Self.tea]), consistency: .stale, deadline: deadline) {
                            _ in
                        }
                        node.find(.items([Self.tea]), consistency: level, deadline: deadline) {
                            continuation.resume(returning: $0.failure)
                        }
                    }
                    while let age = node.status.staleness, age <= bound {}
                }
            }
            guard case .tooStale(staleness: .some) = failure else {
                Issue.record("unexpected result: \(String(describing: failure))")
                return
            }
        }
    }
}

extension Result {
    fileprivate var failure: Failure? {
        if case .failure(let failure) = self { failure } else { nil }
    }
}
