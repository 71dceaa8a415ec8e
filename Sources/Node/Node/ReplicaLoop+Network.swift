import Logging
import NIOCore
import Raft
import RaftTransport
import Synchronization

/// What comes from the peers.
extension ReplicaLoop: PeerNetworkDelegate {
    func received(kind: UInt8, payload: RawSpan, from peer: NodeID) {
        guard !isStopped else { return }
        switch kind {
        case FrameKinds.raft:
            guard let envelope = try? Envelope(decoding: payload), envelope.from == peer else {
                counters.malformedFrames += 1
                return
            }
            pace.note(received: envelope)
            step(.raft(envelope))
        case FrameKinds.replica:
            guard let message = try? PeerMessage(decoding: payload) else {
                counters.malformedFrames += 1
                return
            }
            step(.peer(message, from: peer))
        case FrameKinds.status:
            receiveStatus(payload, from: peer)
        case FrameKinds.contacts:
            receiveContacts(payload)
        case FrameKinds.marks:
            receiveMarks(payload, from: peer)
        case FrameKinds.room:
            receiveConnectionCapacity(payload, from: peer)
        case FrameKinds.volumes:
            receiveVolumeFrame(payload, from: peer)
        default:
            counters.malformedFrames += 1
        }
    }

    func arriving(kind: UInt8, from peer: NodeID) {
        guard !isStopped else { return }
        step(.arriving(from: peer, isOfConsensus: kind == FrameKinds.raft))
    }

    /// Peers of an earlier version are not sent what they don't know.
    func isUnderstood(_ message: PeerMessage, by peer: NodeID) -> Bool {
        message.version <= network.version(of: peer) ?? PeerMessage.versions.lowerBound
    }

    /// The turn is scheduled already, behind the sockets that are still to be read.
    func readCompleted() {}

    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict {
        let known = peers.peers
        let verdict = peers.authorize(
            peer,
            incarnation: incarnation,
            returnAddress: returnAddress
        )
        if peers.peers != known {
            // Not now: the network is in the middle of a handshake.
            let bound = NIOLoopBound(self, eventLoop: eventLoop)
            eventLoop.execute { bound.value.dialPeers() }
        }
        return verdict
    }

    /// The configuration, or who has come by, says whom to dial.
    func dialPeers() {
        guard !isStopped else { return }
        peersAsOf = PeersAsOf(core.raftStatus, leader: core.answeringLeader)
        let active = core.raftStatus.configuration
        peers.update(
            active.configuration,
            committed: peersAsOf.isCommitted
                ? active.configuration : core.appliedConfiguration.configuration,
            leader: peersAsOf.leader
        )
        network.setPeers(peers.peers)
    }

    /// What is committed here says what entries may hold, and that whoever can't read it stays out.
    func noteEntryLevel() {
        let level = core.appliedConfiguration.configuration.level
        guard shared.entryLevel.exchange(level, ordering: .relaxed) != level else { return }
        network.demand(version: PeerMessage.version(of: level))
    }

    /// Who is to be dialled hangs on the members, on whether they are committed, and on who leads.
    func dialPeersIfChanged(_ raft: Status) {
        let leader = withCore { $0.answeringLeader }
        if peersAsOf != PeersAsOf(raft, leader: leader) { dialPeers() }
    }

    func peerChanged(_ peer: NodeID, to state: PeerState) {
        guard !isStopped else { return }
        logger.debug(
            "peer connection changed",
            metadata: ["peer": "\(peer)", "state": "\(state)"]
        )
        switch state {
        case .waiting(let failure):
            if case .refused(let refusal) = failure, refusal.reason == .retired { noteRemoval() }
            abandonStatusQueries(to: peer)
            step(.peerUnreachable(peer))
            if case .refused(let refusal) = failure { haltIfWiped(refusedBy: peer, refusal) }
        case .connected:
            remindNewPeers()
            // A removal that was taken back before it committed.
            isTurnedAway = false
            if let version = network.version(of: peer) {
                step(.peerConnected(peer, version: version))
            }
        case .dialling, .greeting:
            neighbours.untold.insert(peer)
        case .removed:
            neighbours.untold.remove(peer)
        }
    }

    private func noteRemoval() {
        guard !isTurnedAway else { return }
        isTurnedAway = true
        logger.warning("this node was removed from its cluster; stop it and delete its data")
    }

    func peerOverflowed(_ peer: NodeID) {
        guard !isStopped else { return }
        step(.peerUnreachable(peer))
    }

    func peerInterrupted(_ peer: NodeID) {
        guard !isStopped else { return }
        abandonStatusQueries(to: peer)
        step(.peerInterrupted(peer))
    }
}

/// What the peers were last taken from.
struct PeersAsOf: Equatable {
    var index = LogIndex(0)
    var isCommitted = true
    var leader: NodeID?

    init() {}

    init(_ raft: Status, leader: NodeID?) {
        index = raft.configuration.index
        isCommitted = raft.configuration.index <= raft.commitIndex
        self.leader = leader
    }
}
