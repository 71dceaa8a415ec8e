/// The rules for stock counts at stores with an agent, whose sales may reach the ledger long after they happen.
///
/// A count books the difference between the shelf and the ledger. If a sale happens before the count but arrives after
/// it, the difference already includes the sale, so booking the sale subtracts it twice. No clock is trusted to say
/// which came first, so the ledger books both and opens a conflict. The conflict's quantity is the correction that is
/// due if the movements came first. A count that finds no difference can't include any movement, and needs no conflict.
extension LedgerRules {
    /// Records a count that did not come from the store's agent, and closes the conflict of any earlier count.
    ///
    /// The state must still hold the level as it was before this count.
    static func noteCount<State: LedgerRows>(
        _ line: CountLine,
        at key: LevelKey,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) {
        guard var agent = try agent(key.location, &state) else { return }
        try noteCounted(.onHand, of: line.sku, at: key.location, agent, origin, &state)
        try closeCountConflict(at: key, &state)
        guard line.counted != line.book else { return }
        agent.lastCountTime = state.header.logTime
        state.setStoreRecord(.agent(agent), key: .agent(key.location))
        _ = try state.storeRecord(.lastCount(key))
        state.setStoreRecord(.lastCount(agent.lastCountTime), key: .lastCount(key))
        // These units were booked after the book quantity was read, so the count may already include them.
        try addToCountConflict(state.level(key).onHand - line.book, at: key, cause: nil, &state)
    }

    /// Adds a fact's booked line to a conflict if the ledger can't tell whether it came before or after a count.
    ///
    /// The fact is known to have happened after `earliest`. If the fact is itself a count, `book` is the agent's book
    /// quantity.
    static func orderAgainstCount<State: LedgerRows>(
        _ change: Quantity,
        at key: LevelKey,
        book: Quantity?,
        _ mark: FactMark,
        after earliest: LogTime,
        _ agent: StoreAgent,
        _ state: inout State
    ) throws(State.Failure) {
        if agent.lastCountTime > earliest,
            case .lastCount(let time)? = try state.storeRecord(.lastCount(key)),
            time > earliest
        {
            try addToCountConflict(change, at: key, cause: mark, &state)
        } else if let book {
            // The store has counted again, and its book quantity already includes any earlier count.
            try closeCountConflict(at: key, &state)
            guard change != 0, !agent.link.isConnected else { return }
            // The store counted while offline, so its book quantity lacks what the cluster booked in the meantime.
            let unseen = try state.level(key).onHand - change - book
            try addToCountConflict(unseen, at: key, cause: mark, &state)
        }
    }

    private static func addToCountConflict<State: LedgerRows>(
        _ change: Quantity,
        at key: LevelKey,
        cause: FactMark?,
        _ state: inout State
    ) throws(State.Failure) {
        guard change != 0 else { return }
        var conflict = try conflict(.unmatched, 0, key, cause, &state)
        conflict.mismatch = .countOutdated
        if case .conflict(let open)? = try state.storeRecord(.countConflict(key)) {
            conflict = open
        }
        // The conflict stays open at zero, because a sale may have come before the count and its return after it.
        conflict.quantity -= change
        state.setStoreRecord(.conflict(conflict), key: .countConflict(key))
    }

    private static func closeCountConflict<State: LedgerRows>(
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) {
        guard try state.storeRecord(.countConflict(key)) != nil else { return }
        state.setStoreRecord(nil, key: .countConflict(key))
    }
}

extension Conflict {
    /// Whether the conflict warns that a count may already include units that were also booked as a movement.
    package var isAboutCount: Bool { kind == .unmatched && mismatch == .countOutdated }
}
