import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient

/// Runs an `AdminTask`: reads the cluster's status, requests the change, and polls until it succeeds or fails.
///
/// The request is conditional on the configuration that was read first. This keeps two admins from making conflicting
/// changes, and keeps a change whose reply was lost from being made twice.
struct AdminRun<Admin: ClusterAdmin> {
    let task: AdminTask
    let admin: Admin
    /// The timeout for the whole task, including the wait for it to finish.
    let limit: Duration
    /// Whether to poll until the change has finished, instead of returning once the leader accepts it.
    let isWaiting: Bool
    var progress: ChangeProgress

    private let start = ContinuousClock.now

    /// The timeout for finding a leader and having it accept the task.
    private static var requestTimeout: Duration { .seconds(15) }
    /// Polling stops if no node has replied for this long.
    private static var idleTimeout: Duration { .seconds(30) }
    private static var pause: Duration { .milliseconds(100) }

    private var elapsed: Duration { ContinuousClock.now - start }

    /// Runs the task and returns its outcome, whether it succeeded or failed.
    mutating func run() async -> AdminResult {
        let before = await newest()
        var result: AdminResult
        switch task {
        case .change(let change): result = await run(change, seen: before)
        case .transfer(let target): result = await transfer(to: target, seen: before)
        }
        progress.end()
        result.elapsed = elapsed
        return result
    }

    /// Returns the leader's status report or, without a leader, the report with the newest membership configuration.
    private func newest() async -> NodeReport? {
        if let report = await admin.leaderReport() { return report }
        return await admin.nodes().compactMap(\.report)
            .filter { !$0.removed && !$0.members.isEmpty }
            .max { $0.configurationPosition < $1.configurationPosition }
    }

    // MARK: - Members

    private mutating func run(_ change: MemberChange, seen: NodeReport?) async -> AdminResult {
        let accepted: UInt64
        do throws(EstoqueError) {
            accepted =
                try await admin.change(
                    change,
                    expecting: seen.map { Position($0.configurationPosition) },
                    timeout: min(limit, Self.requestTimeout)
                ).rawValue
        } catch {
            guard let position = Self.begun(error, after: seen) else {
                var refusal = result(of: error, seen)
                if error.reason == .nodeAlreadySo, let text = change.explainExistingMember(in: seen)
                {
                    refusal.message = text
                }
                return refusal
            }
            accepted = position
        }
        progress.show(.begun(at: accepted), after: elapsed)
        guard isWaiting else {
            return result(
                .accepted,
                "started at position \(accepted); 'estoque cluster status' shows its progress",
                seen,
                accepted: accepted
            )
        }
        var end = await watch(ChangeGoal(change), accepted: accepted)
        if end.outcome == .done, let text = change.explainUnusedRemoval(before: seen) {
            end.message = text
        } else if end.outcome == .givenUp, let text = change.explainUnchangedAddress(in: end.report)
        {
            end.message += " " + text
        }
        return end
    }

    /// Returns the log position of a change whose reply was lost, if the error's metadata shows that it was made.
    private static func begun(_ error: EstoqueError, after seen: NodeReport?) -> UInt64? {
        guard error.isOutcomeUnknown, let seen,
            error.problem.metadata[MetadataName.isChangeSeen] == "true",
            let position = error.problem.metadata[MetadataName.configurationPosition]
                .flatMap({ UInt64($0) }),
            position > seen.configurationPosition
        else { return nil }
        return position
    }

    private mutating func watch(_ goal: ChangeGoal, accepted: UInt64) async -> AdminResult {
        let end = await follow { reports in
            // Check every report, because a node that lags may not know yet that the change has finished.
            var phase: ChangePhase?
            for report in reports {
                switch goal.verdict(in: report, accepted: accepted) {
                case .inProgress(let its): phase = phase ?? its
                case let verdict: return .over(verdict, report)
                }
            }
            return .inProgress(phase ?? .silence)
        }
        switch end {
        case .over(.done, let report):
            return result(.done, goal.achievement, report, accepted: accepted)
        case .over(.givenUp(let givenUp), let report):
            return result(
                .givenUp,
                givenUp.explanation(in: report),
                report,
                accepted: accepted,
                reason: givenUp.reason.word
            )
        case .over(_, let report):
            return result(
                .undone,
                """
                the cluster no longer shows the change: the leader stepped down before it was committed, or another \
                change reverted it. Check 'estoque cluster status', then run the command again
                """,
                report,
                accepted: accepted
            )
        case .outOfTime(let phase, let report):
            return result(
                .timedOut,
                "\(phase.text). The change continues without this command; 'estoque cluster status' shows its progress",
                report,
                accepted: accepted
            )
        }
    }

    // MARK: - Leadership

    private mutating func transfer(to wanted: String?, seen: NodeReport?) async -> AdminResult {
        if let wanted, seen?.nodeID == wanted, seen?.role == .leader {
            return result(.done, "\(wanted) is already the leader.", seen)
        }
        let target: String
        do throws(EstoqueError) {
            target = try await admin.transferLeadership(
                to: wanted,
                timeout: min(limit, Self.requestTimeout)
            )
        } catch {
            return result(of: error, seen)
        }
        progress.show(.transferring(to: target), after: elapsed)
        guard isWaiting else {
            return result(.accepted, "transferring leadership to \(target)", seen)
        }
        let end = await follow { reports in
            if let report = reports.first(where: { $0.leader == target }) {
                return .over(.done, report)
            }
            // Only the leader knows whether the transfer has been abandoned.
            if let report = reports.first(where: { $0.role == .leader }),
                report.transferTarget != target
            {
                return .over(.undone, report)
            }
            return .inProgress(reports.isEmpty ? .silence : .transferring(to: target))
        }
        switch end {
        case .over(.done, let report): return result(.done, "\(target) is the leader.", report)
        case .over(_, let report):
            return result(
                .givenUp,
                """
                \(target) did not take over within an election timeout; \(report.nodeID) is the leader and accepts \
                writes. 'estoque cluster status' shows whether \(target) is reachable and up to date
                """,
                report,
                reason: "no_progress"
            )
        case .outOfTime(let phase, let report): return result(.timedOut, phase.text, report)
        }
    }

    // MARK: - Watching

    /// The result of one poll of the cluster.
    private enum Observation {
        case inProgress(ChangePhase)
        case over(ChangeVerdict, NodeReport)
    }

    private enum End {
        case over(ChangeVerdict, NodeReport)
        case outOfTime(ChangePhase, NodeReport?)
    }

    /// Polls the leader's status, or every node's if there is no leader, until the change ends or the timeout expires.
    private mutating func follow(_ read: ([NodeReport]) -> Observation) async -> End {
        var lastSeenAt = elapsed
        var last: NodeReport?
        while true {
            var reports = await admin.leaderReport().map { [$0] } ?? []
            if reports.isEmpty { reports = await admin.nodes().compactMap(\.report) }
            if let report = reports.first {
                lastSeenAt = elapsed
                last = report
            }
            let phase: ChangePhase
            switch read(reports) {
            case .over(let verdict, let report): return .over(verdict, report)
            case .inProgress(let its): phase = its
            }
            progress.show(phase, after: elapsed)
            let isOver = elapsed >= limit || elapsed - lastSeenAt >= Self.idleTimeout
            guard !isOver, (try? await Task.sleep(for: Self.pause)) != nil else {
                return .outOfTime(phase, last)
            }
        }
    }

    // MARK: - Results

    private func result(
        _ outcome: AdminResult.Outcome,
        _ message: String,
        _ report: NodeReport?,
        accepted: UInt64? = nil,
        reason: String? = nil
    ) -> AdminResult {
        AdminResult(
            task: task,
            outcome: outcome,
            reason: reason,
            message: message,
            accepted: accepted,
            // A removed node's view of the members is out of date.
            report: report.flatMap { $0.removed ? nil : $0 },
            elapsed: elapsed
        )
    }

    private func result(of error: EstoqueError, _ seen: NodeReport?) -> AdminResult {
        let outcome: AdminResult.Outcome =
            if error.isOutcomeUnknown { .unknown } else if error.isUnavailable {
                .unavailable
            } else { .refused }
        return result(outcome, error.explanation, seen, reason: error.reason.rawValue)
    }
}
