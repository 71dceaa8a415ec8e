import HTTPSupport
import JSON
import Ledger
import NIOCore
import Node
import NodeInterface
import Raft
import Testing

@testable import NodeHTTP

struct VitalsTests {
    private var vitals = Vitals(startedAt: .uptimeNanoseconds(0))
    private var status = FakeNode().status

    private mutating func take(second: UInt64, writes counts: [UInt64] = [0, 0, 0]) {
        status.applied = Position(counts.reduce(0, +))
        let histogram = NodeMetrics.Histogram(
            "",
            help: "",
            bounds: [0.001, 0.05],
            counts: counts,
            sum: 0
        )
        let metrics = NodeMetrics(samples: [], histograms: [histogram])
        vitals.take(
            .init(
                at: .uptimeNanoseconds(second * 1_000_000_000),
                status: status,
                metrics: metrics,
                http: Durations([])
            )
        )
    }

    @Test mutating func `each point of the vitals covers only the time since the previous point`() {
        take(second: 0, writes: [0, 9_000, 0])
        take(second: 2, writes: [98, 9_002, 0])
        take(second: 3, writes: [98, 9_002, 0])
        let points = vitals.json().elements
        #expect(points.map { $0["writesPerSecond"] } == [.null, 50, 0])
        #expect(points.map { $0["writeP50Us"] } == [.null, 1_000, .null])
        #expect(points.map { $0["writeP99Us"] } == [.null, 50_000, .null])
    }

    @Test mutating func `the vitals keep only the last hour`() {
        for second: UInt64 in 1...4_000 { take(second: second) }
        let points = vitals.json().elements
        #expect(points.count == 3_600)
        #expect(points.first?["uptimeMs"] == 401_000)
    }

    @Test mutating func `a member's disconnection is dated from the start of its current outage`() {
        for (second, connection) in ["refused", "connected", "refused", "connecting"].enumerated() {
            status.members = [
                MemberStatus(
                    id: "n2",
                    peerAddress: "",
                    isVoter: true,
                    connection: connection,
                    match: nil
                )
            ]
            take(second: UInt64(second))
        }
        #expect(vitals.disconnectedSince == ["n2": .uptimeNanoseconds(2_000_000_000)])
    }
}
