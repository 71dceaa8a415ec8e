import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeRoutes
import StaffHTTP

/// A request at the node's HTTP address, until its reply has been sent.
struct RequestContext {
    var head: HTTPRequestHead
    let target: RequestTarget
    let origin: RequestOrigin
    let startedAt: NIODeadline

    var route: Route { target.route }
}

/// The node's part of one connection: it authorizes and counts every request, and answers reads and the change feed.
///
/// Those answers need no task. All other requests go to the responder. It is confined to its connection's event loop.
final class NodeConnection: HTTPConnectionDelegate {
    /// What the answer to a complete request is waiting for.
    enum Wait {
        case read(ReadRequest)
        /// The reply is ready, and another thread is compressing its body.
        case compression(Reply)
        /// The `FeedHub` writes the response, which may outlast ``current``.
        case feed(Watcher, RequestContext)
    }

    let connection: HTTPConnection
    let eventLoop: any EventLoop
    let service: ReadService
    let feed: Feed
    private let metrics: HTTPMetrics
    private let responder: any HTTPResponder
    /// The peer's IP address; if it is a trusted proxy, each request may come from a different client.
    private var peer: IPAddress?
    /// The request whose response hasn't begun yet.
    private(set) var current: RequestContext?
    var wait: Wait?
    /// When the access of a stream's caller was last checked.
    var admittedAt = NIODeadline.uptimeNanoseconds(0)

    init(
        _ connection: HTTPConnection,
        service: ReadService,
        feed: Feed,
        metrics: HTTPMetrics,
        responder: any HTTPResponder
    ) {
        self.connection = connection
        eventLoop = connection.channel.eventLoop
        self.service = service
        self.feed = feed
        self.metrics = metrics
        self.responder = responder
    }

    /// Whether roles are enforced now, which can change with any request.
    var enforcesRoles: Bool { service.configuration.authorizer?.ifEnforced != nil }

    func begin(_ head: HTTPRequestHead, at now: NIODeadline) -> RequestHandling {
        let target = RequestTarget(head.uri, method: head.method)
        let origin = RequestOrigin(head, from: peer, trusting: service.configuration.trustedProxies)
        current = RequestContext(head: head, target: target, origin: origin, startedAt: now)
        metrics.began()
        var handling = RequestHandling()
        switch target.route.kind {
        case .read, .reference, .feed: break
        default: (handling.responder, handling.origin) = (responder, origin)
        }
        // Only a caller who is authorized before the body is read may send a file.
        if head.method == .POST, !target.route.takesFile || enforcesRoles {
            handling.body = target.route.bodyUse
        }
        handling.isProbe = target.route.kind == .probe
        handling.headers = origin.trace.headers
        return handling
    }

    func admit(_ head: inout HTTPRequestHead) -> Bool {
        guard let request = current else { return false }
        // Refusing an oversized file here closes the connection, so that a public port never reads it to its end.
        let length = request.route.takesFile ? head.headers.first(name: "content-length") : nil
        let problem =
            length.flatMap { Int($0) } ?? 0 > UploadLimit.bytesMax
            ? HTTPProblem(ImportRefusal.tooLong)
            : objection(to: &head, request.target, from: request.origin)
        if let problem {
            send(problem.reply, closes: true)
            return false
        }
        current?.head = head
        return true
    }

    /// Authorizes a request: returns the error if it is denied, and otherwise adds the caller's name to `head`.
    func objection(
        to head: inout HTTPRequestHead,
        _ target: RequestTarget,
        from origin: RequestOrigin
    ) -> HTTPProblem? {
        // Roles may be enforced before this request is answered, so a client's own value must never remain.
        if head.headers.contains(name: HTTPCaller.nameField) {
            head.headers.remove(name: HTTPCaller.nameField)
        }
        let route = target.route
        guard let authorizer = service.configuration.authorizer?.ifEnforced else {
            let host = head.headers.first(name: "host")
            if let problem = service.configuration.hosts.problem(with: host) { return problem }
            if target.isOpen(to: service.configuration.callerWithoutRoles) { return nil }
            // A route that is only read answers other methods with its `Allow` header, and no data.
            return route.supports(.GET) && head.method != .GET && head.method != .HEAD
                ? nil : .staffOnly
        }
        return HTTPCaller.objection(
            to: &head,
            route.label,
            needing: target.need,
            from: origin,
            on: connection.channel,
            authorizer
        )
    }

    func refuse(_ fault: HTTPFault) {
        // If the route doesn't support GET at all, that is the more useful error.
        if fault == .bodyNotAllowed, let route = current?.route, !route.supports(.GET) {
            return send(HTTPProblem.methodNotAllowed(route).reply)
        }
        send(HTTPProblem(fault: fault).reply)
    }

    /// Sends a reply as it is, and so ends the request.
    func send(_ reply: Reply, closes: Bool = false) {
        var reply = reply
        // A reply to an authenticated caller must not be served to others from a shared cache.
        if enforcesRoles,
            current?.head.headers.contains(name: HTTPCaller.nameField) == true
        {
            reply.caching = .none
        }
        wait = nil
        connection.send(status: reply.status, body: reply.body, closes: closes) {
            reply.writeHeaders(into: &$0, at: $1)
        }
    }

    /// Records a request in the metrics and the access log.
    func finished(status: Int?, at now: NIODeadline) {
        guard let request = current.take() else { return }
        if let status {
            metrics.finished(request, status: status, at: now)
        } else {
            metrics.abandoned(request)
        }
        service.configuration.requestLog?.finished(
            request.head,
            status: status,
            since: request.startedAt,
            from: request.origin,
            on: connection.channel,
            service.configuration.authorizer
        )
    }

    func handle(_ event: HTTPConnection.Event) {
        switch (event, wait) {
        case (.opened, _):
            peer = connection.channel.remoteAddress.flatMap { IPAddress($0) }
            metrics.connectionOpened()
        case (.rejected, _): metrics.connectionWasRefused()
        case (.malformed, _): metrics.requestWasMalformed()
        case (.writable, .feed(let watcher, _)): hub.flush(watcher)
        case (.draining, .feed(let watcher, _)): hub.end(watcher)
        case (.timedOut, .read(let read)): answer(service.reply(to: .timeout(of: read.consistency)))
        case (.timedOut, .compression(let reply)): send(reply)
        case (.closed, _):
            if case .feed(let watcher, _) = wait.take() { hub.remove(watcher) }
            metrics.connectionClosed()
        case (.writable, _), (.draining, _), (.timedOut, _): break
        }
    }
}
