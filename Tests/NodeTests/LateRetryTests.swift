import Foundation
import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftLog
import RaftTransport
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests retries of a delivery from a month ago, which the rules have forgotten because the retention is eight days.
@Suite(.serialized) struct LateRetryTests {
    private static let delivery = Request("delivery", .receive(10, "tea", at: "s1"))
    private static let deliveredAt = Position(4)
    private static let past: [(daysAgo: UInt32, request: Request)] = [
        (30, Request("item", .item("tea"))), (30, Request("place", .place("s1"))), (30, delivery),
        (30, Request("retention", .setRetention(SetRetention(days: 8)))),
        (15, Request("later", .item("jam"))), (2, Request("recent", .item("oil"))),
    ]

    /// Gives each node a log with as many of the past requests as `counts` says.
    private func writeLogs(of cluster: NodeCluster, counts: [Int]) throws {
        let members = cluster.members
        let configuration = try #require(
            Configuration(
                voters: members.map(\.id),
                addresses: members.compactMap { MemberAddress(id: $0.id, text: "\($0.address)") },
                level: FeatureVersion.newest.rawValue,
                ledger: LedgerID(high: 1, low: 1)
            )
        )
        var bytes: [UInt8] = []
        configuration.encode(into: &bytes)
        var entries = [Entry(term: 1, index: 1, kind: .configuration, payload: bytes)]
        let now = LogTime(microseconds: SystemClock.wallMicroseconds())
        for (daysAgo, request) in Self.past {
            bytes = request.entry
            let stamp = now.earlier(by: .days(daysAgo))
            LedgerEntry.restamp(&bytes, with: stamp, featureVersion: .newest)
            let index = LogIndex(UInt64(entries.count + 1))
            entries.append(Entry(term: 1, index: index, kind: .command, payload: bytes))
        }
        for (member, count) in zip(members, counts) {
            try FileManager.default.createDirectory(
                atPath: cluster.data(member.id),
                withIntermediateDirectories: true
            )
            let log = try LogStorage.open(
                fileSystem: PosixFileSystem(),
                directory: DataDirectory(path: cluster.data(member.id)).log,
                cluster: ClusterID(founding: "test", members: members).log,
                node: member.id,
                newIncarnation: .random(in: .min ... .max),
                limits: LogLimits()
            )
            let written = Array(entries.prefix(1 + count))
            try log.append([
                PersistBatch(ticket: 1, hardState: HardState(term: 1), entries: written)
            ])
            try log.sync()
            try log.close()
        }
    }

    private func run(counts: [Int], _ body: (NodeCluster) async throws -> Void) async throws {
        let cluster = try NodeCluster(counts.count)
        try writeLogs(of: cluster, counts: counts)
        do {
            try await body(cluster)
        } catch {
            Issue.record(error)
        }
        await cluster.shutdown()
    }

    @Test
    func `a call repeats an old answer, refuses its id for another command, and books the rest`()
        async throws
    {
        try await run(counts: [Self.past.count]) { cluster in
            try await cluster.start("n1")
            try await cluster.commit(.item("salt"), at: try await cluster.leader())
            let requests = [
                Request("new", .receive(1, "tea", at: "s1")), Self.delivery,
                Request("delivery", .receive(7, "tea", at: "s1")),
                Request("last", .receive(2, "tea", at: "s1")),
            ]
            let answers = Mutex<[Int: Answer]>([:])
            try await cluster.node("n1").submit(requests, deadline: .now() + .seconds(60)) {
                index,
                result in answers.withLock { $0[index] = result.answer }
            }
            try await eventually { answers.withLock(\.count) == requests.count }
            let found = answers.withLock { $0 }
            #expect(found[1]?.replayed == true && found[1]?.position == Self.deliveredAt)
            #expect(found[2]?.outcome == .refused(.idempotencyKeyReused(Self.delivery.id)))
            guard case .levels(let levels)? = found[3]?.outcome else {
                Issue.record("\(found)")
                return
            }
            #expect(levels.map(\.level.onHand) == [13])
        }
    }

    @Test func `a node whose log ends before the delivery catches up before it takes the retry`()
        async throws
    {
        try await run(counts: [Self.past.count, Self.past.count, 2]) { cluster in
            try await cluster.start("n3")
            async let retried = cluster.commit(Self.delivery, at: "n3")
            for id: NodeID in ["n1", "n2"] { try await cluster.start(id) }
            let answer = try await retried
            #expect(answer.replayed && answer.position == Self.deliveredAt)
        }
    }
}
