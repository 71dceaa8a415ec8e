import GRPCWire
import LedgerAPI
import NIOCore
import SwiftProtobuf

/// Detects a node that clients can reach but that is cut off from the leader.
///
/// Such a node can't distinguish the partition from an election, so it keeps requests waiting. The client can, by
/// querying the other nodes.
extension FailureDetector {
    /// With the growing pauses, this many checks outlast an election that needs two rounds.
    private static let checksMax = 5

    /// Returns whether the node knows no leader, while another node has one and is clearly less stale.
    func isCutOff(_ link: NodeLink) async -> Bool {
        var wait = pause
        var othersQueried = 0
        for _ in 0..<Self.checksMax {
            guard link.callers.areWaiting, let own = await link.health(within: timeout),
                !own.hasLeader || own.age >= pause
            else { return false }
            // A stale node that still has a leader may be about to lose it or may just be busy, so check again later.
            if !own.hasLeader {
                let other = await healthOfOther(othersQueried)
                othersQueried += 1
                if let other, other.hasLeader, other.age + pause < own.age {
                    // An election may have ended between the two queries.
                    return await link.health(within: timeout)?.hasLeader == false
                }
            }
            try? await Task.sleep(for: wait)
            wait += wait / 2
        }
        return false
    }

    private var timeout: Duration { options.attemptTimeout / 2 }

    /// Queries one of the other nodes, chosen round-robin by `turn`, over the link that calls would fail over to.
    private func healthOfOther(_ turn: Int) async -> NodeHealth? {
        let count = nodes.count
        let other = (node + 1 + turn % (count - 1)) % count
        let deadline = NIODeadline.now() + TimeAmount(options.connectTimeout)
        return try? await nodes.link(to: other, by: deadline, mayMoveOn: true).health(
            within: timeout
        )
    }
}

/// A node's report on its contact with the cluster.
struct NodeHealth {
    var hasLeader: Bool
    /// The node's staleness bound, or the maximum duration if the node doesn't know it.
    var age: Duration
}

extension NodeLink {
    /// Queries the node's status, or returns nil if there is no valid reply in time.
    func health(within time: Duration) async -> NodeHealth? {
        let reply = try? await connection.call(
            ServicePath.getStatus,
            ByteBuffer(),
            deadline: .now() + TimeAmount(time)
        )
        guard let reply,
            let status = try? ProtoGetStatusResponse(
                serializedBytes: [UInt8](buffer: reply.message)
            )
        else { return nil }
        let age = status.hasStalenessMs ? status.stalenessMs : .max
        return NodeHealth(hasLeader: status.hasLeaderID, age: .milliseconds(age))
    }
}
