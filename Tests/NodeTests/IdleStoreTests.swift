import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import Replica
import TestSupport
import Testing

@testable import Node

/// Agents with nothing to tell are heard of on every node, and write nothing.
@Suite(.serialized) struct IdleStoreTests {
    private static let store = LocationID(unchecked: "s1")

    /// Says that there is nothing to tell after `last`; nil when the log has to have it.
    private func hear(
        _ cluster: NodeCluster,
        _ node: NodeID,
        last: UInt64 = 0,
        hash: FactHash = .start,
        completeThrough: LogTime? = nil
    ) async throws -> Answer? {
        let node = try await cluster.node(node)
        let request = Request(
            "idle",
            .submitFacts(
                SubmitFacts(
                    location: Self.store,
                    epoch: 1,
                    firstSequence: last + 1,
                    previousHash: hash,
                    facts: [],
                    completeThrough: completeThrough
                )
            )
        )
        return await withCheckedContinuation { continuation in
            node.answerHeartbeat(request, deadline: .now() + .seconds(30)) {
                continuation.resume(returning: $0)
            }
        }
    }

    private func agent(_ cluster: NodeCluster, _ node: NodeID) async throws -> StoreAgent? {
        let node = try await cluster.node(node)
        let list = await withCheckedContinuation { continuation in
            node.list(
                StoreTable.stores(nil),
                pageSize: 10,
                pageToken: nil,
                minPosition: node.status.applied,
                deadline: .now() + .seconds(30)
            ) { continuation.resume(returning: $0) }
        }
        guard case .stores(let reports) = try list.get().value.rows else { return nil }
        return reports.first?.agent
    }

    private func register(_ cluster: NodeCluster) async throws -> Answer {
        let leader = try await cluster.leader()
        try await cluster.fill(1, at: leader)
        let registration = RegisterStore(location: Self.store, instance: Reference(unchecked: "a"))
        try await cluster.commit(.registerStore(registration), at: leader)
        // The heartbeat that connects a store is logged, once the registration has raised the entry level.
        try await eventually("the level is raised") {
            try await cluster.node(leader).ask {
                $0.core.featureVersion >= FeatureVersion.storeLinks.rawValue
            }
        }
        let heartbeat = SubmitFacts(
            location: Self.store,
            epoch: 1,
            firstSequence: 1,
            previousHash: .start,
            facts: [],
            completeThrough: LogTime(microseconds: 1)
        )
        return try await cluster.commit(.submitFacts(heartbeat), at: leader)
    }

    @Test func `what they say needs no entry, and every node knows it`() async throws {
        try await NodeCluster.run { cluster in
            let registered = try await register(cluster)
            let leader = try await cluster.leader()
            let requested = try #require(cluster.ids.first { $0 != leader })
            var heard = registered.logTime
            for _ in 0..<20 {
                let answer = try #require(
                    try await hear(cluster, requested, completeThrough: heard)
                )
                guard case .facts(let receipt) = answer.outcome else {
                    Issue.record("\(answer.outcome)")
                    return
                }
                #expect(receipt.epoch == 1 && receipt.lastSequence == 0)
                #expect(answer.logTime >= heard)
                heard = answer.logTime
            }
            _ = try #require(try await hear(cluster, requested, completeThrough: heard))
            #expect(try await cluster.node(leader).status.applied == registered.position)
            for id in cluster.ids {
                try await eventually("\(id) knows it") {
                    let agent = try await agent(cluster, id)
                    return agent.map { $0.knownThrough == heard && $0.lastSeen >= heard } ?? false
                }
            }
        }
    }

    @Test func `what may have an effect goes through the log, and now and then all of it`()
        async throws
    {
        try await NodeCluster.run(1) {
            $0.limits.contactMilliseconds = 3_000
        } _: { cluster in
            _ = try await register(cluster)
            // Another chain: its store must be frozen.
            #expect(try await hear(cluster, "n1", hash: FactHash(words: (7, 7, 7, 7))) == nil)
            // Facts that the ledger never had.
            #expect(try await hear(cluster, "n1", last: 4) == nil)
            #expect(try await hear(cluster, "n1") != nil)
            try await eventually("it is written again") {
                try await hear(cluster, "n1") == nil
            }
        }
    }

    @Test func `a reader that lacks what was told doesn't claim to know it`() {
        let contacts = StoreContacts()
        let time = LogTime(microseconds: 5_000_000)
        contacts.record(
            StoreContacts.Contact(
                epoch: 1,
                position: Position(10),
                seen: time,
                knownThrough: time
            ),
            from: Self.store
        )
        let agent = StoreAgent(
            location: Self.store,
            epoch: 1,
            instance: Reference(unchecked: "a"),
            settings: StoreSettings(),
            lastSeen: LogTime(microseconds: 1)
        )
        #expect(contacts.refreshed(agent, asOf: Position(9)).knownThrough.microseconds == 0)
        #expect(contacts.refreshed(agent, asOf: Position(9)).lastSeen == time)
        #expect(contacts.refreshed(agent, asOf: Position(10)).knownThrough == time)
        var another = agent
        another.epoch = 2
        #expect(contacts.refreshed(another, asOf: Position(10)) == another)
    }

    @Test func `contacts come whole, or not at all`() throws {
        let contact = StoreContacts.Contact(
            epoch: 3,
            position: Position(10),
            seen: LogTime(microseconds: 20),
            knownThrough: LogTime(microseconds: 15)
        )
        var bytes: [UInt8] = []
        let other = LocationID(unchecked: "s2")
        StoreContactsFrame([(Self.store, contact), (other, contact)]).encode(into: &bytes)
        let frame = StoreContactsFrame(decoding: bytes.span.bytes)
        let read = try #require(frame)
        #expect(read.contacts.map(\.location.text) == ["s1", "s2"])
        #expect(read.contacts.allSatisfy { $0.contact == contact })
        for count in bytes.indices {
            let part = Array(bytes.prefix(count))
            let frame = StoreContactsFrame(decoding: part.span.bytes)
            #expect(frame == nil)
        }
        bytes.append(0)
        let longer = StoreContactsFrame(decoding: bytes.span.bytes)
        #expect(longer == nil)
    }
}
