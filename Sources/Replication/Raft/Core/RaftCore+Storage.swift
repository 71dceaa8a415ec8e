/// The core's dealings with the disk: messages that wait for a write, and detection of a stalled disk.
extension RaftCore {
    /// The ticket of the write that the next flush will issue.
    var nextTicket: Ticket { storage.lastIssued.next }

    /// Sends a message once the hard state, and the log through `index`, are durable (rule 1).
    ///
    /// If both are already durable, the message is sent at once.
    mutating func sendDurably(
        _ envelope: Envelope,
        logThrough index: LogIndex = 0,
        _ effects: inout Effects
    ) {
        if storage.isDone(hardStateTicket), index <= storage.durableIndex {
            effects.send.append(envelope)
            return
        }
        let isStaged = staged.hasHardState || index >= staged.from
        let ticket = isStaged ? nextTicket : storage.lastIssued
        effects.sendAfter.append(DeferredEnvelope(ticket: ticket, envelope: envelope))
    }

    mutating func storageDone(
        _ ticket: Ticket,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        try storage.complete(ticket)
        mustRecount = true
        if let own = ownVoteTicket, storage.isDone(own), role == .candidate {
            ownVoteTicket = nil
            try count(Ballot(voter: id, isGranted: true), &effects)
        }
    }

    /// Detects a disk that has not finished a write for an election timeout (rule 18).
    ///
    /// Ticks never wait for the disk, so a leader could otherwise lead for ever while storing nothing. Instead it gives
    /// up leadership and skips the next elections, which it would win only to stall again.
    mutating func watchStorage(_ effects: inout Effects) {
        slowDiskDetector.tick(
            commit: commitIndex,
            last: log.lastIndex,
            durable: storage.durableIndex,
            timeoutTicks: settings.electionTicks / 2
        )
        let isStalled = oldestWriteAgeTicks >= settings.electionTicks
        if isStalled != isStorageStalled {
            isStorageStalled = isStalled
            effects.events.append(.storageStalled(isStalled))
        }
        guard isStalled else { return }
        holdOffUntil = now.advanced(by: 2 * settings.electionTicks)
        if role == .leader { yieldLeadership(&effects) }
    }

    private mutating func yieldLeadership(_ effects: inout Effects) {
        if oldestWriteAgeTicks < 10 * settings.electionTicks {
            guard slowDiskDetector.isDiskSlow, transfer == nil else { return }
            tryHandingOver(&effects)
            guard transfer == nil else { return }
        }
        stepDown(.storageStalled, &effects)
    }

    var oldestWriteAgeTicks: Int { storage.oldestIssuedAt?.distance(to: now) ?? 0 }
}
