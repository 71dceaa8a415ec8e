import NIOCore
import Raft
import RaftTransport

/// What goes to the peers.
extension ReplicaLoop {
    func send() {
        guard !effects.send.isEmpty || !effects.peerMessages.isEmpty else { return }
        applyNewAddresses()
        remindNewPeers()
        for envelope in effects.send {
            network.sendEncoded(kind: FrameKinds.raft, to: envelope.to, envelope.encode)
        }
        for (peer, message) in effects.peerMessages where isUnderstood(message, by: peer) {
            network.sendEncoded(kind: FrameKinds.replica, to: peer, message.encode)
        }
        flushByPace()
        effects.send.removeAll(keepingCapacity: true)
        effects.peerMessages.removeAll(keepingCapacity: true)
    }

    /// Moves a leader's links before it sends a new configuration (rule 8).
    ///
    /// Otherwise a learner could acknowledge its new address over the old link, and become a voter
    /// at an address that reaches nobody.
    private func applyNewAddresses() {
        if withCore({ $0.isLeader && $0.raftStatus.configuration.index != peersAsOf.index }) {
            dialPeers()
        }
    }

    /// A message that can't wait takes along all that wait for its peer.
    private func flushByPace() {
        for (peer, message) in effects.peerMessages {
            pace.note(sent: message, to: peer)
            network.flush(to: peer)
        }
        for envelope in effects.send {
            if pace.mayWait(envelope, among: core.configuration.configuration) {
                flushSoon()
            } else {
                network.flush(to: envelope.to)
            }
        }
    }

    private func flushSoon() {
        guard !isFlushScheduled else { return }
        isFlushScheduled = true
        eventLoop.assumeIsolated().scheduleTask(in: .nanoseconds(Int64(SendPace.hold))) { [self] in
            isFlushScheduled = false
            if !isStopped { network.flush() }
        }
    }
}
