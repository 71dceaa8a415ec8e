import GRPCWire
import LedgerAPI
import NIOCore
import SwiftProtobuf

/// A node that its callers reach and its leader doesn't.
///
/// It can't tell that from an election, and has requests wait. A client can: it asks the other nodes.
extension FailureDetector {
    /// With growing pauses they outlast an election that takes two attempts.
    private static let checksMax = 5

    /// Whether the node knows no leader, while a quorum has confirmed another node well after this one.
    func isCutOff(_ link: NodeLink) async -> Bool {
        var wait = pause
        var othersQueried = 0
        for _ in 0..<Self.checksMax {
            guard link.callers.areWaiting, let own = await link.health(within: timeout),
                !own.hasLeader || own.age >= pause
            else { return false }
            // One that has a leader still may be about to miss it, or merely busy.
            if !own.hasLeader {
                let other = await healthOfOther(othersQueried)
                othersQueried += 1
                if let other, other.hasLeader, other.age + pause < own.age {
                    // An election may have ended between the two questions.
                    return await link.health(within: timeout)?.hasLeader == false
                }
            }
            try? await Task.sleep(for: wait)
            wait += wait / 2
        }
        return false
    }

    private var timeout: Duration { options.attemptTimeout / 2 }

    /// Each in turn, over the link that callers would go on with.
    private func healthOfOther(_ turn: Int) async -> NodeHealth? {
        let count = nodes.count
        let other = (node + 1 + turn % (count - 1)) % count
        let deadline = NIODeadline.now() + TimeAmount(options.connectTimeout)
        return try? await nodes.link(to: other, by: deadline, mayMoveOn: true).health(
            within: timeout
        )
    }
}

/// What a node reports about its contact with the cluster.
struct NodeHealth {
    var hasLeader: Bool
    /// Of its state; as long as can be when it doesn't know.
    var age: Duration
}

extension NodeLink {
    /// Nil when the node doesn't say.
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
