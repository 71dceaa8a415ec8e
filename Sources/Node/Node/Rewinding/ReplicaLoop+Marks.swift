import NIOCore
import Raft
import RaftTransport
import Replica

/// What a node knows of its neighbours beside the log.
struct Neighbours {
    var marks: DiskWatermarks
    /// Of the programs, this node's among them.
    var versions: [NodeID: String]
    var urls: [NodeID: String]
    /// Being dialled: the marks are the first that they are sent.
    var untold: Set<NodeID> = []
    /// Those whose reminder it has stood since it started: only they are told its mark, which replaces what they remember.
    var agreeing: Set<NodeID> = []
    /// As they were when they were last told and saved.
    var kept: DiskWatermarks?
    var lookedAt = NodeInstant(nanoseconds: 0)
}

/// Neighbours remember how far each other's disks have come, and remind each other before they say anything else.
///
/// So a node that has gone back in time halts before it gives a vote to, or has one from, anybody who knows (rule 27).
extension ReplicaLoop {
    func remindNewPeers() {
        for peer in neighbours.untold where network.version(of: peer) != nil {
            neighbours.untold.remove(peer)
            advanceMarks()
            remind(peer)
        }
    }

    /// Tells and saves what has changed; an idle cluster does neither.
    func keepMarks() {
        let now = SystemClock.monotonic()
        guard !isStopped, now.nanoseconds(since: neighbours.lookedAt) >= DiskWatermarks.interval
        else { return }
        neighbours.lookedAt = now
        advanceMarks()
        guard neighbours.marks != neighbours.kept else { return }
        neighbours.kept = neighbours.marks
        for member in core.configuration.configuration.members { remind(member) }
        saveMarks()
    }

    func receiveMarks(_ payload: RawSpan, from peer: NodeID) {
        guard let frame = WatermarksFrame(decoding: payload) else {
            counters.malformedFrames += 1
            return
        }
        let last = core.raftStatus.last.index
        guard !neighbours.marks.hasRolledBack(frame.yours, of: core.id, last: last) else {
            let remembered = "start \(frame.yours.starts) and position \(frame.yours.settled)"
            return stopAfter(
                .wentBackInTime(
                    "this data directory is an older copy: \(peer) remembers a later state of it (\(remembered); "
                        + "the log here ends at \(last)). Let a new node take its place: "
                        + "estoque cluster replace \(core.id) NAME=HOST:PORT"
                )
            )
        }
        neighbours.versions[peer] = frame.version
        neighbours.urls[peer] = frame.url
        let hasStarted = frame.own.starts > neighbours.marks[peer].starts
        neighbours.marks[peer].advance(to: frame.own)
        if hasStarted { saveMarks() }
        if neighbours.agreeing.insert(peer).inserted { remind(peer) }
    }

    /// The programs of this node and of those that it is connected to, as far as they tell.
    var versions: [NodeID: String] {
        neighbours.versions.filter { $0.key == core.id || takesMarks($0.key) }
    }

    private func takesMarks(_ peer: NodeID) -> Bool {
        network.version(of: peer) ?? 0 >= FrameKinds.marksSince
    }

    private func advanceMarks() {
        neighbours.marks.advance(core.raftStatus, peers: core.peerStatuses)
    }

    private func remind(_ peer: NodeID) {
        guard takesMarks(peer) else { return }
        let frame = WatermarksFrame(
            own: neighbours.agreeing.contains(peer) ? neighbours.marks[core.id] : DiskWatermark(),
            yours: neighbours.marks[peer],
            version: neighbours.versions[core.id] ?? "",
            url: network.version(of: peer) ?? 0 >= FrameKinds.urlsSince
                ? neighbours.urls[core.id] : nil
        )
        network.sendEncoded(kind: FrameKinds.marks, to: peer, frame.encode)
        network.flush()
    }

    /// What a full disk doesn't take is in the next attempt.
    func saveMarks() {
        log.aside { [marks = neighbours.marks, id = core.id, directory = peers.directory] in
            try? marks.save(of: id, in: directory)
        }
    }
}
