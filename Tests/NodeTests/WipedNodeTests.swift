import Foundation
import Ledger
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests of nodes that start with their old settings on empty data directories.
@Suite(.serialized) struct WipedNodeTests {
    /// Writes to the ledger, waits until all nodes know each other, and returns the ledger's identity.
    private func settle(_ cluster: NodeCluster) async throws -> LedgerID {
        try await cluster.fill(3, at: try await cluster.leader())
        try await eventually("every node has received every other node's version") {
            for id in cluster.ids where try await cluster.node(id).status.versions.count < 3 {
                return false
            }
            return true
        }
        return try #require(try await cluster.node("n1").status.ledger)
    }

    private func wipe(_ ids: [NodeID], of cluster: NodeCluster) async throws {
        for id in ids { await cluster.stop(id) }
        for id in ids { try FileManager.default.removeItem(atPath: cluster.data(id)) }
        for id in ids { try await cluster.start(id) }
    }

    private func halted(_ cluster: NodeCluster) -> [NodeID] {
        cluster.halts.all.filter { $0.1.explanation.contains("was wiped") }.map(\.0).sorted()
    }

    @Test func `two wiped nodes halt, and the surviving node keeps running`() async throws {
        try await NodeCluster.run { cluster in
            _ = try await settle(cluster)
            try await wipe(["n2", "n3"], of: cluster)
            try await eventually("both halt") { halted(cluster) == ["n2", "n3"] }
            #expect(try await cluster.node("n2").status.applied == Position(0))
            #expect(cluster.halts.all.count == 2)
        }
    }

    @Test func `wiped nodes that started a new ledger halt when the surviving node returns`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let old = try await settle(cluster)
            await cluster.stop("n1")
            try await wipe(["n2", "n3"], of: cluster)
            let new = try await cluster.node(cluster.leader()).status.ledger
            #expect(new != nil && new != old)
            try await cluster.start("n1")
            try await eventually("both halt") { halted(cluster) == ["n2", "n3"] }
            let survivor = try await cluster.node("n1").status
            #expect(survivor.ledger == old && survivor.isReady)
        }
    }

    @Test func `a node left over from an old ledger can't halt the cluster that replaced it`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let pilot = try await settle(cluster)
            let (data, aside) = (cluster.data("n3"), cluster.data("n3") + ".pilot")
            for id in cluster.ids { await cluster.stop(id) }
            try FileManager.default.copyItem(atPath: data, toPath: aside)
            try await wipe(cluster.ids, of: cluster)
            #expect(try await settle(cluster) != pilot)

            await cluster.stop("n3")
            try FileManager.default.removeItem(atPath: data)
            try FileManager.default.moveItem(atPath: aside, toPath: data)
            try await cluster.start("n3")
            for id in ["n1", "n2"] as [NodeID] {
                try await eventually("\(id) is refused by the pilot's node") {
                    try await cluster.node(id).status.members
                        .contains { $0.connection.contains("n3 holds ledger \(pilot)") }
                }
            }
            try await cluster.commit(.receive(1, "tea", at: "s1"), at: "n1")
            #expect(cluster.halts.all.isEmpty)
        }
    }
}
