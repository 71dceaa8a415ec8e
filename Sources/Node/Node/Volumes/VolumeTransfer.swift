import Ledger
import LedgerDatabase
import Logging
import NodeInterface
import Raft
import RaftTransport
import Replica
import SQLiteSupport

/// Transfers volumes between nodes; snapshots don't include volumes, so a new node fetches them while it serves.
final class VolumeTransfer {
    private unowned let node: NodeLoop
    var volumes = VolumeWatch()

    init(_ node: NodeLoop) { self.node = node }

    func updateVolumes(_ report: RetentionReport?, _ failure: DatabaseError?) {
        if let failure, failure != volumes.failure {
            node.logger.error("volume maintenance failed", metadata: ["store.error": "\(failure)"])
        }
        volumes.failure = failure
        guard let report else { return }
        if let newest = report.missing.first, volumes.report.missing.isEmpty {
            node.logger.warning(
                "volumes are missing; fetching them from other nodes",
                metadata: ["count": "\(report.missing.count)", "newest": "\(newest.name)"]
            )
        }
        volumes.report = report
    }

    /// Requests a chunk of a volume from the peer chosen by `attempt`; the leader is tried last, because it is busiest.
    func requestChunk(
        of volume: Volume,
        at offset: Int,
        node attempt: Int,
        _ answer: @escaping @Sendable (VolumeManager.Chunk) -> Void
    ) {
        let raft = node.core.raftStatus
        let others = raft.configuration.configuration.members.filter { $0 != raft.id }.sorted()
        let peers = others.filter { $0 != raft.leader } + others.filter { $0 == raft.leader }
        guard !node.isStopped, attempt < peers.count else { return answer(.nobody) }
        let request = VolumeFrame(kind: .request, volume: volume, offset: offset)
        guard send(request, to: peers[attempt]) else { return answer(.lacking) }
        volumes.requested = (request, peers[attempt], answer)
    }

    func receiveVolumeFrame(_ payload: RawSpan, from peer: NodeID) {
        guard let frame = VolumeFrame(decoding: payload) else {
            node.counters.malformedFrames += 1
            return
        }
        guard frame.kind != .request else { return answer(frame, of: peer) }
        guard let requested = volumes.requested, requested.peer == peer,
            requested.request.volume == frame.volume,
            requested.request.offset == frame.offset
        else { return }
        volumes.requested = nil
        requested.answer(frame.kind == .chunk ? .bytes(frame.chunk) : .lacking)
    }

    /// Replies with the requested chunk; if the reader queue is full, nothing is sent, and the peer tries another node.
    private func answer(_ request: VolumeFrame, of peer: NodeID) {
        let reply = node.callback { _ = $0.volumeTransfer.send($1, to: peer) }
        _ = node.database.queryReaders.run { [archive = node.database.volumeArchive] _ in
            let chunk = archive.chunk(
                of: request.volume,
                at: request.offset,
                count: VolumeFrame.chunkBytes
            )
            let answer = VolumeFrame(
                kind: chunk == nil ? .lacking : .chunk,
                volume: request.volume,
                offset: request.offset,
                chunk: chunk ?? []
            )
            reply(answer)
        }
    }

    private func send(_ frame: VolumeFrame, to peer: NodeID) -> Bool {
        guard !node.isStopped, node.network.version(of: peer) != nil else {
            return false
        }
        defer { node.network.flush() }
        return node.network.sendEncoded(kind: FrameKinds.volumes, to: peer, frame.encode)
            == .queued
    }
}

/// The node loop's view of the `VolumeManager`: its last report, its failure and its pending request.
struct VolumeWatch {
    var report = RetentionReport()
    var failure: DatabaseError?
    /// The chunk request in flight; the `VolumeManager` requests one chunk at a time.
    var requested:
        (request: VolumeFrame, peer: NodeID, answer: @Sendable (VolumeManager.Chunk) -> Void)?

    var samples: [NodeMetrics.Sample] {
        [
            .gauge("estoque_retention_seconds", Double(report.retention.days) * 86_400)
                .help(
                    "How long closed documents and journal rows stay in the database; 0 means forever."
                ),
            .gauge("estoque_journal_rows_in_database", report.rowsLive)
                .help("Journal rows that have not been moved into volumes."),
            .gauge("estoque_volumes", report.volumes).help("Volumes that this node has."),
            .gauge("estoque_volumes_missing", report.missing.count)
                .help("Volumes that this node should have but lacks."),
            .gauge("estoque_volumes_failing", failure != nil)
                .help("1 while volumes can't be read, written, fetched or dropped."),
        ]
    }
}
