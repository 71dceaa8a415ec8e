import Access
import Ledger
import NIOCore
import NodeInterface
import Raft
import Synchronization
import TestSupport
import Testing

@testable import Node
@testable import Replica

/// Tests of grants and settings that are sent to a follower which applies them later than the leader answers.
@Suite struct ForwardedGrantTests {
    @Test func `a follower knows a token when it acknowledges the grant`() async throws {
        let token = try #require(TokenDigest(bytes: [UInt8](repeating: 1, count: 32)))
        let grant = SetAccess(
            name: Ledger.Actor(unchecked: "ana"),
            role: .admin,
            locations: [],
            token: token,
            rotates: false
        )
        try await expectAtAnswer(to: .setAccess(grant)) { $0.access.grant(token: token) != nil }
    }

    @Test func `a follower serves new settings when it acknowledges them`() async throws {
        try await expectAtAnswer(to: .setSettings(SetSettings(shopName: "Tea House"))) {
            $0.publishedSettings.shopName == "Tea House"
        }
    }

    @Test func `a follower that can't apply a change in time doesn't acknowledge it`() async throws
    {
        try await NodeCluster.run { cluster in
            let (id, follower) = try await pausedFollower(in: cluster)
            let change = Command.setSettings(SetSettings(shopName: "Tea House"))
            #expect(try await cluster.submit(change, at: id, within: .seconds(1)).answer == nil)
            await follower.ask { $0.step(.backlog(0)) }
        }
    }

    private func expectAtAnswer(
        to command: Command,
        _ isInEffect: @escaping @Sendable (ReplicaNode) -> Bool
    ) async throws {
        try await NodeCluster.run { cluster in
            let (id, follower) = try await pausedFollower(in: cluster)
            let wasInEffect = Mutex<Bool?>(nil)
            follower.submit([Request("change", command)], deadline: .now() + .seconds(60)) {
                _,
                result in
                wasInEffect.withLock { $0 = result.isAccepted && isInEffect(follower) }
            }
            // The leader replies in order, so its answer to the change has arrived when this one has.
            try await cluster.commit(.receive(1, "tea", at: "s1"), at: id)
            await follower.ask { $0.step(.backlog(0)) }
            try await eventually("the change is answered") { wasInEffect.withLock { $0 != nil } }
            #expect(wasInEffect.withLock { $0 } == true)
        }
    }

    private func pausedFollower(in cluster: NodeCluster) async throws -> (NodeID, ReplicaNode) {
        let leader = try await cluster.leader()
        let id = try #require(cluster.ids.first { $0 != leader })
        let follower = try await cluster.node(id)
        try await cluster.fill(1, at: id)
        try await cluster.catchUp(id)
        // The node reports its real backlog whenever that changes, which would end a pause that began earlier.
        try await eventually("applying is paused") {
            await follower.ask { loop in
                guard loop.writeBack.backlog == 0 else { return false }
                loop.step(.backlog(loop.limits.backlogMax))
                return true
            }
        }
        return (id, follower)
    }
}
