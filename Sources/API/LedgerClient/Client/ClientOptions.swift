package import GRPCWire
public import LedgerAPI
import NIOCore

/// A client's settings, whose defaults suit a till.
public struct ClientOptions: Sendable {
    /// The timeout for a whole call, including every retry.
    public var timeout: Duration = .seconds(10)
    /// The timeout for one attempt at one node, before trying another; it is tripled when submitting facts.
    ///
    /// Outside a session, an answer that is still arriving over a slow link may take longer, up to ``timeout``. The
    /// client leaves a node sooner, after about 30% of this time but at least 0.6 s, if the node is silent while
    /// another responds, or knows no leader while another does.
    public var attemptTimeout: Duration = .seconds(2)
    /// The minimum time that must remain for a retry to start.
    ///
    /// A retry that timed out halfway would turn a definite failure into an unknown outcome. For idempotent calls this
    /// is capped at a quarter of the call's timeout, so that short calls also try other nodes.
    public var lastAttemptMin: Duration = .milliseconds(100)
    /// The timeout for establishing a connection.
    public var connectTimeout: Duration = .seconds(2)
    /// The upper limit of the random pause before the first retry; it doubles with each further retry.
    public var backoffBase: Duration = .milliseconds(20)
    /// The longest pause between attempts.
    public var backoffMax: Duration = .seconds(1)
    /// The limits on what a session may have in flight.
    public var session = SessionLimits()
    /// A name from which the client derives its order of nodes; if nil, it starts with the first node given.
    ///
    /// Clients with different names spread evenly over the nodes, and each always starts at the same one. After a
    /// failover, a client returns to that node within a few minutes.
    public var spreadBy: String?
    /// The TLS certificates, or nil for plaintext, which a cluster that uses TLS doesn't accept.
    public var certificates: ClientCertificates?
    /// A token that identifies the caller, as an alternative to a client certificate.
    public var token: BearerToken?
    /// Whether long batches run at full speed even while others are writing, which delays those writers.
    public var isHurried = false
    /// Has no effect: results always include the items that are sold by weight, length or volume.
    public var handlesMeasuredItems = false

    /// Whether results name each item by its first SKU, as a store's agent needs them; see `Renames`.
    package var usesFirstSKUs = false
    /// The duration of each step of failure detection; if nil, it is derived from ``attemptTimeout``.
    package var failureDetectorDelay: Duration?
    /// Whether the client keeps waiting, even past the call's timeout, while an answer is still arriving.
    package var waitsForArrivingAnswer = false
    /// The flow-control window of one stream: how many of its bytes can be queued ahead of later calls' answers.
    package var aheadBytesMax = GRPCLimits().streamWindowBytes
    /// A change stream switches to another node when its node's staleness bound exceeds this.
    package var watchedAgeMax: Duration = .seconds(5)
    /// The delay after which connections to nodes other than the preferred one are drained and closed.
    package var settleTime: Duration = .seconds(5)
    /// The average time after a failover before a client with ``spreadBy`` tries its first node again.
    package var homeAfter: Duration = .seconds(180)

    /// Creates options with the default values.
    public init() {}

    /// The gRPC limits of each connection.
    package var wireLimits: GRPCLimits {
        var limits = GRPCLimits()
        limits.handshakeTimeout = TimeAmount(connectTimeout)
        limits.streamWindowBytes = aheadBytesMax
        // A page, or all the changes of one log entry, can be many times larger than the largest request.
        limits.receivedMessageBytesMax = 1 << 30
        limits.bufferedInputBytesMax = limits.receivedMessageBytesMax
        limits.keepaliveInterval = .seconds(10)
        limits.keepaliveTimeout = .seconds(5)
        return limits
    }
}

/// The limits on what one session may have in flight.
public struct SessionLimits: Sendable {
    /// The maximum number of unanswered messages; further commands are collected for the next message.
    public var messagesUnansweredMax = 4
    /// The maximum number of commands in one message.
    public var commandsPerMessageMax = 1_024
    /// The maximum number of queued and in-flight commands; more fail with `OVERLOADED` without being sent.
    public var commandsMax = 16_384

    /// Creates limits with the default values.
    public init() {}
}
