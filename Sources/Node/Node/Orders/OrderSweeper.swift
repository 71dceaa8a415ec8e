import Ledger
import LedgerDatabase
import LedgerMachine
import Logging
import NIOCore
import NodeInterface
import Raft
import Replica
import SQLiteSupport

/// Enforces orders' deadlines on the leader: it cancels unpaid orders, decides requests, and erases expired recipients.
///
/// The sweeper only proposes. The rules check each order again, so a payment that arrives first always wins.
final class OrderSweeper {
    /// The orders to cancel or decide, and the closed orders whose recipients have expired.
    private typealias Due = (overdue: [ReservationID], expired: [ReservationID])

    private unowned let node: NodeLoop
    /// The time of the next sweep, which is in the distant future while a sweep is in flight.
    private var nextSweep = NIODeadline.distantPast

    /// The maximum number of orders that one sweep cancels or decides.
    private static let releasesMax = 256
    private static let timeout = TimeAmount.seconds(10)

    init(_ node: NodeLoop) { self.node = node }

    func sweepIfDue() {
        guard .now() >= nextSweep, !node.isStateUnavailable,
            node.withCore({
                $0.isLeader && $0.featureVersion >= FeatureVersion.thirdRelease.rawValue
            }
            )
        else { return }
        nextSweep = .distantFuture
        // Wait for the database, or it would list the orders of the previous sweep again.
        let applied = Position(node.core.appliedIndex.rawValue)
        node.writeBack.whenStored(applied, deadline: .now() + Self.timeout) { [self] isStored in
            if isStored { search() } else { finish(hasProgressed: false) }
        }
    }

    private func search() {
        let now = node.ledgerTime
        let report = node.callback { $0.sweeper.submit($1) }
        let isQueued = node.database.queryReaders.run { reader in
            report(
                Result { () throws(DatabaseError) in
                    try Self.due(at: now, reader.get())
                }
            )
        }
        if !isQueued { finish(hasProgressed: false) }
    }

    private static func due(
        at now: LogTime,
        _ reader: DatabaseReader
    ) throws(DatabaseError) -> Due {
        let overdue = try reader.overdueOrders(at: now, limit: releasesMax)
        let days = try reader.orderPolicy().recipientDays
        guard days > 0 else { return (overdue, []) }
        // Recipients expire on the hour, because every erasure makes each node discard its log.
        let hour = LogTime(microseconds: now.microseconds - now.microseconds % 3_600_000_000)
        let expired = try reader.recipientsDue(
            closedBy: hour.earlier(by: .days(days)),
            limit: LedgerLimits.linesMax
        )
        return (overdue, expired)
    }

    private func commands(for overdue: [ReservationID]) -> [Command]? {
        let read: ReadResult<[Command]> = node.reads.stamped { () throws(DatabaseError) in
            try overdue.map { id throws(DatabaseError) in
                try node.core.machine.state.reservation(id)?.wait == nil
                    ? .release(Release(reservation: id, ifOverdue: true))
                    : .decideOrder(DecideOrder(reservation: id, ifOverdue: true))
            }
        }
        return try? read.get().value
    }

    private func submit(_ found: Result<Due, DatabaseError>) {
        if case .failure(let error) = found, error.code != .cancelled {
            node.logger.warning(
                "could not search for expired orders",
                metadata: ["error": "\(error)"]
            )
        }
        guard case .success(let (overdue, expired)) = found, var commands = commands(for: overdue)
        else { return finish(hasProgressed: false) }
        if !expired.isEmpty {
            let reason = Reference(unchecked: "EXPIRED")
            commands.append(.eraseRecipients(EraseRecipients(orders: expired, reason: reason)))
        }
        guard !commands.isEmpty else { return finish(hasProgressed: false) }
        var options = SubmitOptions()
        options.priority = .bulk
        var (unanswered, areAllAccepted) = (commands.count, true)
        let call = EncodedCall(commands.map(Request.ofCluster), options)
        node.writes.submit(call, deadline: .now() + Self.timeout) { [self] _, result in
            areAllAccepted = areAllAccepted && SubmitResult(result).isAccepted
            unanswered -= 1
            if unanswered == 0 { finish(hasProgressed: areAllAccepted) }
        }
    }

    /// Schedules the next sweep, at once if this one may have left orders behind because of its limits.
    private func finish(hasProgressed: Bool) {
        nextSweep = .now() + .milliseconds(hasProgressed ? 0 : node.limits.sweepMilliseconds)
    }
}
