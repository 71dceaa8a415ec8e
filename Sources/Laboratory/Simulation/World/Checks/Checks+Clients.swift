import Histories
import Ledger
import Raft

/// The checks of the answers that clients receive, and of the ledger's own invariants.
extension Checks {
    /// Checks that an answer equals any earlier one, and follows everything acknowledged before its request.
    mutating func answered(
        _ intent: ClientIntent,
        _ answer: Answer,
        at now: WorldTime
    ) throws(Violation) {
        // An answer that asks for a recall is provisional.
        guard let request = intent.request, answer.levelsToRecall.isEmpty else { return }
        try times.note(answer.logTime, at: now)
        try answers.note(request.id, answer)
        try holds.answered(intent, answer, at: now)
        try reached(answer.position, intent, at: now)
    }

    mutating func reached(
        _ position: Position,
        _ intent: ClientIntent,
        at now: WorldTime
    ) throws(Violation) {
        let earlier = acknowledged.highest(before: intent.requestedAt)
        guard position > earlier else {
            throw Violation(
                .realTime,
                """
                \(intent) took effect at \(position.rawValue), but \(earlier.rawValue) had been acknowledged before \
                it was sent
                """
            )
        }
        acknowledged.acknowledge(position, at: now)
    }

    /// Checks that a read meets its consistency level and its reported staleness bound.
    func read(
        _ position: Position,
        _ promise: ReadPromise,
        completeAsOf: WorldTime?,
        arrivedAt: WorldTime,
        on node: SimulatedNode
    ) throws(Violation) {
        if let completeAsOf {
            let owed = acknowledged.highest(before: completeAsOf)
            guard position >= owed else {
                throw Violation(
                    .freshness,
                    "\(node.id) shows \(position.rawValue) and claims to be complete as of "
                        + "\(completeAsOf), when \(owed.rawValue) had been acknowledged"
                )
            }
        }
        let owed: Position
        switch promise {
        case .stale, .bounded: owed = Position(0)
        case .session(let seen): owed = seen
        case .linearizable: owed = acknowledged.highest(before: arrivedAt)
        }
        guard position >= owed else {
            throw Violation(
                .realTime,
                "a read at \(node.id) shows position \(position.rawValue), but had to include \(owed.rawValue)"
            )
        }
    }

    /// Audits every row of a ledger, which is slow and so is done only occasionally.
    func audit(_ state: SimulatedLedgerState, of node: SimulatedNode) throws(Violation) {
        if let first = LedgerAudit.check(state.rows).first {
            throw Violation(.ledger, "on \(node.id): \(first)")
        }
        guard state.digest == state.rows.digest() else {
            throw Violation(
                .equalDigests,
                "the incremental digest differs from the digest of the whole ledger"
            )
        }
    }
}
