import NIOCore
import NodeInterface
import NodeRoutes
import Raft
import Synchronization

/// Caches the status of the other members for the operations page.
///
/// Concurrent callers share one round of requests. Each member is queried at most once in each interval, and only on demand.
final class ClusterStatusCache: Sendable {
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

    private struct State {
        /// The last completed round.
        var report: Report?
        /// The round in progress; `missing` counts its outstanding replies.
        var inFlight: Report?
        var missing = 0
        /// The callers that are waiting for the round in progress.
        var waiting: [CheckedContinuation<Report, Never>] = []
    }

    private let node: any LedgerNode
    private let interval: TimeAmount
    private let membersMax: Int
    private let state = Mutex(State())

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
        await withCheckedContinuation { continuation in
            let now = NIODeadline.now()
            let (cached, mustRefresh) = state.withLock { state -> (Report?, Bool) in
                if state.inFlight != nil {
                    state.waiting.append(continuation)
                    return (nil, false)
                }
                if let report = state.report, now - report.requestedAt < interval {
                    return (report, false)
                }
                state.waiting.append(continuation)
                state.inFlight = Report(requestedAt: now)
                return (nil, true)
            }
            if let cached { continuation.resume(returning: cached) }
            if mustRefresh { refresh(at: now) }
        }
    }

    private func refresh(at now: NIODeadline) {
        let own = node.status
        var others = own.members.map(\.id).filter { $0 != own.id }
        // A leader that has just been removed from the members may still lead for a moment.
        if let leader = own.leader, leader != own.id, !others.contains(leader) {
            others.insert(leader, at: 0)
        }
        others = Array(others.prefix(membersMax))
        guard !others.isEmpty else { return finish() }
        state.withLock { $0.missing = others.count }
        for member in others {
            node.status(of: member, deadline: now + interval) { [self] status in
                take(status, of: member)
            }
        }
    }

    private func take(_ status: NodeStatus?, of member: NodeID) {
        let isLast = state.withLock { state in
            if let status {
                state.inFlight?.answers[member] = status
            } else if let requestedAt = state.inFlight?.requestedAt {
                let before = state.report.flatMap { report in
                    requestedAt - report.requestedAt < interval * Self.retainedIntervals
                        ? report.silentSince[member] : nil
                }
                state.inFlight?.silentSince[member] = before ?? requestedAt
            }
            state.missing -= 1
            return state.missing == 0
        }
        if isLast { finish() }
    }

    private func finish() {
        let (report, waiting) = state.withLock { state in
            let report = state.inFlight
            defer {
                state.report = report
                state.inFlight = nil
                state.waiting = []
            }
            return (report, state.waiting)
        }
        guard let report else { preconditionFailure("a round of status queries must be in flight") }
        for continuation in waiting { continuation.resume(returning: report) }
    }
}
