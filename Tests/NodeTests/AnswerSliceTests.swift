import Ledger
import NIOCore
import NetSupport
import Synchronization
import TestSupport
import Testing

@testable import Node

@Suite struct AnswerSliceTests {
    @Test func `the first of many answers can leave before the last is made, and each comes once`()
        async throws
    {
        try await NodeCluster.run(3) { settings in
            settings.limits.applySliceMicroseconds = 60_000_000
        } _: { cluster in
            let leader = try await cluster.node(cluster.leader())
            let answered = Mutex<[Int]>([])
            let atFirstFlush = Mutex<Int?>(nil)
            leader.onLoop { loop in
                let eventLoop = loop.eventLoop
                for call in 0..<50 {
                    let request = Request("call-\(call)", .item("tea-\(call)"))
                    leader.submit([request], deadline: .now() + .minutes(1)) { _, _ in
                        answered.withLock { $0.append(call) }
                        guard call == 0 else { return }
                        // As a connection does.
                        eventLoop.execute {
                            let count = answered.withLock { $0.count }
                            atFirstFlush.withLock { $0 = count }
                        }
                    }
                }
            }
            try await eventually("all are answered") { answered.withLock { $0.count >= 50 } }
            #expect(answered.withLock { $0 } == Array(0..<50))
            #expect(atFirstFlush.withLock { $0 } == ReplicaLoop.callsPerSlice)
        }
    }

    @Test func `answers of a later turn wait for those of an earlier one`() async throws {
        try await NodeCluster.run(1) { cluster in
            let node = try await cluster.node(cluster.leader())
            let answered = Mutex<[Int]>([])
            node.onLoop { loop in
                for calls in [0..<40, 40..<41, 41..<90] {
                    loop.refuse(calls) { call in answered.withLock { $0.append(call) } }
                }
            }
            try await eventually("all are answered") { answered.withLock { $0.count >= 90 } }
            #expect(answered.withLock { $0 } == Array(0..<90))
        }
    }

    @Test func `the loop looks at its sockets while it has many answers to tell`() async throws {
        try await NodeCluster.run(1) { settings in
            settings.limits.applySliceMicroseconds = 0
        } _: { cluster in
            let node = try await cluster.node(cluster.leader())
            let (answered, all) = (Tally(), 1_000)
            let atLook: Int = await withCheckedContinuation { continuation in
                node.onLoop { loop in
                    let probe = LoopRest(on: loop.eventLoop)
                    probe.open().assumeIsolated().whenComplete { _ in
                        probe.take {
                            probe.close()
                            continuation.resume(returning: answered.count)
                        }
                        loop.refuse(0..<all) { _ in answered.add() }
                    }
                }
            }
            #expect(atLook <= 2 * ReplicaLoop.callsPerSlice)
            try await eventually("all are answered") { answered.count == all }
        }
    }

    @Test(arguments: [false, true])
    func `the loop goes on between requests that take longer than a slice`(
        onlyAsks: Bool
    )
        async throws
    {
        try await NodeCluster.run(1) { settings in
            settings.limits.applySliceMicroseconds = 0
            settings.limits.readSliceMicroseconds = 0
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

extension ReplicaLoop {
    /// Answers calls as a turn does that has a verdict for each.
    fileprivate func refuse(_ calls: Range<Int>, _ told: @escaping (Int) -> Void) {
        effects.removeAll()
        for call in calls {
            let submission = Submission(index: 0, begunAt: SystemClock.monotonic()) { _, _ in
                told(call)
            }
            effects.verdicts.append((submissions.add(submission), .result(.noLeader)))
        }
        answer()
    }
}
