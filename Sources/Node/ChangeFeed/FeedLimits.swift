package import NIOCore

/// The limits on the memory and time that the change feed's watchers may use.
package struct FeedLimits: Sendable {
    /// The maximum number of open streams and polls on the node; further ones get 503.
    package var watchersMax = 8_192
    /// The maximum number of SKUs, of locations, and of their pairs in one watcher's filter.
    package var keysMax = 1_000
    /// The number of changes kept in memory for clients that resume with a cursor.
    package var recordsMax = 131_072
    /// The number of past log positions that the feed reads back from the journal when it starts.
    package var refillPositions: UInt64 = 65_536
    /// The time without watchers after which the source is suspended.
    package var idleAfter = TimeAmount.seconds(60)
    /// If the feed falls more positions than this behind the node, it skips ahead and resets its watchers.
    package var lagMax: UInt64 = 131_072
    /// The maximum number of journal rows in one read.
    package var rowsPerRead = 1_000
    /// The pause between batches, which lets one socket write carry several changes.
    package var pace = TimeAmount.milliseconds(10)
    /// The delay before retrying a failed read.
    package var retry = TimeAmount.milliseconds(250)
    /// The interval at which the feed renews its staleness bound while nothing changes.
    package var idle = TimeAmount.milliseconds(100)
    /// The maximum number of items in the `FeedItemCache`, which lets each event show the stock at its own position.
    package var cachedItemsMax = 16_384
    /// The approximate memory limit of the `FeedItemCache`; an item grows with the number of its locations.
    package var cachedItemBytesMax = 64 << 20
    /// The maximum number of items for which a location's change produces events.
    ///
    /// Beyond it, watchers of that whole location or of everything are reset. The others get events for the SKUs in
    /// their filters, provided that those total no more than this.
    package var itemsPerLocationMax = 20_000

    /// The interval between a stream's bookmarks, which are sent even among events because events carry no staleness.
    package var bookmarkInterval = TimeAmount.seconds(1)
    /// The maximum number of events queued for a slow watcher after conflation; beyond it, the watcher falls behind.
    package var pendingMax = 4_096
    /// The number of events that a watcher that is behind reads from the ring at once; enough to fill a poll.
    var partMax: Int { max(pendingMax / 4, 1) }
    /// The target size of one write of events to a connection.
    package var writeBytes = 32_768
    /// The `SO_SNDBUF` of a stream's socket, which the kernel doubles.
    package var socketBytes = 65_536
    /// A watcher that reads nothing for this long is reset.
    package var stallMax = TimeAmount.seconds(10)
    /// The approximate lifetime of a stream, after which its client reconnects, possibly to another node.
    package var streamLifetimeMax = TimeAmount.minutes(15)
    /// How long a watcher whose cursor is ahead of this node waits for the node to catch up.
    package var aheadMax = TimeAmount.seconds(30)
    /// The largest `wait` that a poll may request; `pollWait` is the default.
    package var pollWaitMax = TimeAmount.seconds(60)
    package var pollWait = TimeAmount.seconds(20)
    /// The maximum number of events in a poll's reply, exceeded only to complete the last position.
    package var pollEventsMax = 1_000
    /// The minimum reconnection delay that a stream sends to its client; jitter adds up to as much again.
    package var reconnect = TimeAmount.seconds(1)

    package init() {}
}
