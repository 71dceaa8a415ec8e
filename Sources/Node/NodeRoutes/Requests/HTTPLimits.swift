package import Carts
package import ChangeFeed
package import HTTPSupport
package import Ledger
package import NIOCore

/// The limits and timeouts that apply to HTTP clients.
package struct HTTPLimits: Sendable {
    /// The limits on connections, heads and bodies.
    package var listener = ListenerLimits.forPublic
    package var bodyBytesMax: Int { listener.bodyBytesMax }
    /// The maximum number of SKUs in one `GET /v1/availability`.
    package var skusMax = 100
    /// The maximum number of SKUs in one `POST /v1/availability:batchGet`.
    package var batchSKUsMax = 1_000
    /// The maximum number of entries in one page of a list.
    package var pageSizeMax = 500
    /// The page size if the request doesn't give one.
    package var pageSizeDefault = 100
    /// The maximum number of reads waiting for the node, over all connections; further ones get 503.
    package var waitingReadsMax = 1_024
    /// The maximum number of database queries in flight for one client address; further ones wait.
    package var queriesPerClientMax = 32
    /// The maximum number of those that wait, which leaves others half of `waitingReadsMax`; further ones get 429.
    package var queuedQueriesPerClientMax = 480
    /// The size of the `ReplyCache`, which holds encoded replies about items until those items change.
    package var replyCacheBytesMax = 32 << 20
    /// The minimum size of a body that is compressed for clients that accept gzip.
    package var compressedBytesMin = 1_024
    /// The largest body that is compressed on the event loop; larger ones go to another thread.
    package var compressedInPlaceMax = 8_192
    /// The maximum number of bodies being compressed on other threads; further ones are sent uncompressed.
    package var compressionsMax = 64
    /// How long a `session` read waits for its position.
    package var sessionWait = TimeAmount.milliseconds(250)
    /// The timeout for reads other than `session` reads.
    package var readTimeout = TimeAmount.seconds(1)
    /// The limits of the change feed.
    package var feed = FeedLimits()

    /// The maximum number of writes in flight, for carts and for stores separately; further ones get 503.
    package var writesInFlightMax = 512
    /// The lifetime of a hold whose request has no `ttlMs`.
    package var holdTTL = Milliseconds(600_000)
    /// The timeout for a write, after which the client gets `OUTCOME_UNKNOWN`.
    package var writeTimeout = TimeAmount.seconds(5)
    /// The limits on anonymous visitors' holds.
    package var visitors = VisitorLimits()
    /// The minimum interval between status queries to the other members, however many clients read `/v1/cluster`.
    package var clusterInterval = TimeAmount.milliseconds(500)
    /// The maximum number of members to query for their status, which no cluster exceeds.
    package var clusterMembersMax = 64
    /// The minimum interval between database queries for the stores' metrics.
    package var storesInterval = TimeAmount.seconds(5)
    /// How long `/metrics` waits for the database query about the stores.
    package var storesTimeout = TimeAmount.seconds(1)

    package init() {}
}
