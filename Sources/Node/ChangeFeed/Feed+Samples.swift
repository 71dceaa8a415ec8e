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
                .help("Streams and polls that follow the changes now."),
            .gauge("estoque_feed_records", ring.count)
                .help("Changes kept for those who come back with a cursor."),
            .gauge("estoque_feed_position", position.rawValue)
                .help("Position up to which the feed has told everything."),
            .gauge("estoque_feed_floor_position", progress.floor.rawValue)
                .help("Oldest cursor that the feed can go on from."),
        ]
        for (form, count) in [("stream", counts.streams), ("poll", counts.polls)] {
            samples.append(
                NodeMetrics.Sample(
                    "estoque_feed_watchers_total",
                    .untyped,
                    Double(count),
                    help: "The earlier name of estoque_feed_watchers_started_total.",
                    labels: [("form", form)]
                )
            )
            samples.append(
                .counter("estoque_feed_watchers_started_total", count, labels: [("form", form)])
                    .help("Streams and polls that began to follow the changes.")
            )
        }
        return samples + counterSamples(counts)
    }

    private func counterSamples(_ counts: FeedMetrics.Counts) -> [NodeMetrics.Sample] {
        var samples: [NodeMetrics.Sample] = [
            .counter("estoque_feed_watchers_rejected_total", counts.rejected)
                .help("Watchers turned away as there were so many."),
            .counter("estoque_feed_cursors_refused_total", counts.refusedCursors)
                .help("Cursors older than what is kept."),
            .counter("estoque_feed_events_sent_total", counts.events)
                .help("Events sent to watchers."),
            .counter("estoque_feed_bookmarks_sent_total", counts.bookmarks)
                .help("Bookmarks sent to watchers."),
            .counter("estoque_feed_streams_aged_total", counts.aged)
                .help("Streams ended in good order at their age."),
        ]
        let causes = [
            ("superseded", counts.conflated - counts.conflatedSlow),
            ("slow", counts.conflatedSlow),
        ]
        for (cause, count) in causes {
            samples.append(
                .counter("estoque_feed_events_conflated_total", count, labels: [("cause", cause)])
                    .help("Events left out, as a later one of the same key made them needless.")
            )
        }
        for (reset, count) in zip(FeedReset.allCases, counts.resets) {
            samples.append(
                .counter(
                    "estoque_feed_resets_total",
                    count,
                    labels: [("reason", reset.rawValue.lowercased())]
                )
                .help("Streams told to begin anew, and dropped, by reason.")
            )
        }
        return samples
    }
}
