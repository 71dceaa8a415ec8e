package import GRPCWire
public import LedgerAPI
import NIOCore

/// What may be set on a client; the defaults suit a till.
public struct ClientOptions: Sendable {
    /// How long a call may take in all, with every attempt.
    public var timeout: Duration = .seconds(10)
    /// How long one attempt at one node may take before another is asked; three times as long with a store's facts.
    ///
    /// An answer that is arriving over a slow line is waited for beyond it, within ``timeout``; not in a session.
    /// A node that has fallen silent while another answers is left after some three tenths of it, 0.6 s at the least;
    /// so is one that knows no leader while another does.
    public var attemptTimeout: Duration = .seconds(2)
    /// A call isn't begun again with less time than this left: cut off in its middle, it would turn a clear refusal
    /// into an unknown outcome.
    ///
    /// For what may be asked twice it is a quarter of the call's time at most, so that short calls try other nodes too.
    public var lastAttemptMin: Duration = .milliseconds(100)
    /// How long a connection may take to come about.
    public var connectTimeout: Duration = .seconds(2)
    /// The pause before the second attempt, on average half of it; it doubles with each further one.
    public var backoffBase: Duration = .milliseconds(20)
    /// The longest pause between attempts.
    public var backoffMax: Duration = .seconds(1)
    /// How much may be under way in a session.
    public var session = SessionLimits()
    /// Which node is asked first; nil: the first that is named.
    ///
    /// Clients with different names here spread over the nodes, each always beginning at the same. One that had to go
    /// elsewhere comes back after some minutes.
    public var spreadBy: String?
    /// Nil: plain text, which a cluster with certificates doesn't answer.
    public var certificates: ClientCertificates?
    /// By what the cluster knows who asks, beside a certificate.
    public var token: BearerToken?
    /// Whether long batches go at full speed even while others write, who then wait longer.
    public var isHurried = false

    /// How long each step of finding a node silent takes; nil: it follows from ``attemptTimeout``.
    package var failureDetectorDelay: Duration?
    /// Whether an answer that is arriving is waited for even beyond the time of its call.
    package var waitsForArrivingAnswer = false
    /// So much of one answer or stream may be on the line, ahead of the answers to later calls.
    package var aheadBytesMax = GRPCLimits().streamWindowBytes
    /// Who follows changes leaves a node whose state is older than this.
    package var watchedAgeMax: Duration = .seconds(5)
    /// After so long connections to nodes that aren't preferred any more end with their last call.
    package var settleTime: Duration = .seconds(5)
    /// About so long a client that spreads stays away from its own node before it looks there again.
    package var homeAfter: Duration = .seconds(180)

    /// The defaults.
    public init() {}

    /// The bounds of a connection.
    package var wireLimits: GRPCLimits {
        var limits = GRPCLimits()
        limits.handshakeTimeout = TimeAmount(connectTimeout)
        limits.streamWindowBytes = aheadBytesMax
        // A page, or all that one entry has changed, is many times as long as a request may be.
        limits.receivedMessageBytesMax = 1 << 30
        limits.bufferedInputBytesMax = limits.receivedMessageBytesMax
        limits.keepaliveInterval = .seconds(10)
        limits.keepaliveTimeout = .seconds(5)
        return limits
    }
}

/// How much may be under way in one session.
public struct SessionLimits: Sendable {
    /// Messages that no answer has come to; what is asked meanwhile goes together in the next one.
    public var messagesUnansweredMax = 4
    /// Commands in one message.
    public var commandsPerMessageMax = 1_024
    /// Commands that wait or are under way; more are refused as OVERLOADED without being sent.
    public var commandsMax = 16_384

    /// The defaults.
    public init() {}
}
