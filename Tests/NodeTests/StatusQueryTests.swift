import Ledger
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import TestSupport
import Testing

@testable import Node

/// Tests of nodes that query each other's status.
@Suite(.serialized) struct StatusQueryTests {
    /// A timeout far longer than any reply should take.
    private static let long = TimeAmount.minutes(5)

    private static func ask(
        _ cluster: NodeCluster,
        _ requested: NodeID,
        of node: NodeID
    ) async throws -> NodeStatus? {
        let requested = try await cluster.node(requested)
        return await withCheckedContinuation { continuation in
            requested.status(of: node, deadline: .now() + Self.long) {
                continuation.resume(returning: $0)
            }
        }
    }

    @Test func `every node can fetch every other node's status and staleness bound`() async throws {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            try await cluster.fill(10, at: leader)
            let end = try await cluster.node(leader).status.applied
            for here in cluster.ids {
                for other in cluster.ids {
                    var found: NodeStatus?
                    try await eventually("\(here) sees \(other)'s latest status") {
                        found = try await Self.ask(cluster, here, of: other)
                        return (found?.applied ?? Position(0)) >= end && found?.staleness != nil
                    }
                    #expect(found?.id == other)
                    #expect(found?.role == (other == leader ? .leader : .follower))
                }
            }
        }
    }

    @Test func `a status query to a stopped or unknown node fails without waiting`() async throws {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            let others = cluster.ids.filter { $0 != leader }
            try await eventually("the others are connected") {
                try await Self.ask(cluster, others[0], of: others[1]) != nil
            }
            await cluster.stop(others[1])
            try await eventually("the stopped node is unreachable") {
                try await Self.ask(cluster, others[0], of: others[1]) == nil
            }
            let stranger = try await Self.ask(cluster, others[0], of: "n9")
            #expect(stranger == nil)
        }
    }

    /// A node that is cut off only from the leader still replies to the others, with a valid staleness bound.
    @Test func `a node cut off from its leader reports a growing staleness bound to its peers`()
        async throws
    {
        try await NodeCluster.run { cluster in
            let leader = try await cluster.leader()
            let others = cluster.ids.filter { $0 != leader }
            try await eventually("the other follower has a staleness bound") {
                try await Self.ask(cluster, others[0], of: others[1])?.staleness != nil
            }
            let away = try await cluster.node(others[1])
            let cut = await withCheckedContinuation { continuation in
                away.onLoop { loop in
                    loop.network.cut(.inbound, leader)
                    loop.network.cut(.outbound, leader)
                    continuation.resume(returning: NIODeadline.now())
                }
            }
            try await eventually("the staleness bound exceeds half a second") {
                let requested = NIODeadline.now()
                let told = try #require(try await Self.ask(cluster, others[0], of: others[1]))
                let now = NIODeadline.now()
                let age = try #require(told.aged(since: requested, at: now).staleness)
                #expect(age >= now - cut)
                return age > .milliseconds(500)
            }
        }
    }
}
