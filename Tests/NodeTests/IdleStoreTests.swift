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

/// Tests that idle agents' heartbeats reach every node without being written to the log.
@Suite(.serialized) struct IdleStoreTests {
    private static let store = LocationID(unchecked: "s1")

    /// Sends a heartbeat that follows fact number `last`, and returns nil if it must go through the log.
    private func hear(
        _ cluster: NodeCluster,
        _ node: NodeID,
        last: UInt64 = 0,
        hash: FactHash = .start,
        completeThrough: LogTime? = nil,
        health: SourceHealth? = nil
    ) async throws -> Answer? {
        let node = try await cluster.node(node)
        var heartbeat = SubmitFacts(
            location: Self.store,
            epoch: 1,
            firstSequence: last + 1,
            previousHash: hash,
            facts: [],
            completeThrough: completeThrough
        )
        heartbeat.sourceHealth = health
        let request = Request("idle", .submitFacts(heartbeat))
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

    @Test func `an idle agent's heartbeat needs no log entry, and reaches every node`() async throws
    {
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
                try await eventually("\(id) has the heartbeat") {
                    let agent = try await agent(cluster, id)
                    return agent.map { $0.knownThrough == heard && $0.lastSeen >= heard } ?? false
                }
            }
        }
    }

    @Test
    func
        `a heartbeat goes through the log if it may have an effect, or if none was logged for a while`()
        async throws
    {
        try await NodeCluster.run(1) {
            $0.limits.contactMilliseconds = 3_000
        } _: { cluster in
            _ = try await register(cluster)
            // The hash belongs to a different chain, so the store must be frozen.
            #expect(try await hear(cluster, "n1", hash: FactHash(words: (7, 7, 7, 7))) == nil)
            // The heartbeat claims facts that the ledger never received.
            #expect(try await hear(cluster, "n1", last: 4) == nil)
            #expect(try await hear(cluster, "n1") != nil)
            try await eventually("a heartbeat needs the log again") {
                try await hear(cluster, "n1") == nil
            }
        }
    }

    @Test func `a heartbeat goes through the log only if it changes the source's health`()
        async throws
    {
        try await NodeCluster.run(1) { cluster in
            _ = try await register(cluster)
            let faulty = SourceHealth(quarantinedRows: 2)
            #expect(try await hear(cluster, "n1", health: SourceHealth()) != nil)
            #expect(try await hear(cluster, "n1", health: faulty) == nil)
            var heartbeat = SubmitFacts(
                location: Self.store,
                epoch: 1,
                firstSequence: 1,
                previousHash: .start,
                facts: []
            )
            heartbeat.sourceHealth = faulty
            try await cluster.commit(.submitFacts(heartbeat), at: "n1")
            try await eventually("the list has the health") {
                try await agent(cluster, "n1")?.sourceHealth == faulty
            }
            #expect(try await hear(cluster, "n1", health: faulty) != nil)
            #expect(try await hear(cluster, "n1") != nil)
            #expect(try await hear(cluster, "n1", health: SourceHealth()) == nil)
        }
    }

    @Test
    func `a heartbeat advances knownThrough only for reads that include its position and epoch`() {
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

    @Test func `a frame of store heartbeats round-trips, and is rejected if truncated or too long`()
        throws
    {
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
