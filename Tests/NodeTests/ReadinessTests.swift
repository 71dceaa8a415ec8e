import Foundation
import Ledger
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests that a node with an empty state never shows an empty catalogue.
@Suite(.serialized) struct ReadinessTests {
    @Test
    func
        `a wiped node that its peers refuse fails the readiness probe and catalogue reads with 503`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(3, at: leader)
            let wiped = try #require(cluster.ids.first { $0 != leader })
            let paths = ["/readyz", "/v1/availability?sku=tea", "/v1/items"]
            try await eventually("the node is ready and up to date") {
                let status = try await cluster.node(wiped).status
                let applied = try await cluster.node(leader).status.applied
                return status.isReady && status.stored >= applied
            }
            try await serving(try await cluster.node(wiped)) { address in
                for path in paths {
                    let (status, _) = try await ask(address, "GET \(path)")
                    #expect(status == 200, "\(path)")
                }
            }
            await cluster.stop(wiped)
            try FileManager.default.removeItem(atPath: cluster.data(wiped))
            try await cluster.start(wiped)
            let node = try await cluster.node(wiped)
            try await eventually("the wiped node halts") { cluster.halts.all.map(\.0) == [wiped] }
            #expect(!node.status.isReady)
            try await serving(node) { address in
                for path in paths {
                    let (status, _) = try await ask(address, "GET \(path)")
                    #expect(status == 503, "\(path)")
                }
            }
        }
    }
}
