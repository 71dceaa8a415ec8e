/// The leader's replication of its log to peers, pipelined, batched and flow-controlled.
extension RaftCore {
    /// A cache of the entry ranges copied out of the log window during one flush.
    ///
    /// Peers at the same index, and the leader's own log write, share one array.
    struct Slices {
        private var made: [[Entry]] = []

        mutating func entries(
            from low: LogIndex,
            through high: LogIndex,
            of window: LogWindow
        ) -> [Entry] {
            for slice in made where slice[0].index == low && slice[slice.count - 1].index == high {
                return slice
            }
            let slice = window.entries(from: low, through: high)
            if !slice.isEmpty { made.append(slice) }
            return slice
        }
    }

    mutating func replicate(to slot: Int, _ slices: inout Slices, _ effects: inout Effects) {
        let mode = peers[slot].mode
        let sentBefore = effects.send.count
        switch mode {
        case .probe: sendProbe(to: slot, &slices, &effects)
        case .replicate: sendPipeline(to: slot, &slices, &effects)
        case .snapshot: offerSnapshotAgain(to: slot, &effects)
        }
        reportMode(of: slot, was: mode, &effects)
        if effects.send.count == sentBefore { noticeCommit(to: slot, &effects) }
    }

    private mutating func sendProbe(
        to slot: Int,
        _ slices: inout Slices,
        _ effects: inout Effects
    ) {
        let peer = peers[slot]
        guard !peer.isPaused, peer.next <= log.lastIndex || peer.match.next < peer.next else {
            return
        }
        guard let previous = position(before: peer.next) else {
            offerSnapshot(to: slot, &effects)
            return
        }
        // Probe with an empty append if the entries would have to be read from disk, or if the peer has no space for
        // them.
        let isHeld =
            peer.next >= log.window.first && peer.next <= log.lastIndex && peer.freeBytes > 0
        let last = isHeld ? lastFitting(from: peer.next) : previous.index
        send(
            slices.entries(from: peer.next, through: last, of: log.window),
            after: previous,
            to: slot,
            &effects
        )
    }

    private mutating func sendPipeline(
        to slot: Int,
        _ slices: inout Slices,
        _ effects: inout Effects
    ) {
        while peers[slot].next <= log.lastIndex, !peers[slot].isFull(limits) {
            let next = peers[slot].next
            guard let previous = position(before: next) else {
                offerSnapshot(to: slot, &effects)
                return
            }
            guard next >= log.window.first else {
                load(for: slot, &effects)
                return
            }
            let last = peers[slot].freeBytes > 0 ? lastFitting(from: next) : next
            send(
                slices.entries(from: next, through: last, of: log.window),
                after: previous,
                to: slot,
                &effects
            )
        }
        guard peers[slot].needsAppend else { return }
        // The entries in flight may have been lost, and since compacted out of the log.
        guard let previous = position(before: peers[slot].next) else {
            offerSnapshot(to: slot, &effects)
            return
        }
        send([], after: previous, to: slot, &effects)
    }

    private func lastFitting(from index: LogIndex) -> LogIndex {
        log.window.lastFitting(
            from: index,
            entriesMax: limits.appendEntriesMax,
            bytesMax: limits.appendBytesMax
        )
    }

    /// Returns the position of the entry before `index`, or nil if that entry has been compacted away.
    private func position(before index: LogIndex) -> LogPosition? {
        log.term(at: index.previous).map { LogPosition(index: index.previous, term: $0) }
    }

    private mutating func send(
        _ entries: [Entry],
        after previous: LogPosition,
        to slot: Int,
        _ effects: inout Effects
    ) {
        let append = Append(previous: previous, commit: commitIndex, entries: entries)
        effects.send.append(
            Envelope(from: id, to: peers[slot].id, term: term, message: .append(append))
        )
        let last = entries.last?.index ?? previous.index
        peers[slot].sentCommit = max(peers[slot].sentCommit, min(commitIndex, last))
        peers[slot].sent(through: last, byteCount: payloadBytes(of: entries))
    }

    private func payloadBytes(of entries: [Entry]) -> Int {
        guard let first = entries.first, let last = entries.last else { return 0 }
        guard first.index >= log.window.first else {
            return entries.reduce(0) { $0 + $1.payload.count }
        }
        return log.window.byteCount(from: first.index, through: last.index)
    }

    /// Sends the new commit index to an idle peer, so that reads at that peer are fresh.
    ///
    /// A peer with appends in flight learns the commit index from the next message anyway. Large entries are the
    /// exception, because they take long to apply: a peer that applies them at the same time as the leader doesn't
    /// notice the gap in heartbeats.
    private mutating func noticeCommit(to slot: Int, _ effects: inout Effects) {
        let peer = peers[slot]
        let commit = min(peer.match, commitIndex)
        guard commit > peer.sentCommit else { return }
        let first = max(peer.sentCommit.next, log.window.first)
        let isLong = log.window.byteCount(from: first, through: commit) >= Entry.longPayloadBytes
        guard peer.inFlight.isEmpty || isLong else { return }
        sendHeartbeat(to: slot, 0, &effects)
    }

    private mutating func load(for slot: Int, _ effects: inout Effects) {
        guard peers[slot].loadingFrom == nil else { return }
        let from = peers[slot].next
        peers[slot].loadingFrom = from
        let entriesMax = peers[slot].freeBytes > 0 ? limits.appendEntriesMax : 1
        // Load past the start of the in-memory window, which keeps advancing, or the peer would never reach it.
        let lastLoadable = max(log.window.first.previous, min(releasedIndex, storage.durableIndex))
        let through = min(lastLoadable, from.advanced(by: entriesMax - 1))
        effects.load.append(
            LoadRequest(
                peer: peers[slot].id,
                from: from,
                through: through,
                payloadBytesMax: limits.appendBytesMax
            )
        )
    }

    /// Sends a peer the entries that the driver read from disk, if the peer still needs them.
    mutating func entriesLoaded(
        _ loaded: LoadedEntries,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard role == .leader, let slot = slot(of: loaded.peer),
            peers[slot].loadingFrom == loaded.from
        else { return }
        peers[slot].loadingFrom = nil
        // A late acknowledgement may have arrived during the disk read. The next flush then loads the right entries.
        guard peers[slot].next == loaded.from else { return }
        guard let last = loaded.entries.last, let previous = position(before: loaded.from) else {
            offerSnapshot(to: slot, &effects)
            return
        }
        guard loaded.entries[0].index == loaded.from,
            loaded.from.distance(to: last.index) == loaded.entries.count - 1,
            log.term(at: last.index) == last.term,
            log.term(at: loaded.from) == loaded.entries[0].term
        else { throw .driverContract(.loadedForeignEntries(loaded.from)) }
        send(loaded.entries, after: previous, to: slot, &effects)
    }
}
