import Ledger
import LedgerDatabase
import LedgerMachine
import NIOCore
import NodeInterface
import Replica
import SQLiteSupport

/// Recognizes the requests that were answered so long ago that the rules may not remember them.
///
/// The rules ignore journal rows from before the retention horizon, because nodes archive and drop those at their own
/// pace. So the node that receives a request repeats any answer that is more than a day old by itself. The horizon
/// lies at least eight days back, so the rules know every answer that is newer, or that this node has not applied yet.
/// Only a node that is days behind breaks that reasoning, and it therefore catches up first.
final class OldRequests {
    private unowned let node: NodeLoop
    /// The calls that wait for this node to catch up, in the order of their arrival.
    private var waiting: [(_ isCurrent: Bool) -> Void] = []

    init(_ node: NodeLoop) { self.node = node }

    /// The time a day ago by the ledger's or this machine's clock, because too late a time only costs a read.
    private var dayAgo: LogTime {
        max(node.ledgerTime, LogTime(microseconds: SystemClock.wallMicroseconds()))
            .earlier(by: LedgerLimits.answerRetentionMin)
    }

    /// Whether the requests can enter the log at once; this is on the hot path, and reads nothing for new ids.
    func areAbsent(from requests: [Request]) -> Bool {
        guard waiting.isEmpty else { return false }
        guard !node.isStateUnavailable else { return node.writes.refusal != nil }
        let dayAgo = dayAgo
        guard !mayBeFarBehind(dayAgo) else { return node.writes.refusal != nil }
        do {
            for index in requests.indices
            where try node.core.machine.state.oldAnswer(to: requests[index].id, before: dayAgo)
                != nil
            {
                return false
            }
            return true
        } catch {
            // `answers(to:)` repeats the read, and reports its failure.
            return false
        }
    }

    /// Returns the old answer of each request, as far as the applied state knows it.
    func answers(to requests: [Request]) -> Result<[OldAnswer?], ReadFailure> {
        let dayAgo = dayAgo
        return node.reads.stamped { () throws(DatabaseError) in
            try requests.map { request throws(DatabaseError) in
                try node.core.machine.state.oldAnswer(to: request.id, before: dayAgo)
            }
        }.map(\.value)
    }

    /// Calls `resume` once this node is less than a day behind, or with false if no leader confirms that in time.
    func whenCurrent(deadline: NIODeadline, _ resume: @escaping (_ isCurrent: Bool) -> Void) {
        guard !waiting.isEmpty || node.isStateUnavailable || mayBeFarBehind(dayAgo) else {
            return resume(true)
        }
        waiting.append(resume)
        guard waiting.count == 1 else { return }
        let timeout = node.withCore { $0.settings.leaderWaitNanoseconds }
        let deadline = min(deadline, .now() + .nanoseconds(Int64(clamping: timeout)))
        node.reads.whenReadable(.linearizable, deadline: deadline) { [unowned self] failure in
            let calls = waiting
            waiting = []
            for resume in calls { resume(failure == nil) }
        }
    }

    /// Whether the last applied entry is a day old, and no staleness proof shows that the ledger was merely idle.
    private func mayBeFarBehind(_ dayAgo: LogTime) -> Bool {
        guard node.core.machine.state.header.logTime < dayAgo else { return false }
        return node.shared.status().staleness.map { $0 > .minutes(1) } ?? true
    }
}
