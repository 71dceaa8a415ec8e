package import Carts
package import ChangeFeed
package import Ledger
package import NIOCore
import NetSupport

/// The limits and timeouts that apply to HTTP clients.
package struct HTTPLimits: Sendable {
    /// The maximum number of connections that are served; further ones get `TOO_MANY_CONNECTIONS`.
    package var connectionsMax = 16_384
    /// At the connection limit, a connection that has been idle this long is closed to make room for a new one.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// The number of connections beyond `connectionsMax` that are accepted briefly for health probes.
    ///
    /// As many again are accepted only to send them an error, and any others wait in the kernel's accept queue.
    package var spareConnectionsMax = 256
    /// The length of the kernel's accept queue; on a full node, a probe waits behind every queued connection.
    package var backlogMax = 512
    /// The maximum size of a request target; a longer one gets 414.
    package var targetBytesMax = 16_384
    /// The parser's size limit for one header field, which also applies to the request target.
    package var headerFieldBytesMax = 20_480
    /// The maximum size of the request line and all headers together.
    package var headerBytesMax = 32_768
    /// The maximum number of header fields in one request.
    package var headerFieldsMax = 64
    /// The maximum size of a request body.
    package var bodyBytesMax = 131_072
    /// The memory budget for partial request bodies and unsent replies; above it, some connections are closed.
    package var bufferBytesMax = BufferBudget.usualBytes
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
    /// The maximum number of database queries in flight for one client address; further ones get 429.
    package var queriesPerClientMax = 32
    /// The size of the `ReplyCache`, which holds encoded replies about items until those items change.
    package var replyCacheBytesMax = 32 << 20
    /// The minimum size of a body that is compressed for clients that accept gzip.
    package var compressedBytesMin = 1_024
    /// The largest body that is compressed on the event loop; larger ones go to another thread.
    package var compressedInPlaceMax = 8_192
    /// The maximum number of bodies being compressed on other threads; further ones are sent uncompressed.
    package var compressionsMax = 64
    /// The timeout for each of a client's steps: sending the next request, sending its body, and reading the reply.
    package var clientTimeout = TimeAmount.seconds(30)
    /// The timeout for the first request on a new connection.
    package var firstRequestTimeout = TimeAmount.seconds(10)
    /// How long the server waits for the client to close its side, after the last reply has been sent.
    package var lingerTimeout = TimeAmount.seconds(2)
    /// The shorter linger timeout for a connection that was rejected at the connection limit.
    package var refusalTimeout = TimeAmount.milliseconds(250)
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

    /// The maximum number of open connections, including the spare ones.
    package var heldConnectionsMax: Int { connectionsMax + 2 * spareConnectionsMax }

    /// Lowers the connection limits so that they use at most half of the process's file descriptors.
    package mutating func fit(files: Int) {
        spareConnectionsMax = min(spareConnectionsMax, files / 16)
        connectionsMax = min(connectionsMax, files / 2 - 2 * spareConnectionsMax)
    }
}
