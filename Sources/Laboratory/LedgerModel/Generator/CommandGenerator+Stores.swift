import Ledger

/// Generates what stores' agents send, clones and old copies included, and an admin's decisions about them.
extension CommandGenerator {
    /// Picks a location, which usually has an agent.
    mutating func store() -> LocationID { recent(ledger.stores.keys, or: [place()]) }

    private mutating func epoch(of store: LocationID) -> UInt32 {
        let epoch = ledger.stores[store]?.agent.epoch ?? 1
        return rarely(20) ? chance.pick([max(1, epoch - 1), epoch + 1]) : epoch
    }

    mutating func hash() -> FactHash { FactHash(words: (chance.bits(), 0, 0, 0)) }

    mutating func registration() -> RegisterStore {
        registration(at: rarely(2) ? store() : place())
    }

    private mutating func registration(at store: LocationID) -> RegisterStore {
        let agent = ledger.stores[store]?.agent
        let isNew = rarely(3) || agent?.state == .frozen && !rarely(4)
        return RegisterStore(
            location: store,
            instance: isNew ? name("database") : agent?.instance ?? name("database"),
            takeover: !rarely(3),
            settings: sometimes(2) {
                StoreSettings(
                    onlineShare: $0.chance.pick([0, 0, 0, 30, 30, 101]),
                    releasesHolds: !$0.rarely(4)
                )
            }
        )
    }

    mutating func disconnection() -> DisconnectStore {
        let store = store()
        return DisconnectStore(
            location: store,
            expectedVersion: rarely(5) ? 1 : ledger.stores[store]?.agent.version ?? 1,
            knownThrough: ledger.time
        )
    }

    mutating func grant() -> GrantAllotment {
        let store = store()
        return GrantAllotment(location: store, epoch: epoch(of: store), lines: allotmentLines())
    }

    mutating func revocation() -> RevokeAllotment {
        let store = store()
        return RevokeAllotment(
            location: store,
            epoch: epoch(of: store),
            skus: rarely(3) ? [] : [sku()],
            reason: reason()
        )
    }

    /// Returns a store's next facts, or its registration if it needs one first.
    mutating func submission() -> Command {
        let id = store()
        guard let store = ledger.stores[id], store.agent.state == .active || rarely(2) else {
            return rarely(4)
                ? .submitFacts(facts(at: id, epoch: 1, after: 0, .start))
                : .registerStore(registration(at: id))
        }
        if rarely(12), let again = submissions[id] { return .submitFacts(again) }
        let agent = store.agent
        var submission = facts(
            at: id,
            epoch: epoch(of: id),
            after: agent.lastSequence,
            agent.lastHash
        )
        if rarely(15), let end = store.endedEpochs[agent.epoch - 1] {
            submission = facts(
                at: id,
                epoch: agent.epoch - 1,
                after: end.lastSequence,
                end.lastHash
            )
            (submission.isSalvage, submission.completeThrough) = (true, nil)
        }
        if !submission.isSalvage { addReview(to: &submission) }
        submission.sourceHealth = sometimes(4) { $0.sourceHealth() }
        if rarely(30) { submission.firstSequence += 1 }
        if rarely(40) { submission.previousHash = hash() }
        submissions[id] = submission
        return .submitFacts(submission)
    }

    private mutating func sourceHealth() -> SourceHealth {
        SourceHealth(
            quarantinedRows: chance.pick([0, 3]),
            differingItems: chance.pick([0, 5]),
            silentTables: (0..<(rarely(20) ? 9 : chance.below(3))).map { "table_\($0)" },
            isHalted: rarely(4)
        )
    }

    private mutating func facts(
        at store: LocationID,
        epoch: UInt32,
        after sequence: UInt64,
        _ previous: FactHash
    ) -> SubmitFacts {
        let facts = (0..<chance.pick([0, 1, 1, 2, 4])).map { _ in
            let unread = UnreadFact(kind: 99, version: 99, payload: [1, 2, 3])
            return SubmittedFact(
                hash: hash(),
                claimedTime: ledger.time,
                content: rarely(25) ? .unknown(unread) : .known(fact(at: store))
            )
        }
        return SubmitFacts(
            location: store,
            epoch: epoch,
            firstSequence: sequence + 1,
            previousHash: previous,
            facts: facts,
            completeThrough: rarely(2) ? nil : ledger.time
        )
    }

    mutating func replay() -> ReplayFact {
        let waiting = ledger.stores.values.flatMap { store in
            zip(store.quarantine.keys, store.quarantine.values.map(\.hash))
        }
        let unknown = (FactMark(location: place(), epoch: 1, sequence: 1), hash())
        let (mark, hash) = recent(waiting, or: [unknown])
        let fact = rarely(3) ? nil : fact(at: mark.location)
        return ReplayFact(mark: mark, hash: hash, fact: fact, reason: reason())
    }

    mutating func decision() -> ResolveConflict {
        let kind = rarely(3) ? .unknownItem : chance.pick(Conflict.Kind.allCases)
        let open = ledger.conflicts.keys
        return ResolveConflict(
            conflict: recent(
                open.filter { ledger.conflicts[$0]?.kind == kind },
                or: open + [.fork(LocationKey(1))]
            ),
            decision: chance.pick([.apply, .apply, .dismiss]),
            reason: reason()
        )
    }
}
