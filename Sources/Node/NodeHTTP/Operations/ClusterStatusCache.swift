import NIOCore
import NodeInterface
import NodeRoutes
import Raft

/// Caches the status of the other members for the operations page.
///
/// Concurrent callers share one round of requests. Each member is queried at most once in each interval, and only on demand.
actor ClusterStatusCache {
    /// The result of one round of status queries.
    struct Report: Sendable {
        /// When the round started, which is no later than any of its queries was sent.
        var requestedAt: NIODeadline
        /// The statuses of the members that replied in time.
        var answers: [NodeID: NodeStatus] = [:]
        /// For each member that didn't reply, the time of the first of its unanswered queries.
        var silentSince: [NodeID: NIODeadline] = [:]

        /// Returns a member's status with its staleness bound advanced to `now`, or nil if it didn't reply.
        func status(of member: NodeID, at now: NIODeadline) -> NodeStatus? {
            answers[member]?.aged(since: requestedAt, at: now)
        }
    }

    private let node: any LedgerNode
    private let interval: TimeAmount
    private let membersMax: Int
    /// The last completed round.
    private var last: Report?
    private var inFlight: Task<Report, Never>?

    /// After this many intervals without a round, `silentSince` starts over, since the member may have been up
    /// meanwhile.
    private static let retainedIntervals: Int64 = 20

    init(node: any LedgerNode, limits: HTTPLimits) {
        self.node = node
        interval = limits.clusterInterval
        membersMax = limits.clusterMembersMax
    }

    /// Returns the other members' statuses, querying them again if the cached ones are older than the interval.
    func report() async -> Report {
        if let inFlight { return await inFlight.value }
        let now = NIODeadline.now()
        if let last, now - last.requestedAt < interval { return last }
        let round = Task {
            let report = await queryMembers(at: now)
            (last, inFlight) = (report, nil)
            return report
        }
        inFlight = round
        return await round.value
    }

    private func queryMembers(at now: NIODeadline) async -> Report {
        let own = node.status
        var others = own.members.map(\.id).filter { $0 != own.id }
        // A leader that has just been removed from the members may still lead for a moment.
        if let leader = own.leader, leader != own.id, !others.contains(leader) {
            others.insert(leader, at: 0)
        }
        others = Array(others.prefix(membersMax))
        let (replies, sender) = AsyncStream<(NodeID, NodeStatus?)>.makeStream()
        for member in others {
            node.status(of: member, deadline: now + interval) { sender.yield((member, $0)) }
        }
        let recent = last.flatMap {
            now - $0.requestedAt < interval * Self.retainedIntervals ? $0 : nil
        }
        var report = Report(requestedAt: now)
        for await (member, status) in replies.prefix(others.count) {
            report.answers[member] = status
            if status == nil { report.silentSince[member] = recent?.silentSince[member] ?? now }
        }
        return report
    }
}
