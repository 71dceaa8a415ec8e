import Ledger
import NIOCore
import NetSupport
import NodeInterface
import Synchronization
import TestSupport
import Testing

@testable import Node

@Suite struct RunQueueBudgetTests {
    @Test
    func
        `the node's loop polls its sockets while it sends many answers, and sends each answer once`()
        async throws
    {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let node = try await cluster.node(cluster.leader())
            let answered = Mutex<[Int]>([])
            let atPoll = Mutex<Int?>(nil)
            let requests = (0..<200).map { Request("call-\($0)", .item("tea-\($0)")) }
            node.submit(requests, deadline: .now() + .minutes(1)) { index, _ in
                answered.withLock { $0.append(index) }
                guard index == 0 else { return }
                RunQueue.of(node.eventLoop).afterNextPoll {
                    let count = answered.withLock { $0.count }
                    atPoll.withLock { $0 = count }
                }
            }
            try await eventually("all are answered") { answered.withLock { $0.count >= 200 } }
            #expect(answered.withLock { $0 } == Array(0..<200))
            #expect(try #require(atPoll.withLock { $0 }) <= 32)
        }
    }

    @Test(arguments: [false, true])
    func `the node's loop yields between requests that exceed the time budget`(
        onlyAsks: Bool
    )
        async throws
    {
        try await NodeCluster.run(1) { settings in
            settings.limits.runQueueBudget = .zero
        } _: { cluster in
            let node = try await cluster.node(cluster.leader())
            let outcomes = Mutex<[Outcome?]>([])
            let seenBetween = Mutex<Set<Int>>([])
            let note = { @Sendable (answer: Answer?) in
                outcomes.withLock { $0.append(answer?.outcome) }
                node.eventLoop.execute {
                    let count = outcomes.withLock { $0.count }
                    seenBetween.withLock { _ = $0.insert(count) }
                }
            }
            node.onLoop { _ in
                let deadline = NIODeadline.now() + .minutes(1)
                for number in 1...10 {
                    let request = Request("call-\(number)", .item("tea-\(number)"))
                    if onlyAsks {
                        node.validate(request, deadline: deadline) { note(try? $0.get()) }
                    } else {
                        node.submit([request], deadline: deadline) { _, result in
                            if case .answered(let answer) = result { note(answer) }
                        }
                    }
                }
            }
            try await eventually("all are answered") { seenBetween.withLock { $0.contains(10) } }
            #expect(seenBetween.withLock { $0 } == Set(1...10))
            #expect(outcomes.withLock { $0 } == Array(repeating: .version(1), count: 10))
        }
    }
}
