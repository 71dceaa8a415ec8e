import Ledger

/// Registers the agent with the ledger, and checks that both have the same chain of facts.
extension AgentCore {
    mutating func register() {
        let command = RegisterStore(
            location: head.location,
            instance: head.instance,
            takeover: takesOver && head.epoch == 0
        )
        call(.register, sending: .registerStore(command))
    }

    mutating func registered(_ answer: Answer) throws(Rows.Failure) {
        registrationRefusal = nil
        if case .refused(let refusal) = answer.outcome { registrationRefusal = refusal }
        switch answer.outcome {
        case .store(let agent) where agent.instance == head.instance:
            note(logTime: answer.logTime)
            try agree(with: agent, at: answer.position)
        case .refused(.storeTaken) where head.epoch > 0: try freeze(.taken)
        case .refused(.storeFrozen): try freeze(.storeFrozen)
        default: try fail()
        }
    }

    /// Compares the ledger's chain with the agent's, at the ledger's last fact.
    ///
    ///
    /// ```
    /// ledger  ──●              behind: the ledger was restored, and the rest is sent again
    /// agent   ──●──●──●
    /// ledger  ──●──●──●──●     ahead: this database is an old copy, or a clone
    /// ```
    private mutating func agree(
        with agent: StoreAgent,
        at position: Position
    ) throws(Rows.Failure) {
        guard agent.state == .active else { return try freeze(.storeFrozen) }
        guard agent.lastSequence <= head.sequence else { return try freeze(.oldCopy) }
        guard agent.lastSequence + 1 >= head.firstRetained else { return try freeze(.ledgerLost) }
        guard let own = try link(at: agent.lastSequence) else {
            return try freeze(.ledgerLost)
        }
        guard own == agent.lastHash else { return try freeze(.forked) }
        let wentBack =
            head.isRestored || agent.lastSequence < head.acknowledged
            || agent.epoch < head.epoch
        if head.epoch == 0 { head.firstEpoch = agent.epoch }
        if agent.epoch != head.epoch || wentBack { try begin(agent, wentBack: wentBack) }
        if wentBack {
            head.acknowledged = agent.lastSequence
            head.acknowledgedHash = own
            head.acknowledgements.removeAll { $0.sequence > agent.lastSequence }
            head.isRestored = false
            try reloadOutbox()
            try repeatCheckedReturns(after: agent.lastSequence)
        }
        try acknowledge(through: agent.lastSequence)
        link.sentThrough = agent.lastSequence
        take(agent.settings)
        orderWaits.restart()
        link.reportSoon()
        link.isUp = true
        link.isCutOff = false
        cutOffSince = nil
        try beginFeed(agent, at: position)
    }

    /// Returns the hash of the agent's chain at a fact, or nil if that fact has been deleted.
    private mutating func link(at sequence: UInt64) throws(Rows.Failure) -> FactHash? {
        if sequence == 0 { return .start }
        if sequence == head.sequence { return head.hash }
        if sequence == head.acknowledged { return head.acknowledgedHash }
        return try staged.fact(sequence)?.hash
    }

    /// Starts a new epoch, or restarts one after a restore, and rehashes the facts that the ledger lacks.
    private mutating func begin(
        _ agent: StoreAgent,
        wentBack: Bool
    ) throws(Rows.Failure) {
        staged.clear([.allotment])
        session = nil
        head.epoch = agent.epoch
        if wentBack {
            head.allotmentsUnknownThrough = head.sequence
            // The flags of edited items name positions that a restored ledger may not reach, and all items are
            // downloaded anyway.
            staged.clear([.stale])
        }
        try relink(after: agent.lastSequence, agent.lastHash)
    }

    /// Recomputes the hashes of the facts after `sequence` for the current epoch, leaving their payloads unchanged.
    mutating func relink(
        after sequence: UInt64,
        _ hash: FactHash
    ) throws(Rows.Failure) {
        // All facts change in one commit, because a chain that is half in each epoch would be invalid.
        var previous = hash
        var next = sequence + 1
        while next <= head.sequence, var row = try staged.fact(next) {
            row.epoch = head.epoch
            row.previous = previous
            row.hash = codec.link(
                after: previous,
                epoch: head.epoch,
                sequence: next,
                row.fact
            )
            previous = row.hash
            staged.append(row)
            next += 1
        }
        head.hash = previous
    }

    mutating func reloadOutbox() throws(Rows.Failure) {
        outbox = OutboxSizes()
        var next = head.acknowledged + 1
        while next <= head.sequence, let row = try staged.fact(next) {
            outbox.add(row.fact.bytes.count)
            next += 1
        }
    }

    /// Follows the feed from the mirror's position, or starts to download a new mirror.
    private mutating func beginFeed(
        _ agent: StoreAgent,
        at position: Position
    ) throws(Rows.Failure) {
        if let barrier = head.allotmentsUnknownThrough, head.acknowledged < barrier { return }
        if let session {
            // Pages that were downloaded before the connection broke are still valid.
            guard session.table == nil else { return }
            link.isFollowing = true
            effects.append(.follow(after: session.position))
            return
        }
        guard let mirror = head.mirror, !needsResync, head.allotmentsUnknownThrough == nil,
            position.rawValue <= mirror.position.rawValue + settings.behindEntriesMax
        else {
            staged.clear(Set(AgentKey.Kind.next))
            counts.resyncs += 1
            session = MirrorSync(
                base: position,
                known: agent.lastSequence,
                isOfRestoredLedger: head.allotmentsUnknownThrough != nil
            )
            return
        }
        link.isFollowing = true
        effects.append(.follow(after: mirror.position))
    }
}
