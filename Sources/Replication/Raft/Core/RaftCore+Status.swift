extension RaftCore {
    /// The core's current status, which is up to date only right after `flush`.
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

    /// The index up to which this node's log is durable.
    public var durableIndex: LogIndex { storage.durableIndex }

    /// The feature version of the log's last configuration, which commits before any entry that is appended now.
    public var featureVersion: UInt8 { log.activeConfiguration.configuration.level }

    /// Whether this node is a follower that has received nothing from its leader for two heartbeat intervals.
    public var isLeaderSilent: Bool {
        role == .follower && electionElapsedTicks > 2 * settings.heartbeatTicks
    }

    /// The replication status of each peer, sorted by name; empty unless this node is the leader.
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

    /// The configuration in force at the applied index, which is the one that a snapshot carries.
    public var appliedConfiguration: LoggedConfiguration { log.configurations[0] }

    /// Returns the term of an entry, durable or not, or nil if the index is outside the log.
    ///
    /// The position just before the log's first entry counts as inside.
    public func term(at index: LogIndex) -> Term? { log.term(at: index) }

    /// Returns the entry at an index, durable or not, or nil if that entry is not in memory.
    public func entry(at index: LogIndex) -> Entry? {
        index >= log.window.first && index < log.window.end ? log.window[index] : nil
    }
}
