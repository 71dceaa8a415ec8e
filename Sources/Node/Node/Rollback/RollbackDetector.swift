import Ledger
import Raft
import RaftTransport
import Replica

/// Halts a node whose data directory was wiped or replaced by an older copy.
///
/// Peers remember each other's disk watermarks, and exchange them before any other message. So a node whose disk was
/// rolled back halts before it exchanges a vote with any peer that can detect the rollback (rule 27).
final class RollbackDetector {
    private unowned let node: NodeLoop
    var records: PeerRecords

    init(_ node: NodeLoop, records: PeerRecords) {
        self.node = node
        self.records = records
    }

    func sendWatermarksToNewPeers() {
        for peer in records.awaitingWatermarks where node.network.version(of: peer) != nil {
            records.awaitingWatermarks.remove(peer)
            advanceWatermarks()
            remind(peer)
        }
    }

    /// Periodically sends the watermarks to the members and saves them, but only if they have changed.
    func shareWatermarks() {
        let now = SystemClock.monotonic()
        guard !node.isStopped,
            now.nanoseconds(since: records.checkedAt) >= DiskWatermarks.interval
        else { return }
        records.checkedAt = now
        advanceWatermarks()
        guard records.marks != records.saved else { return }
        records.saved = records.marks
        for member in node.core.appliedConfiguration.configuration.members { remind(member) }
        saveWatermarks()
    }

    func receiveWatermarks(_ payload: RawSpan, from peer: NodeID) {
        guard let frame = WatermarksFrame(decoding: payload) else {
            node.counters.malformedFrames += 1
            return
        }
        let last = node.core.raftStatus.last.index
        guard !records.marks.hasRolledBack(frame.yours, of: node.core.id, last: last) else {
            let remembered = "start \(frame.yours.starts) and position \(frame.yours.settled)"
            return node.stopAfter(
                .wentBackInTime(
                    """
                    this data directory is an older copy: \(peer) remembers a later state of it (\(remembered); the \
                    log here ends at \(last)). Replace this node with a new one: estoque cluster replace \
                    \(node.core.id) NAME=HOST:PORT
                    """
                )
            )
        }
        records.versions[peer] = frame.version
        records.urls[peer] = frame.url
        let hasStarted = frame.own.starts > records.marks[peer].starts
        records.marks[peer].advance(to: frame.own)
        if hasStarted { saveWatermarks() }
        if records.agreeing.insert(peer).inserted { remind(peer) }
    }

    /// Halts if a peer's refusal shows that this node's data directory has replaced an earlier one.
    ///
    /// Otherwise two wiped nodes would elect each other, and serve an empty ledger. A peer is believed only if the
    /// settings name it and this directory has never worked with it, so that a machine left over from another ledger
    /// can't stop a cluster by taking a member's address.
    func haltIfWiped(refusedBy peer: NodeID, _ refusal: RaftTransport.Refusal) {
        guard refusal.reason == .wrongLedger || PeerDirectory.reportsWipe(refusal),
            node.peers.isInSettings(peer), records.marks[peer] == DiskWatermark()
        else { return }
        node.stopAfter(
            .wentBackInTime(
                """
                this data directory was wiped, or \(peer) is left over from another ledger (\(peer) reports: \
                \(refusal.text)). To keep the ledger of \(peer), replace this node with one that has a new name: \
                estoque cluster replace \(node.core.id) NAME=HOST:PORT; if most nodes were wiped, use `estoque node \
                recover` on \(peer). To discard that ledger, stop \(peer) and delete its data before you start this \
                node again
                """
            )
        )
    }

    /// The program versions of this node and of the connected peers that report one.
    var versions: [NodeID: String] {
        records.versions.filter { $0.key == node.core.id || isConnected($0.key) }
    }

    private func isConnected(_ peer: NodeID) -> Bool {
        node.network.version(of: peer) != nil
    }

    private func advanceWatermarks() {
        records.marks.advance(node.core.raftStatus, peers: node.core.peerStatuses)
    }

    private func remind(_ peer: NodeID) {
        guard isConnected(peer) else { return }
        let frame = WatermarksFrame(
            own: records.agreeing.contains(peer)
                ? records.marks[node.core.id] : DiskWatermark(),
            yours: records.marks[peer],
            version: records.versions[node.core.id] ?? "",
            url: records.urls[node.core.id]
        )
        node.network.sendEncoded(kind: FrameKinds.marks, to: peer, frame.encode)
        node.network.flush()
    }

    /// Saves the watermarks in the background; a failure, such as a full disk, is made up for by the next save.
    func saveWatermarks() {
        node.log.runOnReader {
            [marks = records.marks, id = node.core.id, directory = node.peers.directory] in
            try? marks.save(of: id, in: directory)
        }
    }
}

/// A node's knowledge of its peers that isn't in the log: disk watermarks, program versions and URLs.
struct PeerRecords {
    var marks: DiskWatermarks
    /// The program version of each node, including this one.
    var versions: [NodeID: String]
    var urls: [NodeID: String]
    /// The peers being dialled, which must be sent the watermarks before any other message.
    var awaitingWatermarks: Set<NodeID> = []
    /// The peers whose remembered watermark this node has been checked against since it started.
    ///
    /// Only these peers are sent this node's own watermark, because it overwrites what they remember.
    var agreeing: Set<NodeID> = []
    /// The watermarks as they were last sent and saved.
    var saved: DiskWatermarks?
    var checkedAt = NodeInstant(nanoseconds: 0)
}
