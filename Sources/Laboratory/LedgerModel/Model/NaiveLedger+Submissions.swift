import Ledger

/// The model's rules for the chain of a store's facts: each is taken once and in order, and a fork freezes the store.
extension NaiveLedger {
    mutating func submit(_ command: SubmitFacts) throws(Refused) -> Outcome {
        let id = command.location
        let agent = try agent(at: id)
        let fenced = Refusal.epochFenced(id, current: agent.epoch)
        var end = ClosedEpoch(
            instance: agent.instance,
            lastSequence: agent.lastSequence,
            lastHash: agent.lastHash
        )
        if command.isSalvage {
            end = try require(stores[id]?.endedEpochs[command.epoch], else: fenced)
            try require(end.instance != agent.instance, else: fenced)
        } else {
            try require(command.epoch == agent.epoch, else: fenced)
            try require(agent.state == .active, else: .storeFrozen(id))
        }
        let next = end.lastSequence + 1
        try require(command.firstSequence <= next, else: .sequenceGap(id, expected: next))
        if let sequence = firstDifference(of: command, from: end) {
            try require(!command.isSalvage, else: .forked(id, sequence: sequence))
            return freeze(at: command.mark(sequence))
        }
        var fates: [FactFate] = []
        for (sequence, fact) in zip(command.firstSequence..., command.facts) {
            let mark = command.mark(sequence)
            if sequence >= next {
                take(fact, as: mark, isSalvage: command.isSalvage)
                (end.lastSequence, end.lastHash) = (sequence, fact.hash)
            }
            fates.append(stores[id]?.facts[mark]?.fate ?? [])
        }
        if command.isSalvage {
            stores[id]?.endedEpochs[command.epoch] = end
        } else {
            noteReport(command, endingAt: end)
        }
        changeAgent(at: id)
        return .facts(
            FactsReceipt(
                location: id,
                epoch: command.epoch,
                lastSequence: end.lastSequence,
                lastHash: end.lastHash,
                fates: fates
            )
        )
    }

    /// Returns the number of the first fact that shows the submission to come from another chain.
    private func firstDifference(of command: SubmitFacts, from end: ClosedEpoch) -> UInt64? {
        func known(_ sequence: UInt64) -> FactHash? {
            stores[command.location]?.facts[command.mark(sequence)]?.hash
        }
        let first = command.firstSequence
        if command.facts.isEmpty, command.isSalvage { return nil }
        if first > end.lastSequence { return command.previousHash == end.lastHash ? nil : first }
        if command.facts.isEmpty {
            return known(first - 1) ?? command.previousHash == command.previousHash ? nil : first
        }
        return zip(first...end.lastSequence, command.facts).first { known($0) != $1.hash }?.0
    }

    private mutating func freeze(at mark: FactMark) -> Outcome {
        let id = mark.location
        stores[id]?.agent.state = .frozen
        setConnected(false, at: id)
        changeAgent(at: id)
        conflicts[.fork(key(id))] = newConflict(.fork, of: nil, at: id, cause: mark)
        return .refused(.forked(id, sequence: mark.sequence))
    }

    private mutating func take(_ fact: SubmittedFact, as mark: FactMark, isSalvage: Bool) {
        let id = mark.location
        var fate = FactFate.quarantined
        if !isSalvage {
            stores[id]?.agent.factCount += 1
            if case .known(let known) = fact.content, let agent = stores[id]?.agent {
                fate = book(known, as: mark, knownToFollow: agent.knownThrough)
            }
        }
        if fate == .quarantined { stores[id]?.agent.quarantineCount += 1 }
        record(fate, of: fact, as: mark)
    }

    private mutating func record(_ fate: FactFate, of fact: SubmittedFact, as mark: FactMark) {
        stores[mark.location]?.facts[mark] = (fact.hash, fate)
        stores[mark.location]?.quarantine[mark] = fate == .quarantined ? fact : nil
        if !fate.isDisjoint(with: [.unknownItem, .unmatched, .oversold, .negativeOnHand]) {
            stores[mark.location]?.agent.conflictCount += 1
        }
    }

    private mutating func noteReport(_ command: SubmitFacts, endingAt end: ClosedEpoch) {
        let id = command.location
        stores[id]?.agent.lastSequence = end.lastSequence
        stores[id]?.agent.lastHash = end.lastHash
        stores[id]?.agent.lastSeen = time
        if let health = command.sourceHealth { stores[id]?.agent.sourceHealth = health }
        guard let through = command.completeThrough,
            command.firstSequence + UInt64(command.facts.count) > end.lastSequence
        else { return }
        noteComplete(through: through, at: id)
        setConnected(true, at: id)
        decide(reviewedIn: command)
    }

    mutating func replay(_ command: ReplayFact) throws(Refused) -> Outcome {
        let (mark, id) = (command.mark, command.mark.location)
        try require(command.reason != nil, else: .reasonRequired)
        try require(locations[id] != nil, else: .locationNotFound(id))
        let waiting = stores[id]?.quarantine[mark].flatMap { $0.hash == command.hash ? $0 : nil }
        let submitted = try require(waiting, else: .factNotFound(mark))
        stores[id]?.quarantine[mark] = nil
        let fate = command.fact.map { book($0, as: mark, knownToFollow: LogTime(microseconds: 0)) }
        if let fate { record(fate, of: submitted, as: mark) }
        changeAgent(at: id)
        let agent = try agent(at: id)
        return .facts(
            FactsReceipt(
                location: id,
                epoch: mark.epoch,
                lastSequence: agent.lastSequence,
                lastHash: agent.lastHash,
                fates: fate.map { [$0] } ?? []
            )
        )
    }
}

extension SubmitFacts {
    fileprivate func mark(_ sequence: UInt64) -> FactMark {
        FactMark(location: location, epoch: epoch, sequence: sequence)
    }
}
