import Ledger
package import NodeInterface

extension Feed {
    /// The feed's metrics.
    package var samples: [NodeMetrics.Sample] {
        let counts = metrics.snapshot
        let progress = ring.progress
        // A suspended feed has no watchers to lag behind, so it reports the node's position.
        let position = max(
            progress.position,
            idleState.isSuspended ? node.status.applied : Position(0)
        )
        var samples: [NodeMetrics.Sample] = [
            .gauge("estoque_feed_watchers", metrics.watchers)
                .help("Open streams and polls of the change feed."),
            .gauge("estoque_feed_records", ring.count)
                .help("Changes kept in memory for clients that resume with a cursor."),
            .gauge("estoque_feed_position", position.rawValue)
                .help("Log position up to which the feed has published every change."),
            .gauge("estoque_feed_floor_position", progress.floor.rawValue)
                .help("Oldest cursor that the feed can resume from."),
        ]
        for (form, count) in [("stream", counts.streams), ("poll", counts.polls)] {
            samples.append(
                .counter("estoque_feed_watchers_started_total", count, labels: [("form", form)])
                    .help("Streams and polls started.")
            )
        }
        return samples + counterSamples(counts)
    }

    private func counterSamples(_ counts: FeedMetrics.Counts) -> [NodeMetrics.Sample] {
        var samples: [NodeMetrics.Sample] = [
            .counter("estoque_feed_watchers_rejected_total", counts.rejected)
                .help("Watchers rejected at the --watchers-max limit."),
            .counter("estoque_feed_cursors_refused_total", counts.refusedCursors)
                .help("Cursors rejected because their changes were no longer in memory."),
            .counter("estoque_feed_events_sent_total", counts.events)
                .help("Events sent to watchers."),
            .counter("estoque_feed_bookmarks_sent_total", counts.bookmarks)
                .help("Bookmarks sent to watchers."),
            .counter("estoque_feed_streams_aged_total", counts.aged)
                .help("Streams ended gracefully at their maximum lifetime."),
        ]
        let causes = [
            ("superseded", counts.conflated - counts.conflatedSlow),
            ("slow", counts.conflatedSlow),
        ]
        for (cause, count) in causes {
            samples.append(
                .counter("estoque_feed_events_conflated_total", count, labels: [("cause", cause)])
                    .help("Events skipped because a later event for the same key superseded them.")
            )
        }
        for (reset, count) in zip(FeedReset.allCases, counts.resets) {
            samples.append(
                .counter(
                    "estoque_feed_resets_total",
                    count,
                    labels: [("reason", reset.rawValue.lowercased())]
                )
                .help("Streams closed with a reset event, by reason.")
            )
        }
        return samples
    }
}
