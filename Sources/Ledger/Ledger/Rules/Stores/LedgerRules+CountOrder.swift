/// Counts at stores with an agent, whose sales may reach the ledger long after they were made.
///
/// A count books the difference between shelf and books. If a sale was made before the count and arrives after it,
/// the difference already includes it, and booking it subtracts it again. No clock is trusted to say which came
/// first, so the ledger books both and opens a conflict. The conflict's quantity is the correction that is due if
/// the movements came first. A count that finds no difference can't include any movement, and needs none.
extension LedgerRules {
    /// Records a count that did not come from the store's agent.
    ///
    /// It replaces the conflict of an earlier count. The state still has the level as it was before this one.
    static func noteCount<State: LedgerRows>(
        _ line: CountLine,
        at key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) {
        guard var agent = try agent(key.location, &state) else { return }
        try closeCountConflict(at: key, &state)
        guard line.counted != line.book else { return }
        agent.lastCountTime = state.header.logTime
        state.setStoreRecord(.agent(agent), key: .agent(key.location))
        _ = try state.storeRecord(.lastCount(key))
        state.setStoreRecord(.lastCount(agent.lastCountTime), key: .lastCount(key))
        // These units were booked between reading the books and now.
        try addToCountConflict(state.level(key).onHand - line.book, at: key, cause: nil, &state)
    }

    /// Notes a line of a fact that has just been booked, if it can't be ordered against a count.
    ///
    /// The fact happened after `earliest`. If it is a count itself, `book` is what the agent had on its books.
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
            // The store has counted again, against books that include any earlier count.
            try closeCountConflict(at: key, &state)
            guard change != 0, !agent.link.isConnected else { return }
            // It counted while offline, so its books lack what was booked at a node meanwhile.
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
        // It stays open at zero: a sale may have come before the count, and its return after it.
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
    /// Whether it says that a count may already include units that were also booked as a movement.
    package var isAboutCount: Bool { kind == .unmatched && mismatch == .countOutdated }
}
