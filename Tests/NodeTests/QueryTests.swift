import Ledger
import LedgerDatabase
import LedgerQueries
import LedgerVerify
import NIOCore
import NodeInterface
import Raft
import RaftLog
import Synchronization
import TestSupport
import Testing

@testable import Node

/// Tests of changes, history and past stock levels, read from every node of a real cluster.
@Suite(.serialized) struct QueryTests {
    /// Keeps no journal rows in memory once the database has stored them.
    private static func keepsLittle(_ settings: inout NodeSettings) {
        settings.limits.sealMilliseconds = 20
        settings.limits.changeBytesRetained = 0
        settings.limits.database.indexSegmentRows = 100
    }

    @Test func `only a query that waits for unsealed entries hurries the next transaction`() {
        var tracker = PersistenceTracker()
        tracker.sealed(at: Position(5), completeAsOf: nil)
        tracker.wait(for: Position(5), deadline: .distantFuture) { _ in }
        #expect(!tracker.isUnsealedAwaited)
        tracker.wait(for: Position(6), deadline: .distantFuture) { _ in }
        #expect(tracker.isUnsealedAwaited)
        tracker.stored(through: Position(5))
        #expect(tracker.isUnsealedAwaited)
        tracker.sealed(at: Position(7), completeAsOf: nil)
        #expect(!tracker.isUnsealedAwaited)
    }

    @Test(arguments: [true, false])
    func `every node returns the same changes, up to its last applied entry`(
        keepsLittle: Bool
    ) async throws {
        try await NodeCluster.run { settings in
            if keepsLittle { Self.keepsLittle(&settings) }
        } _: { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(700, at: leader)
            let expected = try await cluster.allChanges(leader, limit: 100)
            #expect(expected.count == 702)
            #expect(expected.map(\.row.sequence) == Array(1...702))
            for id in cluster.ids {
                try await cluster.catchUp(id)
                #expect(try await cluster.allChanges(id, limit: 37) == expected)
                let middle = expected[350].row
                let batch = try await cluster.changes(id, after: .position(middle.position), 5)
                #expect(batch.entries == Array(expected[351..<356]))
                #expect(batch.position == expected[355].row.position)
            }
            // Changes must name a new item correctly even before the database has stored it.
            for round in 0..<20 {
                let sku = SKU(unchecked: "new-\(round)")
                try await cluster.commit(.item(sku.text), at: leader)
                let answer = try await cluster.commit(.receive(3, sku.text, at: "s1"), at: leader)
                let before = ChangeCursor.position(Position(answer.position.rawValue - 1))
                let batch = try await cluster.changes(leader, after: before, 10)
                #expect(batch.entries.map(\.movements.first?.sku) == [sku])
                #expect(batch.position == answer.position)
                let end = try await cluster.changes(leader, after: .position(answer.position), 10)
                #expect(end.entries == [])
                #expect(end.next == batch.next)
            }
        }
    }

    @Test
    func `a change query fails if its cursor is ahead of the node or its limit is out of range`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            let node = try await cluster.node(cluster.ids[0])
            _ = try await cluster.leader()
            try await cluster.fill(3, at: cluster.ids[0])
            let applied = node.status.applied.rawValue + 1_000
            for cursor in [ChangeCursor.position(Position(applied)), .sequence(applied)] {
                await #expect {
                    _ = try await cluster.changes(cluster.ids[0], after: cursor, 1)
                } throws: { error in
                    if case QueryFailure.ahead = error { true } else { false }
                }
            }
            await #expect {
                _ = try await cluster.changes(cluster.ids[0], after: .sequence(0), 0)
            } throws: { error in
                if case QueryFailure.malformed(field: "limit", _) = error { true } else { false }
            }
        }
    }

    @Test func `a long poll for changes is answered with the next change`() async throws {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(5, at: leader)
            for id in cluster.ids {
                let node = try await cluster.node(id)
                try await cluster.catchUp(id)
                let next = try await cluster.allChanges(id, limit: 100).last?.row.sequence ?? 0
                let told = Mutex<[[JournalRow.Kind]]>([])
                node.changes(
                    after: .sequence(next),
                    of: nil,
                    limit: 10,
                    timeout: .minutes(1)
                ) { result in
                    let kinds = (try? result.get())?.entries.map(\.row.kind)
                    told.withLock { $0.append(kinds ?? []) }
                }
                #expect(told.withLock { $0 } == [])
                try await cluster.commit(.receive(1, "tea", at: "s1"), at: leader)
                try await eventually("the poll is answered") { !told.withLock(\.isEmpty) }
                #expect(told.withLock { $0 } == [[.receive]])
            }
        }
    }

    @Test func `history and past stock levels on a follower include an acknowledged write`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            let follower = try #require(cluster.ids.first { $0 != leader })
            try await cluster.fill(50, at: leader)
            var positions: [Position] = []
            for round in 1...5 as ClosedRange<Quantity> {
                let answer = try await cluster.commit(.receive(round, "tea", at: "s1"), at: leader)
                positions.append(answer.position)
                let page = try await cluster.history(
                    follower,
                    HistoryQuery(
                        .level(SKU(unchecked: "tea"), LocationID(unchecked: "s1")),
                        pageSize: 1
                    ),
                    minPosition: answer.position
                )
                #expect(page.value.entries.first?.row.position == answer.position)
                #expect(page.stamp.position >= answer.position)
                #expect(page.stamp.staleness != nil)
            }
            var onHand: Quantity = 50
            for (index, position) in positions.enumerated() {
                onHand += Quantity(index + 1)
                let levels = try await cluster.levels(follower, "tea", .position(position))
                #expect(levels.value.levels.map(\.level.onHand) == [onHand])
            }
            let list = try await cluster.list(follower, .levels)
            #expect(
                list
                    == .levels([
                        LevelView(
                            sku: SKU(unchecked: "tea"),
                            location: LocationID(unchecked: "s1"),
                            level: {
                                var level = StockLevel()
                                level.onHand = 65
                                level.version = 55
                                return level
                            }()
                        )
                    ])
            )
        }
    }

    @Test func `a node verifies its ledger while it serves writes`() async throws {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(1_000, at: leader)
            let node = try await cluster.node(leader)
            async let more: Void = cluster.fill(1_000, at: leader, item: "milk")
            let report = try await withCheckedContinuation { continuation in
                let run = node.verify(progress: { _ in }) { continuation.resume(returning: $0) }
                #expect(run != nil)
            }.get()
            try await more
            #expect(report.violations == [])
            #expect(report.position > Position(0))
            #expect(report.digest.position == report.position)
        }
    }

    @Test func `a node that installs a snapshot has the full history`() async throws {
        try await NodeCluster.run { settings in
            Self.keepsLittle(&settings)
            settings.limits.log = LogLimits(segmentBytes: 64 << 10)
            settings.limits.logBytesRetained = 128 << 10
            settings.limits.compactionMilliseconds = 50
            settings.limits.database.checkpointMilliseconds = 20
        } _: { cluster in
            let leader = try await cluster.leader()
            let away = try #require(cluster.ids.first { $0 != leader })
            let last = try await cluster.node(away).status.logLast
            await cluster.stop(away)
            try await cluster.fill(6_000, at: leader)
            try await eventually("the log has been compacted beyond what the node has") {
                try await cluster.node(leader).status.logFirst > last
            }
            try await cluster.start(away)
            try await cluster.catchUp(away)
            try await cluster.waitForMetric("estoque_snapshots_installed_total", of: away) {
                $0 == 1
            }
            let expected = try await cluster.allChanges(leader, limit: 5_000)
            #expect(try await cluster.allChanges(away, limit: 5_000) == expected)
            #expect(expected.count == 6_002)
            try await cluster.fill(10, at: leader, item: "milk")
            try await eventually("the node has the rest") {
                try await cluster.allChanges(away, limit: 5_000).count == 6_014
            }
        }
    }
}

extension NodeCluster {
    func changes(
        _ id: NodeID,
        after cursor: ChangeCursor,
        _ limit: Int
    ) async throws -> ChangeBatch {
        let node = try node(id)
        return try await withCheckedContinuation { continuation in
            node.changes(after: cursor, of: nil, limit: limit, timeout: .zero) {
                continuation.resume(returning: $0)
            }
        }.get()
    }

    func allChanges(_ id: NodeID, limit: Int) async throws -> [HistoryEntry] {
        var entries: [HistoryEntry] = []
        while true {
            let next = entries.last?.row.sequence ?? 0
            let batch = try await changes(id, after: .sequence(next), limit)
            #expect(batch.next == batch.entries.last?.row.sequence ?? next)
            if batch.entries.isEmpty { return entries }
            entries += batch.entries
        }
    }

    func history(
        _ id: NodeID,
        _ query: HistoryQuery,
        minPosition: Position?
    ) async throws -> Stamped<HistoryPage> {
        let node = try node(id)
        return try await withCheckedContinuation { continuation in
            node.history(query, minPosition: minPosition, deadline: .now() + .seconds(60)) {
                continuation.resume(returning: $0)
            }
        }.get()
    }

    func levels(_ id: NodeID, _ sku: String, _ moment: AsOf) async throws -> Stamped<LevelsAsOf> {
        let node = try node(id)
        return try await withCheckedContinuation { continuation in
            node.levels(
                SKU(unchecked: sku),
                at: nil,
                asOf: moment,
                deadline: .now() + .seconds(60)
            ) { continuation.resume(returning: $0) }
        }.get()
    }

    func list(_ id: NodeID, _ table: LedgerTable) async throws -> LedgerTableRows {
        let node = try node(id)
        return try await withCheckedContinuation { continuation in
            node.list(
                table,
                pageSize: 100,
                pageToken: nil,
                minPosition: node.status.applied,
                deadline: .now() + .seconds(60)
            ) { continuation.resume(returning: $0) }
        }.get().value.rows
    }
}

extension ChangeBatch {
    fileprivate var entries: [HistoryEntry] { changes.map(\.entry) }
}
