/// The rules that accept each store's facts exactly once and in order, despite duplicates, delays and clones.
extension LedgerRules {
    /// The result of comparing a submitted fact with the store's accepted chain.
    private enum Link {
        case next
        case known(FactFate)
        case forked
    }

    static func submit<State: LedgerRows>(
        _ command: SubmitFacts,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard let key = try state.locationKey(command.location) else {
            return .refused(.locationNotFound(command.location))
        }
        guard var agent = try agent(key, &state) else {
            return .refused(.storeNotRegistered(command.location))
        }
        if command.isSalvage { return try salvage(command, agent, key, origin, &state) }
        guard command.epoch == agent.epoch else {
            return .refused(.epochFenced(command.location, current: agent.epoch))
        }
        guard agent.state == .active else { return .refused(.storeFrozen(command.location)) }
        guard command.firstSequence <= agent.lastSequence + 1 else {
            return .refused(.sequenceGap(command.location, expected: agent.lastSequence + 1))
        }
        var fates: [FactFate] = []
        fates.reserveCapacity(command.facts.count)
        var previous = command.previousHash
        if command.facts.isEmpty,
            try isFork(before: command.firstSequence, previous, agent, key, &state)
        {
            return freeze(agent, key, at: command.firstSequence, &state, &changes)
        }
        for (index, fact) in command.facts.enumerated() {
            let sequence = command.firstSequence + UInt64(index)
            switch try link(fact, sequence, after: previous, agent, key, &state) {
            case .forked: return freeze(agent, key, at: sequence, &state, &changes)
            case .known(let fate):
                fates.append(fate)
                changes.tally.countRepeatedFact()
            case .next:
                let mark = FactMark(
                    location: command.location,
                    epoch: command.epoch,
                    sequence: sequence
                )
                let fate = try take(fact, mark, origin, &agent, key, &state, &changes)
                fates.append(fate)
            }
            previous = fact.hash
        }
        let isCaughtUp = recordReport(command, &agent, now: state.header.logTime)
        if isCaughtUp, origin.featureVersion >= .thirdRelease,
            agent.link.set(isConnected: true, at: state.header.position)
        {
            pending.reason = .storeConnected
            changes.stores.append(key)
        }
        state.setStoreRecord(.agent(agent), key: .agent(key))
        if isCaughtUp { try decideReviewed(in: command, origin, &state, &changes) }
        return .facts(
            FactsReceipt(
                location: command.location,
                epoch: agent.epoch,
                lastSequence: agent.lastSequence,
                lastHash: agent.lastHash,
                fates: fates
            )
        )
    }

    /// Updates the agent's last-seen time, and the time up to which its store's facts are complete.
    ///
    /// Returns true if the agent has no further facts to send.
    private static func recordReport(
        _ command: SubmitFacts,
        _ agent: inout StoreAgent,
        now: LogTime
    ) -> Bool {
        agent.lastSeen = now
        if let health = command.sourceHealth { agent.sourceHealth = health }
        agent.version += 1
        let end = command.firstSequence + UInt64(command.facts.count)
        guard let through = command.completeThrough, end == agent.lastSequence + 1 else {
            return false
        }
        agent.knownThrough = max(agent.knownThrough, min(through, now))
        return true
    }

    /// Classifies a submitted fact as the next in the chain, a duplicate of an accepted fact, or part of a fork.
    private static func link<State: LedgerRows>(
        _ fact: SubmittedFact,
        _ sequence: UInt64,
        after previous: FactHash,
        _ agent: StoreAgent,
        _ key: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> Link {
        if sequence > agent.lastSequence {
            return previous == agent.lastHash ? .next : .forked
        }
        // An agent never resends a fact so old that its hash was dropped, because that fact was acknowledged long ago.
        // Such a fact must come from an outdated copy of the agent's database.
        guard
            case .fact(let hash, let fate)? = try state.storeRecord(
                .fact(key, agent.epoch, sequence)
            ), hash == fact.hash
        else { return .forked }
        return .known(fate)
    }

    /// Whether a submission without facts shows that the agent's chain differs from the accepted one.
    private static func isFork<State: LedgerRows>(
        before sequence: UInt64,
        _ previous: FactHash,
        _ agent: StoreAgent,
        _ key: LocationKey,
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        guard sequence <= agent.lastSequence else { return previous != agent.lastHash }
        let record = try state.storeRecord(.fact(key, agent.epoch, sequence - 1))
        // If the hash was dropped, a fork can't be detected yet. No fact is lost, and the next one reveals it.
        guard case .fact(let hash, _)? = record else { return false }
        return hash != previous
    }

    /// Books or quarantines the next fact and advances the agent's last sequence number, within the same entry.
    private static func take<State: LedgerRows>(
        _ fact: SubmittedFact,
        _ mark: FactMark,
        _ origin: CommandOrigin,
        _ agent: inout StoreAgent,
        _ key: LocationKey,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> FactFate {
        let fate = try settle(
            fact,
            mark,
            after: agent.knownThrough,
            origin,
            &agent,
            key,
            &state,
            &changes
        )
        agent.lastSequence = mark.sequence
        agent.lastHash = fact.hash
        agent.factCount += 1
        if fate.isConflict { agent.conflictCount += 1 }
        if fate.contains(.quarantined) { agent.quarantineCount += 1 }
        state.setStoreRecord(
            .fact(hash: fact.hash, fate: fate),
            key: .fact(key, mark.epoch, mark.sequence)
        )
        if mark.sequence > LedgerLimits.factsKept {
            let old = mark.sequence - LedgerLimits.factsKept
            state.setStoreRecord(nil, key: .fact(key, mark.epoch, old))
        }
        return fate
    }

    /// Freezes a store whose chain has forked, so that no more facts are accepted until a person intervenes.
    ///
    /// This is the only refusal that changes the state, because a fork must not go unnoticed.
    private static func freeze<State: LedgerRows>(
        _ agent: StoreAgent,
        _ key: LocationKey,
        at sequence: UInt64,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) -> Outcome {
        var agent = agent
        agent.state = .frozen
        if agent.link.set(isConnected: false, at: state.header.position) {
            changes.stores.append(key)
        }
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        let mark = FactMark(location: agent.location, epoch: agent.epoch, sequence: sequence)
        let conflict = Conflict(
            kind: .fork,
            location: agent.location,
            sku: nil,
            openedAt: state.header.position,
            openedTime: state.header.logTime,
            cause: mark
        )
        state.setStoreRecord(.conflict(conflict), key: .fork(key))
        return .refused(.forked(agent.location, sequence: sequence))
    }

    /// Quarantines the facts from a recovered disk that follow the last accepted fact of its ended epoch.
    private static func salvage<State: LedgerRows>(
        _ command: SubmitFacts,
        _ agent: StoreAgent,
        _ key: LocationKey,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        guard
            case .closedEpoch(var closed)? = try state.storeRecord(
                .closedEpoch(key, command.epoch)
            ), closed.instance != agent.instance
        else { return .refused(.epochFenced(command.location, current: agent.epoch)) }
        guard command.firstSequence <= closed.lastSequence + 1 else {
            return .refused(.sequenceGap(command.location, expected: closed.lastSequence + 1))
        }
        var agent = agent
        var previous = command.previousHash
        var fates: [FactFate] = []
        fates.reserveCapacity(command.facts.count)
        for (index, fact) in command.facts.enumerated() {
            let sequence = command.firstSequence + UInt64(index)
            let mark = FactMark(
                location: command.location,
                epoch: command.epoch,
                sequence: sequence
            )
            if sequence <= closed.lastSequence {
                let record = try state.storeRecord(.fact(key, command.epoch, sequence))
                guard case .fact(let hash, let fate)? = record, hash == fact.hash else {
                    return .refused(.forked(command.location, sequence: sequence))
                }
                fates.append(fate)
            } else {
                guard previous == closed.lastHash else {
                    return .refused(.forked(command.location, sequence: sequence))
                }
                try setAside(fact, mark, [.quarantined], origin, key, &state)
                state.setStoreRecord(
                    .fact(hash: fact.hash, fate: [.quarantined]),
                    key: .fact(key, command.epoch, sequence)
                )
                closed.lastSequence = sequence
                closed.lastHash = fact.hash
                agent.quarantineCount += 1
                fates.append([.quarantined])
            }
            previous = fact.hash
        }
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        state.setStoreRecord(.closedEpoch(closed), key: .closedEpoch(key, command.epoch))
        return .facts(
            FactsReceipt(
                location: command.location,
                epoch: command.epoch,
                lastSequence: closed.lastSequence,
                lastHash: closed.lastHash,
                fates: fates
            )
        )
    }

    /// Journals a fact without booking it, and stores the fact for a later replay if its fate is `quarantined`.
    static func setAside<State: LedgerRows>(
        _ fact: SubmittedFact,
        _ mark: FactMark,
        _ fate: FactFate,
        _ origin: CommandOrigin,
        _ key: LocationKey,
        _ state: inout State
    ) throws(State.Failure) {
        if fate.contains(.quarantined) {
            let aside = QuarantinedFact(mark: mark, fact: fact, since: state.header.logTime)
            state.setStoreRecord(
                .quarantined(aside),
                key: .quarantined(key, mark.epoch, mark.sequence)
            )
        }
        var trace = FactTrace(
            mark: mark,
            hash: fact.hash,
            claimedTime: fact.claimedTime,
            prices: [],
            fate: fate
        )
        // A fact with only unknown items is never replayed, so this row is the only record of its payment.
        if origin.featureVersion >= .fourthRelease, !fate.contains(.quarantined),
            case .known(let known) = fact.content
        {
            let note = known.command.journalNote
            (trace.payment, trace.reason, trace.document) = (
                known.payment, note.reason, note.document
            )
        }
        try append(
            kind: .setAsideFact,
            cause: .fact(trace, actor: origin.actor, outcome: .done),
            movements: [],
            document: Reference(unchecked: mark.location.text),
            &state
        )
    }

    /// Books a quarantined fact that has become readable, or discards it.
    static func replay<State: LedgerRows>(
        _ command: ReplayFact,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        let mark = command.mark
        guard let key = try state.locationKey(mark.location) else {
            return .refused(.locationNotFound(mark.location))
        }
        let recordKey = StoreRecordKey.quarantined(key, mark.epoch, mark.sequence)
        guard case .quarantined(let aside)? = try state.storeRecord(recordKey),
            aside.fact.hash == command.hash, var agent = try agent(key, &state)
        else { return .refused(.factNotFound(mark)) }
        state.setStoreRecord(nil, key: recordKey)
        var fates: [FactFate] = []
        if let known = command.fact {
            var fact = aside.fact
            fact.content = .known(known)
            // A quarantined fact may be older than any count.
            let fate = try settle(
                fact,
                mark,
                after: LogTime(microseconds: 0),
                origin,
                &agent,
                key,
                &state,
                &changes
            )
            if fate.isConflict { agent.conflictCount += 1 }
            state.setStoreRecord(
                .fact(hash: fact.hash, fate: fate),
                key: .fact(key, mark.epoch, mark.sequence)
            )
            fates.append(fate)
        }
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        return .facts(
            FactsReceipt(
                location: mark.location,
                epoch: mark.epoch,
                lastSequence: agent.lastSequence,
                lastHash: agent.lastHash,
                fates: fates
            )
        )
    }
}
