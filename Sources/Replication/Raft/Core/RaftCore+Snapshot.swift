/// Sends a snapshot to a peer that needs entries which the leader has compacted away.
///
///     leader    peer lacks entries ─▶ takeSnapshots … snapshotTaken ─▶ offer ──▶ … reply ─▶ probe
///     follower  offer ─▶ fetches … snapshotFetched ─▶ PersistBatch.install … storageDone ─▶ reply
///
/// The driver transfers the snapshot's data. The core knows only its position and configuration.
extension RaftCore {
    // MARK: - The leader's part

    /// Stops sending entries to a peer, and requests a snapshot for it from the driver.
    mutating func offerSnapshot(to slot: Int, _ effects: inout Effects) {
        let mode = peers[slot].mode
        peers[slot].awaitSnapshot(now: now)
        reportMode(of: slot, was: mode, &effects)
        effects.takeSnapshots.append(peers[slot].id)
    }

    mutating func snapshotWanted(by peer: NodeID, _ effects: inout Effects) {
        guard role == .leader, !lacksState, let slot = slot(of: peer) else { return }
        peers[slot].wantsSnapshot = true
        effects.takeSnapshots.append(peer)
    }

    mutating func snapshotTaken(_ taken: SnapshotTaken, _ effects: inout Effects) {
        guard role == .leader, let slot = slot(of: taken.peer),
            peers[slot].mode == .snapshot || peers[slot].wantsSnapshot
        else { return }
        // A snapshot older than the start of the log would leave a gap, so drop it. `offerSnapshotAgain` requests a
        // newer one later.
        guard taken.last.index <= commitIndex, log.term(at: taken.last.index) == taken.last.term
        else { return }
        let offer = SnapshotOffer(last: taken.last, configuration: taken.configuration)
        peers[slot].wantsSnapshot = false
        if peers[slot].mode == .snapshot { peers[slot].offer(offer, now: now) }
        reply(.snapshot(offer), to: taken.peer, &effects)
    }

    mutating func snapshotProgress(of peer: NodeID) {
        guard role == .leader, let slot = slot(of: peer), peers[slot].mode == .snapshot
        else { return }
        peers[slot].advanceSnapshot(now: now)
        if catchUp?.node == peer { catchUp?.lastProgressAt = now }
    }

    /// Repeats the snapshot offer to a live peer that has made no progress with it for an election timeout (rule 23).
    ///
    /// If the log has been compacted past the offered snapshot, a new snapshot is requested instead.
    mutating func offerSnapshotAgain(to slot: Int, _ effects: inout Effects) {
        guard peers[slot].needsAppend,
            peers[slot].offeredAt.distance(to: now) >= settings.electionTicks
        else { return }
        peers[slot].needsAppend = false
        guard let offer = peers[slot].offered,
            log.term(at: offer.last.index) == offer.last.term
        else {
            offerSnapshot(to: slot, &effects)
            return
        }
        peers[slot].offer(offer, now: now)
        reply(.snapshot(offer), to: peers[slot].id, &effects)
    }

    mutating func receive(
        _ reply: SnapshotReply,
        from sender: NodeID,
        _ effects: inout Effects
    ) {
        guard role == .leader, let slot = slot(of: sender) else { return }
        peers[slot].lastSeenAt = now
        guard reply.isInstalled else {
            peers[slot].withdrawOffer()
            return
        }
        let freeBytes = UInt64(clamping: peers[slot].freeBytes)
        // Keep the old applied index; the peer's next heartbeat reply updates it.
        receive(
            .accepted(match: reply.match, freeBytes: freeBytes, applied: peers[slot].applied),
            from: sender,
            &effects
        )
        // The peer installed the offered snapshot, but the log has since been compacted past it.
        if peers[slot].mode == .snapshot, let offer = peers[slot].offered,
            reply.match >= offer.last.index
        {
            peers[slot].probe(from: peers[slot].match.next)
        }
    }

    /// The highest index through which the log may be compacted without cutting off a live peer (rule 24).
    ///
    /// It is nil if this node is not the leader, or if no live peer needs the log.
    public var neededByPeers: LogIndex? {
        guard role == .leader else { return nil }
        return
            peers
            .filter { $0.lastSeenAt.distance(to: now) < 10 * settings.electionTicks }
            .compactMap { peer in
                peer.mode == .snapshot ? peer.offered?.last.index : peer.match
            }
            .min()
    }

    // MARK: - The follower's part

    /// Starts fetching an offered snapshot, or replies at once if this node's log already covers it.
    ///
    /// A snapshot at or below the commit index brings nothing new. If the log has the snapshot's exact position, all
    /// entries up to there match the leader's and are committed (rule 12).
    mutating func receive(
        _ offer: SnapshotOffer,
        from leader: NodeID,
        _ effects: inout Effects
    ) {
        let last = offer.last
        if !isRestored(by: last), last.index <= commitIndex || log.term(at: last.index) == last.term
        {
            advanceCommit(to: last.index)
            answerInstalled(&effects, to: leader)
            return
        }
        guard !isInstalling else { return }
        guard last.term <= term, last.term > 0 else {
            effects.events.append(.messageIgnored(from: leader, .entriesOutOfOrder))
            return
        }
        // Finishing the snapshot that is partly fetched is cheaper than starting on a slightly newer one.
        if let fetching, fetching.leader == leader, fetching.last.index < last.index,
            fetching.term == term
        {
            effects.fetches.append(fetching.request)
            return
        }
        let fetch = Fetching(
            leader: leader,
            last: last,
            configuration: offer.configuration,
            term: term
        )
        fetching = fetch
        effects.fetches.append(fetch.request)
    }

    mutating func snapshotFetched(_ position: LogPosition, _ effects: inout Effects) {
        guard let fetch = fetching, fetch.last == position else { return }
        // The log on disk can keep the entries after this position only once the position itself has been written. Fail
        // for now; the next offer finds the snapshot already downloaded.
        guard position.index < staged.from || log.term(at: position.index) != position.term
        else { return snapshotFetchFailed(position, &effects) }
        fetching = nil
        guard position.index > commitIndex || isRestored(by: position) else {
            if let leader { answerInstalled(&effects, to: leader) }
            return
        }
        install(fetch, &effects)
    }

    mutating func snapshotFetchFailed(_ position: LogPosition, _ effects: inout Effects) {
        guard let fetch = fetching, fetch.last == position else { return }
        fetching = nil
        let answer = SnapshotReply(match: commitIndex, isInstalled: false)
        reply(.snapshotReply(answer), to: fetch.leader, &effects)
    }

    /// Restarts the log after the snapshot's position, and stages the install as the first step of the next write.
    private mutating func install(_ fetch: Fetching, _ effects: inout Effects) {
        let position = fetch.last
        let active = log.activeConfiguration
        let keepsSuffix =
            log.term(at: position.index) == position.term
            || (settings.has(.keepsConflictingSuffix) && log.lastIndex >= position.index)
        let configuration =
            settings.has(.keepsConfigurationAfterSnapshot) ? active : fetch.configuration
        log.install(position, configuration, keepsSuffix: keepsSuffix)
        if !keepsSuffix {
            storage.forgetEntries()
            pendingAck = nil
            staged.truncateFrom = nil
            staged.from = position.index.next
        }
        staged.from = max(staged.from, position.index.next)
        staged.install = SnapshotInstall(
            last: position,
            configuration: fetch.configuration,
            keepsSuffix: keepsSuffix
        )
        installTicket = nextTicket
        lacksState = false
        advanceCommit(to: position.index)
        handedOutIndex = position.index
        appliedIndex = position.index
        effects.events.append(.snapshotInstalling(position))
        if log.activeConfiguration != active { configurationChanged(&effects) }
        let answer = SnapshotReply(match: position.index, isInstalled: true)
        if let leader {
            effects.sendAfter.append(
                DeferredEnvelope(
                    ticket: nextTicket,
                    envelope: Envelope(
                        from: id,
                        to: leader,
                        term: term,
                        message: .snapshotReply(answer)
                    )
                )
            )
        }
    }

    private mutating func answerInstalled(_ effects: inout Effects, to leader: NodeID) {
        let answer = SnapshotReply(match: commitIndex, isInstalled: true)
        sendDurably(
            Envelope(from: id, to: leader, term: term, message: .snapshotReply(answer)),
            logThrough: commitIndex,
            &effects
        )
    }

    /// Whether this node has lost its state and a snapshot at this position may replace it.
    ///
    /// The snapshot must include everything applied so far, because clients may have seen those results.
    private func isRestored(by offered: LogPosition) -> Bool {
        lacksState && offered.index >= appliedIndex
    }

    /// Whether a write that installs a snapshot is still in flight.
    var isInstalling: Bool { installTicket.map { !storage.isDone($0) } ?? false }
}

/// A snapshot that this node is fetching from the leader.
struct Fetching: Sendable {
    let leader: NodeID
    let last: LogPosition
    let configuration: LoggedConfiguration
    /// The term in which the snapshot was offered.
    let term: Term

    var request: SnapshotFetch {
        SnapshotFetch(leader: leader, last: last, configuration: configuration)
    }
}
