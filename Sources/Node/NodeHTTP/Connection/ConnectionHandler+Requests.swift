import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NetSupport
import NodeRoutes
import StaffHTTP

/// The steps of handling one request.
extension ConnectionHandler {
    func process(_ event: Event) {
        switch event {
        case .part(let part):
            switch (phase, part) {
            case (.idle, .head(let head)): begin(head)
            case (.collecting(let current, let target, let body), .body(let bytes)):
                collect(bytes, after: body, current, target)
            case (.collecting(let current, let target, let body), .end):
                bodyBytes = 0
                perform(current, target, body)
            case (.delegated(let current, let delegated), _):
                delegate(part, current, delegated)
            case (.lingering, _), (.watching, _): break
            // The parser always delivers a request's end before the next request's head.
            case (.idle, _), (.collecting, .head), (.waiting, _), (.compressing, _):
                preconditionFailure("a request part arrived out of order")
            }
        case .malformed(let problem): refuse(problem)
        case .inputClosed where isStreaming: context?.close(promise: nil)
        case .inputClosed: inputClosed()
        }
    }

    private func begin(_ received: HTTPRequestHead) {
        var head = received
        let now = NIODeadline.now()
        let target = RequestTarget(head.uri, method: head.method)
        let origin = RequestOrigin(head, from: peer, trusting: service.configuration.trustedProxies)
        let objection = objection(to: &head, target, from: origin)
        let current = RequestContext(
            number: nextRequestNumber,
            head: head,
            route: target.route,
            origin: origin,
            startedAt: now
        )
        nextRequestNumber += 1
        metrics.began()
        connection.isServingRequest = true
        setDeadline(now + limits.clientTimeout)
        // Sets the phase first, so that an error below is recorded as this request's reply.
        phase = .collecting(current, target, body: ByteBuffer())
        if let problem = problem(with: head, target.route) ?? objection { return refuse(problem) }
        // Some clients wait for `100 Continue` before they send a body.
        if head.expectsContinue {
            writeBytes(ByteBuffer(staticString: "HTTP/1.1 100 Continue\r\n\r\n"))
        }
        if target.route.kind == .read || target.route.kind == .reference
            || target.route.kind == .feed
        {
            return
        }
        phase = .delegated(current, Delegation())
        context?.fireChannelRead(wrapInboundOut(.head(head)))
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
        if route.isWrite || route.kind == .staff { origin.stamp(&head) }
        guard let authorizer = service.configuration.authorizer?.ifEnforced else {
            if target.isOpen(to: service.configuration.callerWithoutRoles) { return nil }
            // A route that is only read answers other methods with its `Allow` header, and no data.
            return route.supports(.GET) && head.method != .GET && head.method != .HEAD
                ? nil : .staffOnly
        }
        guard let channel = context?.channel else { return nil }
        return HTTPCaller.objection(
            to: &head,
            route.label,
            needing: target.need,
            from: origin,
            on: channel,
            authorizer
        )
    }

    /// Returns any error that the request's head already shows, so that the body needn't be read.
    private func problem(with head: HTTPRequestHead, _ route: Route) -> HTTPProblem? {
        if admission != .served, route.kind != .probe { return HTTPProblem(.tooManyConnections) }
        guard head.uri.utf8.count <= limits.targetBytesMax else {
            return HTTPProblem(.targetTooLong)
        }
        // Without exactly one Host, proxies may disagree about the request's destination (RFC 9112, 3.2).
        let hosts = head.headers["host"]
        if hosts.count > 1 || (hosts.isEmpty && head.version == .http1_1) {
            return HTTPProblem(
                .malformedRequest,
                detail: "the request must have exactly one Host header"
            )
        }
        if !service.configuration.enforcesRoles,
            let problem = service.configuration.hosts.problem(with: hosts.first)
        {
            return problem
        }
        // Responders route by the path alone, so a URL with another scheme must not reach them.
        if route == .other, !head.uri.hasPrefix("/"), head.uri.contains("://"),
            !head.uri.lowercased().hasPrefix("http")
        {
            return HTTPProblem(
                .malformedRequest,
                detail: "the target must be a path or an http URL"
            )
        }
        let length = head.headers.first(name: "content-length").flatMap { Int($0) }
        if let length, length > limits.bodyBytesMax, !isUpload(head, route) {
            return .bodyTooLarge(limits.bodyBytesMax)
        }
        if let length, length > UploadLimit.bytesMax { return HTTPProblem(ImportRefusal.tooLong) }
        let isChunked = head.headers.contains(name: "transfer-encoding")
        if isChunked, let problem = Self.problem(withCodingOf: head) { return problem }
        let hasBody = (length ?? 0) > 0 || isChunked
        switch head.method {
        case .GET, .HEAD:
            guard hasBody else { return nil }
            // If the route doesn't support GET at all, that is the more useful error.
            return route.supports(.GET) ? HTTPProblem(.bodyNotAllowed) : .methodNotAllowed(route)
        default: return nil
        }
    }

    /// Whether the body is a file from a caller who was authorized before it is read.
    private func isUpload(_ head: HTTPRequestHead, _ route: Route) -> Bool {
        route.takesFile && head.method == .POST && service.configuration.enforcesRoles
    }

    /// Rejects every transfer coding but a single `chunked` in HTTP/1.1, to prevent request smuggling.
    private static func problem(withCodingOf head: HTTPRequestHead) -> HTTPProblem? {
        guard head.version != .http1_0 else {
            return HTTPProblem(
                .malformedRequest,
                detail: "HTTP/1.0 does not support Transfer-Encoding"
            )
        }
        let codings = head.headers[canonicalForm: "transfer-encoding"]
        guard codings.count == 1, codings[0].lowercased() == "chunked" else {
            return HTTPProblem(.transferCodingUnknown)
        }
        return nil
    }

    private func collect(
        _ bytes: ByteBuffer,
        after body: ByteBuffer,
        _ current: RequestContext,
        _ target: RequestTarget
    ) {
        var body = body
        bodyBytes += bytes.readableBytes
        guard bodyBytes <= limits.bodyBytesMax else {
            return refuse(.bodyTooLarge(limits.bodyBytesMax))
        }
        // Drops the phase's reference to the buffer, so that appending doesn't copy it.
        phase = .idle
        body.writeImmutableBuffer(bytes)
        phase = .collecting(current, target, body: body)
    }

    private func delegate(
        _ part: HTTPServerRequestPart,
        _ current: RequestContext,
        _ delegated: Delegation
    ) {
        var delegated = delegated
        switch part {
        case .head: preconditionFailure("a part of a request out of order")
        // The responder takes a file chunk by chunk, so the file needs no memory, and only a pause can time out.
        case .body where isUpload(current.head, current.route):
            setDeadline(.now() + limits.clientTimeout)
        case .body(let bytes):
            bodyBytes += bytes.readableBytes
            guard bodyBytes <= limits.bodyBytesMax else {
                if delegated.status == 0 { return refuse(.bodyTooLarge(limits.bodyBytesMax)) }
                context?.close(promise: nil)
                return
            }
        case .end:
            bodyBytes = 0
            delegated.requestEnded = true
            phase = .delegated(current, delegated)
            if delegated.responseEnded {
                becomeIdle(at: .now())
            } else {
                // The client has sent everything, and the response may be an event stream that lasts for hours.
                setDeadline(.distantFuture)
            }
        }
        context?.fireChannelRead(wrapInboundOut(part))
    }

    private func perform(_ current: RequestContext, _ target: RequestTarget, _ body: ByteBuffer) {
        guard current.head.method != .OPTIONS else {
            return answer(.options(target.route), current)
        }
        if current.route.kind == .feed { return follow(current, target) }
        let uri = current.head.uri
        var request: ReadRequest
        do throws(HTTPProblem) {
            try Self.checkMethodAndType(current)
            if let reply = service.cachedReply(for: uri) { return answer(reply, current) }
            if let page = StaticPages.reply(to: target.route) { return answer(page, current) }
            request = try ReadRequest(target: target, body: body, limits: limits)
        } catch {
            return answer(error.reply, current)
        }
        if var reply = service.immediateReply(to: request) {
            service.cache(&reply, to: request, for: uri)
            return answer(reply, current)
        }
        request.isAnonymous =
            service.configuration.enforcesRoles
            ? !current.head.headers.contains(name: HTTPCaller.nameField)
            : service.configuration.callerWithoutRoles.name == .anonymous
        let deadline = service.deadline(for: request)
        phase = .waiting(current, request)
        // The node enforces the read's deadline. This later one is a fallback in case the node never replies.
        setDeadline(deadline + limits.readTimeout)
        let number = current.number
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        let client = current.origin.address?.client ?? ""
        let problem = service.load(request, of: client, deadline: deadline) { [eventLoop] result in
            eventLoop.execute { handler.value.loaded(number, result) }
        }
        if let problem { answer(service.reply(with: problem), current) }
    }

    private static func checkMethodAndType(_ current: RequestContext) throws(HTTPProblem) {
        guard current.route == .availabilityBatch else {
            guard current.head.method == .GET || current.head.method == .HEAD else {
                throw .methodNotAllowed(current.route)
            }
            return
        }
        guard current.head.method == .POST else { throw .methodNotAllowed(current.route) }
        guard let type = current.head.headers.first(name: "content-type") else { return }
        let media = type.prefix { $0 != ";" }.lowercased().filter { $0 != " " }
        if media != "application/json" { throw HTTPProblem(.unsupportedMediaType) }
    }

    private func loaded(_ number: UInt64, _ result: ReadResult) {
        guard case .waiting(let current, let request) = phase, current.number == number else {
            // The client has disconnected, or has already received a timeout error.
            return
        }
        answer(service.reply(to: request, with: result), current)
        drain()
        flushIfNeeded()
    }

    /// Sends a reply, as 304 if the client's ETag matches, or compressed if the client accepts gzip.
    func answer(_ reply: Reply, _ current: RequestContext) {
        var reply = reply
        let isWanted = reply.isCompressible && compresses(reply.body, for: current)
        if let tag = reply.tag, let field = current.head.joined("if-none-match"),
            let match = tag.match(ifNoneMatch: field)
        {
            reply.status = 304
            reply.contentType = nil
            reply.isCompressed = match == .any ? isWanted : match == .compressed
        } else if isWanted {
            return compress(reply, current)
        }
        finish(reply, current)
    }

    private func compresses(_ body: ByteBuffer, for current: RequestContext) -> Bool {
        guard body.readableBytes >= limits.compressedBytesMin,
            let field = current.head.joined("accept-encoding")
        else { return false }
        return Gzip.isAccepted(field)
    }

    /// Compresses a small body inline, and a large one on another thread so as not to block the event loop.
    private func compress(_ reply: Reply, _ current: RequestContext) {
        guard reply.body.readableBytes > limits.compressedInPlaceMax else {
            let body = reply.compression?.compress(reply.body) ?? Gzip.compress(reply.body)
            return finish(reply.compressed(body), current)
        }
        let handler = NIOLoopBound(self, eventLoop: eventLoop)
        let isTaken = service.compress(reply.body) { [eventLoop, number = current.number] body in
            eventLoop.execute { handler.value.compressed(number, body) }
        }
        guard isTaken else { return finish(reply, current) }
        phase = .compressing(current, reply)
        setDeadline(.now() + limits.readTimeout)
    }

    private func compressed(_ number: UInt64, _ body: ByteBuffer?) {
        guard case .compressing(let current, let reply) = phase, current.number == number else {
            return
        }
        finish(reply.compressed(body), current)
        drain()
        flushIfNeeded()
    }

    /// Writes a reply and ends the request.
    func finish(_ reply: Reply, _ current: RequestContext) {
        var reply = reply
        // A reply to an authenticated caller must not be served to others from a shared cache.
        if service.configuration.enforcesRoles,
            current.head.headers.contains(name: HTTPCaller.nameField)
        {
            reply.caching = .none
        }
        reply.fields += current.origin.trace.headers
        let closes = reply.closesConnection || isLast(current)
        let now = NIODeadline.now()
        writeBytes(
            reply.encode(
                Reply.Framing(
                    omitsBody: current.head.method == .HEAD,
                    closes: closes,
                    date: date.now(),
                    now: now
                )
            )
        )
        record(current, status: reply.status, at: now)
        if closes { linger() } else { becomeIdle(at: now) }
    }

    /// Replies with an error and closes the connection, for a malformed or rejected request.
    func refuse(_ problem: HTTPProblem) {
        var reply = problem.reply
        reply.closesConnection = true
        switch phase {
        case .lingering: return
        case .collecting(let current, _, _), .waiting(let current, _),
            .compressing(let current, _):
            finish(reply, current)
        case .watching:
            context?.close(promise: nil)
        case .delegated(let current, let delegated):
            // A part of the responder's reply may have been sent already.
            guard delegated.status == 0 else {
                context?.close(promise: nil)
                return
            }
            finish(reply, current)
        case .idle:
            writeBytes(
                reply.encode(
                    Reply.Framing(
                        omitsBody: false,
                        closes: true,
                        date: date.now(),
                        now: .now()
                    )
                )
            )
            linger()
        }
    }

    func becomeIdle(at now: NIODeadline) {
        phase = .idle
        connection.isServingRequest = false
        setDeadline(now + limits.clientTimeout)
    }
}

extension HTTPRequestHead {
    /// Returns the values of all headers with this name, joined by commas, or nil if there are none.
    fileprivate func joined(_ name: String) -> String? {
        guard let first = headers.first(name: name) else { return nil }
        let all = headers[canonicalForm: name]
        return all.count > 1 ? all.joined(separator: ",") : String(first)
    }
}

extension HTTPProblem {
    fileprivate static func bodyTooLarge(_ max: Int) -> HTTPProblem {
        HTTPProblem(.bodyTooLarge, detail: "at most \(max) bytes are allowed")
    }

    /// Converts an error from the HTTP parser to the reply for the client.
    static func malformed(_ error: HTTPParserError) -> HTTPProblem {
        error == .headerOverflow ? HTTPProblem(.headersTooLarge) : HTTPProblem(.malformedRequest)
    }
}
