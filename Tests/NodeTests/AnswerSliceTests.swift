import Ledger
import NIOCore
import Synchronization
import TestSupport
import Testing

@testable import Replica

@Suite struct AnswerSliceTests {
    @Test func `the first of many answers can leave before the last is made, and each comes once`()
        async throws
    {
        try await NodeCluster.run { cluster in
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
}
