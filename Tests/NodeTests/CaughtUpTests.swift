import Ledger
import NIOCore
import NodeInterface
import Raft
import TestSupport
import Testing

@testable import Node

/// Tests of `/readyz/caught-up`, the probe that a rolling update waits for.
@Suite(.serialized) struct CaughtUpTests {
    private func expectProbes(of node: ReplicaNode, caughtUp expected: Int) async throws {
        try await serving(node) { address in
            let (ready, _) = try await ask(address, "GET /readyz")
            let (caughtUp, _) = try await ask(address, "GET /readyz/caught-up")
            #expect(ready == 200)
            #expect(caughtUp == expected)
        }
    }

    @Test
    func
        `the caught-up probe fails after a restart without quorum, but keeps passing on a running node`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(3, at: leader)
            let others = cluster.ids.filter { $0 != leader }
            let survivor = try await cluster.node(others[0])
            try await eventually("a node catches up after its first start") {
                survivor.status.hasCaughtUp && survivor.status.stored > Position(3)
            }

            await cluster.stop(others[1])
            await cluster.stop(leader)
            try await eventually("the survivor is stale") {
                survivor.status.staleness.map { $0 > .milliseconds(1_200) } == true
            }
            try await expectProbes(of: survivor, caughtUp: 200)

            await cluster.stop(others[0])
            try await cluster.start(others[0])
            let restarted = try await cluster.node(others[0])
            try await eventually("the restarted node serves stale reads") {
                restarted.status.isReady
            }
            try await expectProbes(of: restarted, caughtUp: 503)

            try await cluster.start(leader)
            try await eventually("the node catches up once there is a majority") {
                restarted.status.hasCaughtUp
            }
            try await expectProbes(of: restarted, caughtUp: 200)
        }
    }
}
