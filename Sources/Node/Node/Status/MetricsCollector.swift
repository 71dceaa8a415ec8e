import Ledger
import LedgerDatabase
import LedgerMachine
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
        var samples: [NodeMetrics.Sample] = [
            .gauge("estoque_raft_term", raft.term.rawValue).help("Current term."),
            .gauge("estoque_remembered_answers", node.core.machine.state.rememberedAnswers.count)
                .help("Upper bound on the number of answers remembered for retried requests."),
            .gauge(
                "estoque_remembered_answers_index_bytes",
                node.core.machine.state.rememberedAnswers.indexBytes
            )
            .help("Bytes used by the index of request ids for remembered answers."),
            .gauge("estoque_raft_is_leader", raft.role == .leader)
                .help("1 if this node is the leader."),
            .gauge("estoque_writes_refused", node.health.writeRefusal != nil)
                .help(
                    "1 while this node can't write to its own disks, because one is full, locked, stalled or damaged."
                ),
            .gauge("estoque_raft_commit_index", raft.commitIndex.rawValue)
                .help("Highest log index known to be committed."),
            .gauge("estoque_raft_last_index", raft.last.index.rawValue)
                .help("Last index of the log."),
            .gauge("estoque_raft_durable_index", raft.durableIndex.rawValue)
                .help("Last log index that is durable on this node's disk."),
            .counter("estoque_raft_elections_total", node.counters.elections)
                .help("Elections in which this node was a candidate."),
            .counter("estoque_raft_leader_changes_total", node.counters.leaderChanges)
                .help("Leader changes seen by this node."),
            .gauge("estoque_applied_position", node.core.appliedIndex.rawValue)
                .help("Position applied in memory."),
            .gauge("estoque_stored_position", node.writeBack.storedPosition.rawValue)
                .help("Position committed to SQLite."),
            .gauge("estoque_checkpointed_position", node.writeBack.checkpointedPosition.rawValue)
                .help("Position checkpointed in SQLite, which survives a power loss."),
            .gauge("estoque_requests_in_flight", node.core.requestsInFlight)
                .help("Requests queued, proposed or forwarded."),
            .gauge("estoque_view_items", node.shared.view.count)
                .help("Items in the read cache."),
            .gauge("estoque_view_bytes", node.shared.view.bytes)
                .help("Approximate memory used by the read cache."),
            .counter("estoque_view_items_fetched_total", node.counters.itemsFetched)
                .help("Items fetched after a miss in the read cache."),
            .gauge("estoque_view_fetches_waiting", node.reads.waitingCount)
                .help(
                    "Lookups, item fetches and dry runs waiting in the run queue."
                ),
            .counter(
                "estoque_peer_malformed_frames_total",
                node.counters.malformedFrames + node.core.malformedMessages
            )
            .help("Frames from peers that could not be decoded."),
        ]
        samples += node.health.samples
        samples += logSamples()
        samples += snapshotSamples() + node.volumeTransfer.volumes.samples
        samples += node.view.tally.samples + node.writes.samples
        samples += clockSamples()
        for peer in node.network.status {
            guard let outbound = peer.outbound else { continue }
            let labels = [(name: "peer", value: peer.peer.name)]
            samples += [
                .gauge("estoque_peer_connected", outbound.state == .connected, labels: labels)
                    .help("1 while the peer is connected."),
                .counter("estoque_peer_sent_bytes_total", outbound.bytes, labels: labels)
                    .help("Bytes sent to the peer."),
                .counter("estoque_peer_dropped_frames_total", outbound.dropped, labels: labels)
                    .help("Frames to the peer that were dropped."),
            ]
        }
        return samples
    }

    private func logSamples() -> [NodeMetrics.Sample] {
        let log = node.log.metrics
        let seconds = log.syncTimes.sum / .seconds(1)
        return [
            .counter("estoque_log_entries_total", log.counters.entries)
                .help("Entries written to the log."),
            .counter("estoque_log_written_bytes_total", log.counters.bytes)
                .help("Bytes written to the log."),
            .counter("estoque_log_syncs_total", log.counters.syncs)
                .help("Syncs of the log to disk."),
            .counter("estoque_log_sync_seconds_total", seconds)
                .help("Time spent syncing the log to disk."),
            .gauge("estoque_log_segments", log.counters.segments)
                .help("Log segment files created since the node started."),
        ]
    }

    private func snapshotSamples() -> [NodeMetrics.Sample] {
        [
            .counter("estoque_snapshots_taken_total", node.counters.snapshotsTaken)
                .help("Snapshots built for other nodes and for backups."),
            .counter("estoque_snapshots_failed_total", node.counters.snapshotsFailed)
                .help("Snapshots that could not be built."),
            .counter("estoque_snapshots_installed_total", node.counters.snapshotsInstalled)
                .help("Snapshots from other nodes that were installed."),
            .counter("estoque_snapshots_copied_bytes_total", node.counters.snapshotBytesCopied)
                .help("Total size of the snapshots built."),
            .counter("estoque_snapshots_sent_bytes_total", node.counters.snapshotBytesSent)
                .help("Snapshot bytes sent to other nodes."),
            .counter("estoque_snapshots_received_bytes_total", node.counters.snapshotBytesReceived)
                .help("Snapshot bytes received from other nodes."),
            .gauge("estoque_snapshots_kept", node.snapshotSource.cache.copies.count)
                .help("Snapshots cached for other nodes."),
            .gauge("estoque_log_bytes", node.logDriver.compaction.logBytes)
                .help("Size of the log's segment files at the last compaction check."),
            .gauge("estoque_erasure_pending", node.purge.isPending)
                .help("1 while a file of this node may still contain an erased recipient."),
            .gauge("estoque_log_first_index", node.log.firstIndex.rawValue)
                .help("First index that has not been compacted from the log."),
        ]
    }

    private func clockSamples() -> [NodeMetrics.Sample] {
        let clocks = node.reporter.clockStatus
        let own = clocks.wrong.first { $0.node == node.core.id }?.microsecondsAhead ?? 0
        return [
            .gauge("estoque_clock_seconds_ahead", Double(own) / 1e6)
                .help(
                    """
                    How far this node's clock is ahead of the other nodes' clocks; negative if behind, 0 if within a \
                    second.
                    """
                ),
            .gauge("estoque_clocks_disputed", clocks.isDisputed)
                .help("1 while no majority of the voters' clocks agrees."),
            .gauge(
                "estoque_ledger_time_seconds_ahead",
                Double(clocks.ledgerMicrosecondsAhead) / 1e6
            )
            .help("How far the ledger's time is ahead of the nodes' clocks; 0 if within a second."),
        ]
    }
}
