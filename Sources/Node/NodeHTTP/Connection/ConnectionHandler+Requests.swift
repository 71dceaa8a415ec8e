import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NetSupport

/// What becomes of a request, step by step.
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
            // The parser gives each head its end before the next head.
            case (.idle, _), (.collecting, .head), (.waiting, _), (.compressing, _):
                preconditionFailure("a part of a request out of order")
            }
        case .malformed(let problem): refuse(problem)
        case .inputClosed where isStreaming: context?.close(promise: nil)
        case .inputClosed: inputClosed()
        }
    }

    private func begin(_ received: HTTPRequestHead) {
        var head = received
        let now = NIODeadline.now()
        let target = RequestTarget(head.uri)
        let origin = RequestOrigin(head, from: peer, trusting: service.configuration.trustedProxies)
        let objection = objection(to: &head, target.route, needing: target.need, from: origin)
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
        // Set first, so that a refusal below ends this exchange.
        phase = .collecting(current, target, body: ByteBuffer())
        if let problem = problem(with: head, target.route) ?? objection { return refuse(problem) }
        // Some clients wait for it before they send a body.
        if head.expectsContinue {
            writeBytes(ByteBuffer(staticString: "HTTP/1.1 100 Continue\r\n\r\n"))
        }
        if target.route.isRead || target.route.isStatic || target.route.isFeed { return }
        phase = .delegated(current, Delegation())
        context?.fireChannelRead(wrapInboundOut(.head(head)))
    }

    /// Why the caller may not ask this; otherwise the head says who it is.
    func objection(
        to head: inout HTTPRequestHead,
        _ route: Route,
        needing need: @autoclosure () -> AccessNeed,
        from origin: RequestOrigin
    ) -> HTTPProblem? {
        let authorizer = service.configuration.authorizer
        // Most requests are reads at nodes that let everybody in, and cost nothing here.
        guard authorizer != nil || route.isWrite else { return nil }
        head.headers.remove(name: HTTPCaller.nameField)
        if route.isWrite { origin.stamp(&head) }
        guard let authorizer, let channel = context?.channel else { return nil }
        return HTTPCaller.objection(
            to: &head,
            route.label,
            needing: need(),
            from: origin,
            on: channel,
            authorizer
        )
    }

    /// What is wrong with a request already by its head, so that the rest isn't worth reading.
    private func problem(with head: HTTPRequestHead, _ route: Route) -> HTTPProblem? {
        if admission != .served, !route.isProbe { return HTTPProblem(.tooManyConnections) }
        guard head.uri.utf8.count <= limits.targetBytesMax else {
            return HTTPProblem(.targetTooLong)
        }
        // Without one host, intermediaries may disagree about whom it is for (RFC 9112, 3.2).
        let hosts = head.headers["host"].count
        if hosts > 1 || (hosts == 0 && head.version == .http1_1) {
            return HTTPProblem(.malformedRequest, detail: "exactly one Host is needed")
        }
        // An operation answers by the path alone, so another scheme's must not get that far.
        if route == .other, !head.uri.hasPrefix("/"), head.uri.contains("://"),
            !head.uri.lowercased().hasPrefix("http")
        {
            return HTTPProblem(
                .malformedRequest,
                detail: "the target must be a path or an http URL"
            )
        }
        let length = head.headers.first(name: "content-length").flatMap { Int($0) }
        if let length, length > limits.bodyBytesMax { return .bodyTooLarge(limits.bodyBytesMax) }
        let isChunked = head.headers.contains(name: "transfer-encoding")
        if isChunked, let problem = Self.problem(withCodingOf: head) { return problem }
        let hasBody = (length ?? 0) > 0 || isChunked
        switch head.method {
        case .GET, .HEAD:
            guard hasBody else { return nil }
            // Where the method itself is wrong, that is what the client must know.
            return route.supportsGet ? HTTPProblem(.bodyNotAllowed) : .methodNotAllowed(route)
        default: return nil
        }
    }

    /// Only what is understood for certain is read as a body: where two readers of one message disagree
    /// about its end, a second one can be hidden in it.
    private static func problem(withCodingOf head: HTTPRequestHead) -> HTTPProblem? {
        guard head.version != .http1_0 else {
            return HTTPProblem(.malformedRequest, detail: "HTTP/1.0 knows no transfer coding")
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
        // The phase must not hold a second reference to the buffer that grows.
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
                // It's the server's turn now, and an event stream may take it for hours.
                setDeadline(.distantFuture)
            }
        }
        context?.fireChannelRead(wrapInboundOut(part))
    }

    private func perform(_ current: RequestContext, _ target: RequestTarget, _ body: ByteBuffer) {
        guard current.head.method != .OPTIONS else {
            return answer(.options(target.route), current)
        }
        if current.route.isFeed { return follow(current, target) }
        let uri = current.head.uri
        let request: ReadRequest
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
        let deadline = service.deadline(for: request)
        phase = .waiting(current, request)
        // The node keeps the deadline; this one is for a node that doesn't.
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
            // The client went away, or was told that it took too long.
            return
        }
        answer(service.reply(to: request, with: result), current)
        drain()
        flushIfNeeded()
    }

    /// Answers an exchange in the form that the client wants: not at all if it has it, or compressed.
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

    /// Short bodies at once, long ones on another thread, so that nobody else on this loop waits for it.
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

    /// Writes an answer and ends its exchange.
    func finish(_ reply: Reply, _ current: RequestContext) {
        var reply = reply
        // What is for somebody with a name isn't for those behind the same cache.
        if service.configuration.authorizer != nil,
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

    /// Answers what can't be understood or isn't allowed to go on, and closes.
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
    /// All fields of a name in one list; nil without any.
    fileprivate func joined(_ name: String) -> String? {
        guard let first = headers.first(name: name) else { return nil }
        let all = headers[canonicalForm: name]
        return all.count > 1 ? all.joined(separator: ",") : String(first)
    }
}

extension HTTPProblem {
    /// The body is longer than the limit.
    fileprivate static func bodyTooLarge(_ max: Int) -> HTTPProblem {
        HTTPProblem(.bodyTooLarge, detail: "at most \(max) bytes are allowed")
    }

    /// What the parser could not read.
    static func malformed(_ error: HTTPParserError) -> HTTPProblem {
        error == .headerOverflow ? HTTPProblem(.headersTooLarge) : HTTPProblem(.malformedRequest)
    }
}
