extension RaftCore {
    /// Produces the batched effects of all inputs since the last flush, and appends them to `effects`.
    ///
    /// These are the new commit index, one log write, the appends to peers, the acknowledgement to the leader, and the
    /// entries to apply.
    public mutating func flush(into effects: inout Effects) {
        guard halted == nil else { return }
        do {
            try settle(&effects)
        } catch {
            halt(error, &effects)
        }
    }

    private mutating func settle(_ effects: inout Effects) throws(FatalViolation) {
        if role == .leader, mustRecount {
            mustRecount = false
            recountCommit()
        }
        if role == .leader {
            offerTransferIfCaughtUp(&effects)
            try giveUpIfLost(&effects)
            try settleMembership(&effects)
        }
        if role == .leader { settleReads(&effects) }
        var slices = Slices()
        issueWrite(&slices, &effects)
        if role == .leader {
            for slot in peers.indices { replicate(to: slot, &slices, &effects) }
        }
        acknowledge(&effects)
        handOut(&effects)
        log.trimWindow(through: min(releasedIndex, storage.durableIndex), limits: limits)
    }

    /// Calls `step` for each input in order, then `flush` once, as a driver does with a batch of inputs.
    ///
    /// Throws `FatalViolation` if the node must stop.
    @inlinable
    public mutating func run(
        _ inputs: some Sequence<Input>,
        into effects: inout Effects
    ) throws(FatalViolation) {
        for input in inputs { try step(input, into: &effects) }
        flush(into: &effects)
    }

    /// Commits the last entry that a quorum has durably, if that entry is of the current term (rules 5 and 6).
    ///
    /// Figure 8 of the Raft paper shows why the term matters: an entry of an older term can be on a majority and still
    /// be overwritten. Such an entry commits with the first later entry of the current term.
    private mutating func recountCommit() {
        let own =
            settings.has(.countsOwnUndurableEntries) ? log.lastIndex : storage.durableIndex
        guard let held = quorum(own: own, of: { $0.match }),
            held > commitIndex,
            log.term(at: held) == term || settings.has(.commitsOldTermByCounting)
        else { return }
        advanceCommit(to: held)
    }

    private mutating func issueWrite(_ slices: inout Slices, _ effects: inout Effects) {
        let last = log.lastIndex
        guard
            staged.hasHardState || staged.truncateFrom != nil || staged.install != nil
                || staged.from <= last
        else { return }
        let entries = slices.entries(from: staged.from, through: last, of: log.window)
        effects.persist.append(
            PersistBatch(
                ticket: storage.issue(through: last, at: now),
                install: staged.install,
                hardState: staged.hasHardState ? hardState : nil,
                truncateFrom: staged.truncateFrom,
                entries: entries
            )
        )
        staged = Staged(from: last.next)
    }

    private mutating func acknowledge(_ effects: inout Effects) {
        guard let ack = pendingAck else { return }
        pendingAck = nil
        let message = Message.appendReply(
            .accepted(match: ack.match, freeBytes: UInt64(freeBytes), applied: reportedApplied)
        )
        if settings.has(.acknowledgesBeforeDurable) {
            reply(message, to: ack.to, &effects)
            return
        }
        sendDurably(
            Envelope(from: id, to: ack.to, term: term, message: message),
            logThrough: ack.match,
            &effects
        )
    }

    /// Passes newly committed entries to the state machine, without waiting for this node's own disk (rule 29).
    private mutating func handOut(_ effects: inout Effects) {
        let through = commitIndex
        guard through > handedOutIndex, !lacksState else { return }
        var first = handedOutIndex.next
        if first < log.window.first {
            let last = min(through, log.window.first.previous)
            effects.apply.append(CommittedRange(first: first, last: last, entries: []))
            first = last.next
        }
        if first <= through {
            let entries = log.window.entries(from: first, through: through)
            effects.apply.append(CommittedRange(first: first, last: through, entries: entries))
        }
        handedOutIndex = through
    }
}
