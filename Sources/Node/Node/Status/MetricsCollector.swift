import Ledger
import LedgerDatabase
import LedgerMachine
import NIOCore
import NodeInterface
import Raft
import RaftLog
import RaftTransport
import Replica

/// Collects the node's samples for `/metrics`.
final class MetricsCollector {
    private unowned let node: NodeLoop

    init(_ node: NodeLoop) { self.node = node }

    func samples(_ raft: Status) -> [NodeMetrics.Sample] {
        typealias Sample = NodeMetrics.Sample
        var samples = [
            Sample(
                "estoque_raft_term",
                .gauge,
                Double(raft.term.rawValue),
                help: "Current term."
            ),
            Sample(
                "estoque_remembered_answers",
                .gauge,
                Double(node.core.machine.state.rememberedAnswers.count),
                help: "Answers that a repeated request would get again, at most."
            ),
            Sample(
                "estoque_remembered_answers_index_bytes",
                .gauge,
                Double(node.core.machine.state.rememberedAnswers.indexBytes),
                help: "What the index of identities takes for remembered answers."
            ),
            Sample(
                "estoque_raft_is_leader",
                .gauge,
                raft.role == .leader ? 1 : 0,
                help: "1 on the node that leads."
            ),
            Sample(
                "estoque_writes_refused",
                .gauge,
                node.health.writeRefusal == nil ? 0 : 1,
                help: "1 while this node can't write for itself: a disk is full, held or stalled."
            ),
            Sample(
                "estoque_raft_commit_index",
                .gauge,
                Double(raft.commitIndex.rawValue),
                help: "Highest log index known to be committed."
            ),
            Sample(
                "estoque_raft_last_index",
                .gauge,
                Double(raft.last.index.rawValue),
                help: "Last index of the log."
            ),
            Sample(
                "estoque_raft_durable_index",
                .gauge,
                Double(raft.durableIndex.rawValue),
                help: "Last index of the log that is on this node's disk."
            ),
            Sample(
                "estoque_raft_elections_total",
                .counter,
                Double(node.counters.elections),
                help: "Elections this node has stood in."
            ),
            Sample(
                "estoque_raft_leader_changes_total",
                .counter,
                Double(node.counters.leaderChanges),
                help: "Changes of the leader this node knows."
            ),
            Sample(
                "estoque_applied_position",
                .gauge,
                Double(node.core.appliedIndex.rawValue),
                help: "Position applied in memory."
            ),
            Sample(
                "estoque_stored_position",
                .gauge,
                Double(node.writeBack.storedPosition.rawValue),
                help: "Position that SQLite holds."
            ),
            Sample(
                "estoque_checkpointed_position",
                .gauge,
                Double(node.writeBack.checkpointedPosition.rawValue),
                help: "Position that SQLite holds even after a loss of power."
            ),
            Sample(
                "estoque_requests_in_flight",
                .gauge,
                Double(node.core.requestsInFlight),
                help: "Requests queued, proposed or forwarded."
            ),
            Sample(
                "estoque_view_items",
                .gauge,
                Double(node.shared.view.count),
                help: "Items in the readers' memory."
            ),
            Sample(
                "estoque_view_bytes",
                .gauge,
                Double(node.shared.view.bytes),
                help: "About what the readers' memory takes."
            ),
            Sample(
                "estoque_view_items_fetched_total",
                .counter,
                Double(node.counters.itemsFetched),
                help: "Items that readers asked for and the readers' memory lacked."
            ),
            Sample(
                "estoque_view_fetches_waiting",
                .gauge,
                Double(node.reads.waitingCount),
                help: "Reads that wait for their turn, for items from the state, or for a dry run."
            ),
            Sample(
                "estoque_peer_malformed_frames_total",
                .counter,
                Double(node.counters.malformedFrames + node.core.malformedMessages),
                help: "Frames from peers that could not be understood."
            ),
        ]
        samples += node.health.stallSamples() + node.health.healingSamples()
        samples += logSamples()
        samples += snapshotSamples() + node.volumeTransfer.volumes.samples
        samples += node.view.tally.samples + node.writes.samples
        samples += clockSamples()
        for peer in node.network.status {
            guard let outbound = peer.outbound else { continue }
            let labels = [(name: "peer", value: peer.peer.name)]
            samples.append(
                Sample(
                    "estoque_peer_connected",
                    .gauge,
                    outbound.state == .connected ? 1 : 0,
                    help: "1 while the connection to the peer stands.",
                    labels: labels
                )
            )
            samples.append(
                Sample(
                    "estoque_peer_sent_bytes_total",
                    .counter,
                    Double(outbound.bytes),
                    help: "Bytes sent to the peer.",
                    labels: labels
                )
            )
            samples.append(
                Sample(
                    "estoque_peer_dropped_frames_total",
                    .counter,
                    Double(outbound.dropped),
                    help: "Frames to the peer that were dropped.",
                    labels: labels
                )
            )
        }
        return samples
    }

    private func logSamples() -> [NodeMetrics.Sample] {
        let log = node.log.metrics
        let seconds = log.syncTimes.sum / .seconds(1)
        return [
            NodeMetrics.Sample(
                "estoque_log_entries_total",
                .counter,
                Double(log.counters.entries),
                help: "Entries written to the log."
            ),
            NodeMetrics.Sample(
                "estoque_log_written_bytes_total",
                .counter,
                Double(log.counters.bytes),
                help: "Bytes written to the log."
            ),
            NodeMetrics.Sample(
                "estoque_log_syncs_total",
                .counter,
                Double(log.counters.syncs),
                help: "Times that the log was made durable."
            ),
            NodeMetrics.Sample(
                "estoque_log_sync_seconds_total",
                .counter,
                seconds,
                help: "Time spent making the log durable."
            ),
            NodeMetrics.Sample(
                "estoque_log_segments",
                .gauge,
                Double(log.counters.segments),
                help: "Segment files made since the start."
            ),
        ]
    }

    private func snapshotSamples() -> [NodeMetrics.Sample] {
        typealias Sample = NodeMetrics.Sample
        let counts: [(name: String, value: UInt64, help: String)] = [
            ("taken", node.counters.snapshotsTaken, "Copies of the state made for other nodes."),
            (
                "failed", node.counters.snapshotsFailed,
                "Copies of the state that could not be made."
            ),
            ("installed", node.counters.snapshotsInstalled, "States taken over from other nodes."),
            ("copied_bytes", node.counters.snapshotBytesCopied, "Bytes of the copies made."),
            ("sent_bytes", node.counters.snapshotBytesSent, "Bytes of copies sent to other nodes."),
            ("received_bytes", node.counters.snapshotBytesReceived, "Bytes of states received."),
        ]
        return counts.map { name, value, help in
            Sample("estoque_snapshots_\(name)_total", .counter, Double(value), help: help)
        } + [
            Sample(
                "estoque_snapshots_kept",
                .gauge,
                Double(node.snapshotSource.cache.copies.count),
                help: "Copies of the state kept for other nodes."
            ),
            Sample(
                "estoque_log_bytes",
                .gauge,
                Double(node.logDriver.compaction.logBytes),
                help: "Bytes that the log's segments took when it was last looked through."
            ),
            Sample(
                "estoque_log_first_index",
                .gauge,
                Double(node.log.firstIndex.rawValue),
                help: "First index that the log still has."
            ),
        ]
    }

    private func clockSamples() -> [NodeMetrics.Sample] {
        let clocks = node.reporter.clockStatus
        let own = clocks.wrong.first { $0.node == node.core.id }?.microsecondsAhead ?? 0
        return [
            NodeMetrics.Sample(
                "estoque_clock_seconds_ahead",
                .gauge,
                Double(own) / 1e6,
                help:
                    "How far this node's clock is ahead of the others', below 0 behind; 0 within a second."
            ),
            NodeMetrics.Sample(
                "estoque_clocks_disputed",
                .gauge,
                clocks.isDisputed ? 1 : 0,
                help: "1 while no majority of the voters' clocks agrees."
            ),
            NodeMetrics.Sample(
                "estoque_ledger_time_seconds_ahead",
                .gauge,
                Double(clocks.ledgerMicrosecondsAhead) / 1e6,
                help: "How far the ledger's time is ahead of the clocks; 0 within a second."
            ),
        ]
    }
}
