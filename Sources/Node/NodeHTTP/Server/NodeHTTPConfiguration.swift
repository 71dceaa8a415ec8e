package import Access
package import Carts
package import ChangeFeed
package import HTTPSupport
package import Ledger
package import NIOCore
import NetSupport
package import WebAssets

/// Where the node's HTTP server listens, and the limits on its clients.
package struct NodeHTTPConfiguration: Sendable {
    package var host: String
    /// 0 lets the system choose; see `onServerRunning` of ``NodeHTTPServer``.
    package var port: Int
    package var limits = HTTPLimits()
    /// Adds what each connection needs below HTTP, such as TLS.
    package var prepareChannel: ChannelPreparation?
    /// Is given the connections that speak HTTP/2, where gRPC shares the port.
    package var takeHTTP2: ChannelPreparation?
    /// Who lets callers in; nil where everybody may do everything.
    package var authorizer: Authorizer?
    /// Who is believed when it says for whom it asks.
    package var trustedProxies = TrustedProxies()
    /// The node's cart service, which gRPC shares.
    ///
    /// If it is nil, the server makes one from ``limits``.
    package var carts: CartService?
    /// Takes the lines of the access log.
    package var requestLog: RequestLog?
    package var storefront = Storefront()

    package init(host: String = "127.0.0.1", port: Int = 8080) {
        self.host = host
        self.port = port
    }
}

/// A limit on everything that a client may do over HTTP.
package struct HTTPLimits: Sendable {
    /// Open connections that are served; further ones are told so.
    package var connectionsMax = 16_384
    /// A connection that has been idle for so long gives way to one that finds no place.
    package var evictionIdleTime = ConnectionLimiter.defaultEvictionIdleTime
    /// Connections beyond those that are held for a moment.
    ///
    /// So many for probes of the node's health, and as many again to be turned away; still further
    /// ones wait in the kernel's queue.
    package var spareConnectionsMax = 256
    /// Connections that the kernel holds until they are accepted; at a full node a probe waits for all ahead of it.
    package var backlogMax = 512
    /// Bytes of a request's target; longer ones are answered 414.
    package var targetBytesMax = 16_384
    /// Bytes of one header field, and of the target before it is even looked at.
    package var headerFieldBytesMax = 20_480
    /// Bytes of the request line and all headers together.
    package var headerBytesMax = 32_768
    /// Header fields in one request.
    package var headerFieldsMax = 64
    /// Bytes of a request's body.
    package var bodyBytesMax = 131_072
    /// Of unfinished bodies and answers that aren't taken yet, over all connections; beyond, some are cut off.
    package var bufferBytesMax = BufferBudget.usualBytes
    /// SKUs in one `GET /v1/availability`.
    package var skusMax = 100
    /// SKUs in one `POST /v1/availability:batchGet`.
    package var batchSKUsMax = 1_000
    /// Entries in one page of items, locations or movements.
    package var pageSizeMax = 500
    /// Entries in a page when no size is asked for.
    package var pageSizeDefault = 100
    /// Reads that wait for the node at once, over all connections; more are answered 503.
    package var waitingReadsMax = 1_024
    /// Reads of the books that one client's address may have waiting; more are answered 429.
    package var queriesPerClientMax = 32
    /// Answers about items that are kept as bytes, to be sent again while nothing on them changes.
    package var replyCacheBytesMax = 32 << 20
    /// Bodies of so many bytes and more are compressed for those who accept it.
    package var compressedBytesMin = 1_024
    /// Longer bodies are compressed on another thread.
    package var compressedInPlaceMax = 8_192
    /// Bodies on those threads at once; further ones go out as they are.
    package var compressionsMax = 64
    /// How long a client may take over each step: to ask, to send a body, to take an answer.
    package var clientTimeout = TimeAmount.seconds(30)
    /// How long a new connection may take for its first request.
    package var firstRequestTimeout = TimeAmount.seconds(10)
    /// How long a closing connection is kept, once the last answer has been taken, for the client to
    /// close its own side.
    package var lingerTimeout = TimeAmount.seconds(2)
    /// The same for a connection that was turned away.
    package var refusalTimeout = TimeAmount.milliseconds(250)
    /// How long a `session` read waits for its position.
    package var sessionWait = TimeAmount.milliseconds(250)
    /// How long any other read may take.
    package var readTimeout = TimeAmount.seconds(1)
    /// What those who follow the changes may cost.
    package var feed = FeedLimits()

    /// Writes of carts under way at once, and as many of shops; more are answered 503.
    package var writesInFlightMax = 512
    /// How long a hold lasts when its cart doesn't say.
    package var holdTTL = Milliseconds(600_000)
    /// How long a write may take before whoever asked is told that nobody knows.
    package var writeTimeout = TimeAmount.seconds(5)
    /// What callers without a name may hold.
    package var visitors = VisitorLimits()
    /// The cluster's state is asked for at most this often, whoever looks at it.
    package var clusterInterval = TimeAmount.milliseconds(500)
    /// Members that are asked then; a cluster has no more.
    package var clusterMembersMax = 64
    /// The database is asked what is known of stores at most so often, for the metrics.
    package var storesInterval = TimeAmount.seconds(5)
    /// Metrics wait no longer than this for what is known of stores.
    package var storesTimeout = TimeAmount.seconds(1)

    package init() {}

    /// Those that are served, and the spare ones.
    package var heldConnectionsMax: Int { connectionsMax + 2 * spareConnectionsMax }

    /// Takes at most half of the files that the process may have open.
    package mutating func fit(files: Int) {
        spareConnectionsMax = min(spareConnectionsMax, files / 16)
        connectionsMax = min(connectionsMax, files / 2 - 2 * spareConnectionsMax)
    }
}
