/// Sending the log to peers: in a pipeline, in batches, within limits.
extension RaftCore {
    /// Entries already copied out of the window in this flush: peers that stand at the same place
    /// share one array, and the leader's own write shares it too.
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
        // Where the logs agree is asked without entries if those would have to be read from disk, or
        // if the peer has no room for them.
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
        // What is on its way may be lost, and by now be gone from the log too.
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

    /// The position before an index; nil if the log no longer reaches that far back.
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

    /// Tells an idle peer of a commit, so that reads there are fresh.
    ///
    /// Where appends are on their way their answers lead to a next message, which will tell it for
    /// nothing. That is too late for what takes long to apply: a peer that does so at the same time as
    /// its leader doesn't miss the heartbeats.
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
        // Into the window: its beginning moves on meanwhile, and the peer would never get there.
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

    /// Sends what the driver read from the log store, if it is still what the peer waits for.
    mutating func entriesLoaded(
        _ loaded: LoadedEntries,
        _ effects: inout Effects
    ) throws(FatalViolation) {
        guard role == .leader, let slot = slot(of: loaded.peer),
            peers[slot].loadingFrom == loaded.from
        else { return }
        peers[slot].loadingFrom = nil
        // A late acknowledgement may have overtaken the reading: the next flush asks for what follows.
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
