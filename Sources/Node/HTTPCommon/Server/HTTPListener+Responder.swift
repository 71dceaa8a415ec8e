package import Access
package import HTTPSupport
package import NIOCore
import NIOHTTP1

/// How a server finds a request's client, and where it logs the request.
package struct RequestTracing: Sendable {
    var proxies: TrustedProxies
    var log: RequestLog?
    /// Supplies the callers' names for the access log.
    var authorizer: Authorizer?

    package init(
        proxies: TrustedProxies = TrustedProxies(),
        log: RequestLog? = nil,
        authorizer: Authorizer? = nil
    ) {
        self.proxies = proxies
        self.log = log
        self.authorizer = authorizer
    }
}

extension HTTPListener {
    /// Creates a server at which one responder answers every request.
    package init(
        _ responder: any HTTPResponder,
        host: String,
        port: Int,
        limits: ListenerLimits,
        prepareChannel: ChannelPreparation?,
        tracing: RequestTracing = RequestTracing(),
        eventLoopGroup: any EventLoopGroup,
        onListening: @escaping @Sendable (SocketAddress) async -> Void
    ) {
        self.init(
            host: host,
            port: port,
            capacity: ListenerCapacity(limits),
            prepareChannel: prepareChannel,
            eventLoopGroup: eventLoopGroup,
            onListening: onListening,
            makeDelegate: { ResponderDelegate($0, responder, tracing) }
        )
    }
}

/// Passes each request to a responder with the client's address, echoes the trace ids, and writes the access log.
private final class ResponderDelegate: HTTPConnectionDelegate {
    private let connection: HTTPConnection
    private let responder: any HTTPResponder
    private let tracing: RequestTracing
    private lazy var peer = connection.channel.remoteAddress.flatMap { IPAddress($0) }
    private var current: (head: HTTPRequestHead, origin: RequestOrigin, start: NIODeadline)?

    init(_ connection: HTTPConnection, _ responder: any HTTPResponder, _ tracing: RequestTracing) {
        self.connection = connection
        self.responder = responder
        self.tracing = tracing
    }

    func begin(_ head: HTTPRequestHead, at now: NIODeadline) -> RequestHandling {
        let origin = RequestOrigin(head, from: peer, trusting: tracing.proxies)
        current = (head, origin, now)
        var handling = RequestHandling()
        (handling.responder, handling.origin) = (responder, origin)
        if head.method == .POST { handling.body = responder.bodyUse(of: head) }
        handling.headers = origin.trace.headers
        return handling
    }

    func admit(_ head: inout HTTPRequestHead) -> Bool { true }

    func respond(to body: ByteBuffer) { preconditionFailure("every request has a responder") }

    func refuse(_ fault: HTTPFault) {
        connection.send(HTTPProblem(fault: fault).reply.response(isShared: false))
    }

    func finished(status: Int?, at now: NIODeadline) {
        guard let (head, origin, start) = current.take() else { return }
        tracing.log?.finished(
            head,
            status: status,
            since: start,
            from: origin,
            on: connection.channel,
            tracing.authorizer
        )
    }

    func handle(_ event: HTTPConnection.Event) {}
}
