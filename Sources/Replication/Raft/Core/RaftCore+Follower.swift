/// A follower's handling of appends and heartbeats from the leader (Raft thesis, section 3.5).
extension RaftCore {
    mutating func receive(
        _ append: Append,
        from leader: NodeID,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard isWellFormed(append) else {
            effects.events.append(.messageIgnored(from: leader, .entriesOutOfOrder))
            return
        }
        let previous = append.previous
        if previous.index >= log.snapshot.index {
            guard log.term(at: previous.index) == previous.term else {
                if previous.index <= commitIndex, !settings.has(.truncatesBelowCommit) {
                    throw .truncationBelowCommit(previous.index, commit: commitIndex)
                }
                let hint = log.terms.lastPosition(notAbove: previous)
                reply(
                    .appendReply(.rejected(previous: previous.index, hint: hint)),
                    to: leader,
                    &effects
                )
                return
            }
        }
        let taken = prefixThatFits(of: append.entries)
        try merge(taken, &effects)
        // Only the entries up to the end of this message are known to match the leader's. The rest of the log may come
        // from a deposed leader (rule 7).
        let verified = taken.last?.index ?? previous.index
        if settings.has(.truncatesWithoutConflict), verified < log.lastIndex,
            verified >= commitIndex, verified >= log.snapshot.index
        {
            try truncate(from: verified.next, &effects)
        }
        let isBelieved = settings.has(.commitsBeyondVerified)
        advanceCommit(to: min(append.commit, isBelieved ? log.lastIndex : verified))
        pendingAck = (to: leader, match: max(verified, pendingAck?.match ?? 0))
    }

    mutating func receive(
        _ heartbeat: Heartbeat,
        from leader: NodeID,
        _ effects: inout Effects
    ) {
        // The leader has already capped `commit` at the index that this node acknowledged in the current term.
        advanceCommit(to: min(heartbeat.commit, log.lastIndex))
        if heartbeat.sequence != 0 {
            reply(
                .heartbeatReply(
                    HeartbeatReply(sequence: heartbeat.sequence, applied: reportedApplied)
                ),
                to: leader,
                &effects
            )
        }
    }

    /// Appends the new entries, after truncating the log at the first entry whose term differs.
    ///
    /// Matching entries never cause a truncation, because a delayed append says nothing about the entries after it
    /// (rule 7).
    private mutating func merge(
        _ entries: [Entry],
        _ effects: inout Effects
    ) throws(FatalViolation) {
        var start = 0
        if let first = entries.first, first.index <= log.lastIndex {
            start = entries.count
            for (slot, entry) in entries.enumerated() where entry.index >= log.snapshot.index {
                guard let known = log.term(at: entry.index) else {
                    start = slot
                    break
                }
                if known != entry.term {
                    try truncate(from: entry.index, &effects)
                    start = slot
                    break
                }
            }
        }
        guard start < entries.count else { return }
        let active = log.activeConfiguration.index
        for entry in entries[start...] { try log.append(entry) }
        if log.activeConfiguration.index != active { configurationChanged(&effects) }
    }

    private mutating func truncate(
        from index: LogIndex,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard index > commitIndex || settings.has(.truncatesBelowCommit) else {
            throw .truncationBelowCommit(index, commit: commitIndex)
        }
        let active = log.activeConfiguration.index
        log.truncate(from: index)
        if !settings.has(.completionIgnoresOverwriting) { storage.truncate(from: index) }
        if index < staged.from {
            staged.from = index
            staged.truncateFrom = min(index, staged.truncateFrom ?? index)
        }
        effects.events.append(.truncated(from: index))
        if log.activeConfiguration.index != active { configurationChanged(&effects) }
    }

    mutating func configurationChanged(_ effects: inout Effects) {
        refreshMembership()
        effects.events.append(.configurationActivated(log.activeConfiguration))
    }

    /// The number of payload bytes that this follower can still accept (rule 25).
    ///
    /// Entries use up this capacity until they are both durable and applied.
    var freeBytes: Int {
        let first = max(min(releasedIndex, storage.durableIndex).next, log.window.first)
        return max(
            needsCurrentTermEntry ? 1 : 0,
            limits.unsettledBytesMax - log.window.byteCount(from: first, through: log.lastIndex)
        )
    }

    /// Whether the entries in memory can't be released until more entries arrive.
    ///
    /// Entries of older terms commit only through an entry of the leader's term (rule 5). So the follower must keep
    /// accepting entries until it has one, however full its memory is.
    private var needsCurrentTermEntry: Bool { log.last.term < term && releasedIndex >= commitIndex }

    /// Returns the leading entries of an append that fit in memory; the leader resends the rest when there is space.
    ///
    /// Entries already in the log cost nothing. One new entry of any size is accepted if no capacity is in use, or if
    /// `needsCurrentTermEntry` is true.
    private func prefixThatFits(of entries: [Entry]) -> [Entry] {
        guard let last = entries.last, last.index > log.lastIndex else { return entries }
        var left = freeBytes
        let takesOne = left == limits.unsettledBytesMax || needsCurrentTermEntry
        for (slot, entry) in entries.enumerated() where entry.index > log.lastIndex {
            left -= entry.payload.count
            if left < 0, !(takesOne && entry.index == log.lastIndex.next) {
                return Array(entries[..<slot])
            }
        }
        return entries
    }

    mutating func advanceCommit(to index: LogIndex) {
        commitIndex = max(commitIndex, index)
    }

    private func isWellFormed(_ append: Append) -> Bool {
        var last = append.previous
        guard (last.index == 0) == (last.term == 0) else { return false }
        for entry in append.entries {
            guard entry.index == last.index.next, entry.term > 0, entry.term >= last.term,
                entry.term <= term
            else {
                return false
            }
            last = entry.position
        }
        return last.term <= term
    }
}
