extension RaftCore {
    /// A view of the core at this moment; complete only right after `flush`.
    public var status: Status {
        Status(
            id: id,
            role: role,
            term: term,
            vote: hardState.vote,
            leader: leader,
            last: log.last,
            snapshot: log.snapshot,
            durableIndex: storage.durableIndex,
            commitIndex: commitIndex,
            appliedIndex: appliedIndex,
            configuration: log.activeConfiguration,
            oldestWriteAgeTicks: oldestWriteAgeTicks,
            uncommittedBytes: uncommittedBytes,
            catchUp: catchUpStatus,
            transferTarget: transfer?.target,
            halt: halted
        )
    }

    private var catchUpStatus: CatchUpStatus? {
        guard let catchUp, let slot = slot(of: catchUp.node) else { return nil }
        return CatchUpStatus(
            node: catchUp.node,
            round: catchUp.round,
            target: catchUp.target,
            match: peers[slot].match,
            applied: peers[slot].applied
        )
    }

    /// The log is durable up to here.
    public var durableIndex: LogIndex { storage.durableIndex }

    /// Whether a follower has missed two heartbeats in a row, and has heard nothing else of its leader either.
    public var isLeaderSilent: Bool {
        role == .follower && electionElapsedTicks > 2 * settings.heartbeatTicks
    }

    /// What a leader knows of its peers, by name; empty on others.
    public var peerStatuses: [PeerStatus] {
        peers.map { peer in
            PeerStatus(
                id: peer.id,
                mode: peer.mode,
                match: peer.match,
                next: peer.next,
                inFlightAppends: peer.inFlight.count,
                silentTicks: peer.lastSeenAt.distance(to: now)
            )
        }
    }

    /// The configuration in force at the applied index, which a copy of the state carries.
    public var appliedConfiguration: LoggedConfiguration { log.configurations[0] }

    /// The term of an entry, durable or not; nil outside the log, whose snapshot's position is inside.
    public func term(at index: LogIndex) -> Term? { log.term(at: index) }

    /// An entry that is in memory, durable or not; nil outside the log and before the window.
    public func entry(at index: LogIndex) -> Entry? {
        index >= log.window.first && index < log.window.end ? log.window[index] : nil
    }
}
