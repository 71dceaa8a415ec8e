import Logging
import NIOCore
import Raft
import RaftTransport
import Replica
import Synchronization

/// Sends the core's messages to the peers, dispatches incoming frames, and decides which peers to dial.
final class PeerConnections: PeerNetworkDelegate {
    private unowned let node: NodeLoop
    var pace = SendPace()
    private var isFlushScheduled = false
    private var peersAsOf = PeersAsOf()
    /// Whether a peer has reported that this node was removed from the cluster.
    var isReportedRemoved = false
    /// The ledger's identity; nil until the first entry is applied.
    var ledger: LedgerID?

    init(_ node: NodeLoop) { self.node = node }

    func received(kind: UInt8, payload: RawSpan, from peer: NodeID) {
        guard !node.isStopped else { return }
        switch kind {
        case FrameKinds.raft:
            guard let envelope = try? Envelope(decoding: payload), envelope.from == peer else {
                node.counters.malformedFrames += 1
                return
            }
            pace.note(received: envelope)
            node.step(.raft(envelope))
        case FrameKinds.replica:
            guard let message = try? PeerMessage(decoding: payload) else {
                node.counters.malformedFrames += 1
                return
            }
            node.step(.peer(message, from: peer))
        case FrameKinds.status:
            node.statusQueries.receiveStatus(payload, from: peer)
        case FrameKinds.contacts:
            node.heartbeats.receiveContacts(payload)
        case FrameKinds.marks:
            node.rollback.receiveWatermarks(payload, from: peer)
        case FrameKinds.room:
            node.heartbeats.receiveConnectionCapacity(payload, from: peer)
        case FrameKinds.volumes:
            node.volumeTransfer.receiveVolumeFrame(payload, from: peer)
        default:
            node.counters.malformedFrames += 1
        }
    }

    func arriving(kind: UInt8, from peer: NodeID) {
        guard !node.isStopped else { return }
        node.step(.arriving(from: peer, isOfConsensus: kind == FrameKinds.raft))
    }

    /// Does nothing, because `step` has already scheduled a turn to run after the remaining sockets are read.
    func readCompleted() {}

    func authorize(
        _ peer: NodeID,
        incarnation: Incarnation,
        returnAddress: PeerAddress?
    ) -> PeerVerdict {
        let known = node.peers.peers
        let verdict = node.peers.authorize(
            peer,
            incarnation: incarnation,
            returnAddress: returnAddress
        )
        if node.peers.peers != known {
            // Dial later, because the network is in the middle of a handshake.
            let bound = NIOLoopBound(node, eventLoop: node.eventLoop)
            node.eventLoop.execute { bound.value.connections.dialPeers() }
        }
        return verdict
    }

    func peerChanged(_ peer: NodeID, to state: PeerState) {
        guard !node.isStopped else { return }
        node.logger.debug(
            "peer connection changed",
            metadata: ["peer": "\(peer)", "state": "\(state)"]
        )
        switch state {
        case .waiting(let failure):
            if case .refused(let refusal) = failure, refusal.reason == .retired { noteRemoval() }
            node.statusQueries.abandonStatusQueries(to: peer)
            node.step(.peerUnreachable(peer))
            if case .refused(let refusal) = failure {
                node.rollback.haltIfWiped(refusedBy: peer, refusal)
            }
        case .connected:
            node.rollback.sendWatermarksToNewPeers()
            // A peer accepts this node again, so any reported removal was rolled back before it committed.
            isReportedRemoved = false
            if let version = node.network.version(of: peer) {
                node.step(.peerConnected(peer, version: version))
            }
        case .dialling, .greeting:
            node.rollback.records.awaitingWatermarks.insert(peer)
        case .removed:
            node.rollback.records.awaitingWatermarks.remove(peer)
        }
    }

    private func noteRemoval() {
        guard !isReportedRemoved else { return }
        isReportedRemoved = true
        node.logger.warning("this node was removed from its cluster; stop it and delete its data")
    }

    func peerOverflowed(_ peer: NodeID) {
        guard !node.isStopped else { return }
        node.step(.peerUnreachable(peer))
    }

    func peerInterrupted(_ peer: NodeID) {
        guard !node.isStopped else { return }
        node.statusQueries.abandonStatusQueries(to: peer)
        node.step(.peerInterrupted(peer))
    }

    func send() {
        guard !node.effects.send.isEmpty || !node.effects.peerMessages.isEmpty else { return }
        applyNewAddresses()
        node.rollback.sendWatermarksToNewPeers()
        for envelope in node.effects.send {
            node.network.sendEncoded(kind: FrameKinds.raft, to: envelope.to, envelope.encode)
        }
        for (peer, message) in node.effects.peerMessages {
            node.network.sendEncoded(kind: FrameKinds.replica, to: peer, message.encode)
        }
        flushByPace()
        node.effects.send.removeAll(keepingCapacity: true)
        node.effects.peerMessages.removeAll(keepingCapacity: true)
    }

    /// Moves a leader's links before it sends a new configuration (rule 8).
    ///
    /// Otherwise a learner could acknowledge its new address over the old link, and become a voter
    /// at an address that reaches nobody.
    private func applyNewAddresses() {
        if node.withCore({ $0.isLeader && $0.raftStatus.configuration.index != peersAsOf.index }) {
            dialPeers()
        }
    }

    /// Flushes urgent messages at once, along with everything queued for their peer, and the rest after a delay.
    private func flushByPace() {
        for (peer, message) in node.effects.peerMessages {
            pace.note(sent: message, to: peer)
            node.network.flush(to: peer)
        }
        for envelope in node.effects.send {
            if pace.mayWait(envelope, among: node.core.appliedConfiguration.configuration) {
                flushSoon()
            } else {
                node.network.flush(to: envelope.to)
            }
        }
    }

    private func flushSoon() {
        guard !isFlushScheduled else { return }
        isFlushScheduled = true
        node.eventLoop.assumeIsolated().scheduleTask(in: .nanoseconds(Int64(SendPace.hold))) {
            [self, node] in
            isFlushScheduled = false
            if !node.isStopped { node.network.flush() }
        }
    }

    /// Updates the set of dialled peers from the configuration and from the nodes that have connected to this one.
    func dialPeers() {
        guard !node.isStopped else { return }
        peersAsOf = PeersAsOf(node.core.raftStatus, leader: node.core.answeringLeader)
        let active = node.core.raftStatus.configuration
        node.peers.update(
            active.configuration,
            committed: peersAsOf.isCommitted
                ? active.configuration : node.core.appliedConfiguration.configuration,
            leader: peersAsOf.leader
        )
        node.network.setPeers(node.peers.peers)
    }

    /// Calls `dialPeers` if the configuration, its commit status or the leader has changed.
    func dialPeersIfChanged(_ raft: Status) {
        let leader = node.withCore { $0.answeringLeader }
        if peersAsOf != PeersAsOf(raft, leader: leader) { dialPeers() }
    }

    /// Publishes the committed feature version, and refuses peers that are too old to read its entries.
    func noteFeatureVersion() {
        // Before the first entry, the configuration comes from the settings and has no feature version.
        guard node.core.appliedIndex > 0 else { return }
        let level = node.core.appliedConfiguration.configuration.level
        guard node.shared.featureVersion.exchange(level, ordering: .relaxed) != level else {
            return
        }
        node.network.demand(version: NodeLoop.Machine.peerVersion(of: level))
    }

    /// Passes the ledger's identity on to the handshake and the volumes, once the first entry is applied.
    func noteLedger() {
        guard ledger == nil, node.core.appliedIndex > 0, !node.isStateUnavailable else { return }
        let identity = node.core.appliedConfiguration.configuration.ledger
        ledger = identity
        node.network.demand(ledger: identity)
        node.database.volumeArchive.assign(to: identity)
    }
}

/// The Raft state from which the set of dialled peers was last computed.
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

/// The kinds of frames between nodes.
enum FrameKinds {
    static let raft: UInt8 = 1
    static let replica: UInt8 = 2
    static let status: UInt8 = 3
    /// Reports of recently seen store agents.
    static let contacts: UInt8 = 4
    static let marks: UInt8 = 5
    static let volumes: UInt8 = 6
    static let room: UInt8 = 7
}
