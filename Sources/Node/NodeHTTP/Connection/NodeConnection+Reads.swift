import Access
import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeRoutes

/// The steps of answering a read.
extension NodeConnection {
    private var limits: HTTPLimits { service.configuration.limits }

    func respond(to body: ByteBuffer) {
        guard let current else { return }
        guard current.head.method != .OPTIONS else { return answer(.options(current.route)) }
        if current.route.kind == .feed { return follow(current) }
        let uri = current.head.uri
        var request: ReadRequest
        do throws(HTTPProblem) {
            try Self.checkMethodAndType(current)
            if let reply = service.cachedReply(for: uri) { return answer(reply) }
            if let page = StaticPages.reply(to: current.route) { return answer(page) }
            request = try ReadRequest(target: current.target, body: body, limits: limits)
        } catch {
            return answer(error.reply)
        }
        if var reply = service.immediateReply(to: request) {
            service.cache(&reply, to: request, for: uri)
            return answer(reply)
        }
        request.isAnonymous =
            enforcesRoles
            ? !current.head.headers.contains(name: HTTPCaller.nameField)
            : service.configuration.callerWithoutRoles.name == .anonymous
        let deadline = service.deadline(for: request)
        wait = .read(request)
        // The node enforces the read's deadline. This later one is a fallback in case the node never replies.
        connection.setDeadline(deadline + limits.readTimeout)
        let number = connection.requestNumber
        let delegate = NIOLoopBound(self, eventLoop: eventLoop)
        let client = request.isDatabaseQuery ? current.origin.address?.client ?? "" : ""
        let problem = service.load(request, of: client, deadline: deadline) { [eventLoop] result in
            eventLoop.execute { delegate.value.loaded(number, result) }
        }
        if let problem { answer(service.reply(with: problem)) }
    }

    private static func checkMethodAndType(_ current: RequestContext) throws(HTTPProblem) {
        guard current.route == .availabilityBatch else {
            guard current.head.method == .GET || current.head.method == .HEAD else {
                throw .methodNotAllowed(current.route)
            }
            return
        }
        guard current.head.method == .POST else { throw .methodNotAllowed(current.route) }
        if current.head.headers.first(name: "content-type")?.isJSONMediaType == false {
            throw HTTPProblem(.unsupportedMediaType)
        }
    }

    private func loaded(_ number: UInt64, _ result: ReadResult) {
        // Otherwise the client has disconnected, or has already received a timeout error.
        guard case .read(let request) = wait, connection.requestNumber == number, let current
        else { return }
        var reply = service.reply(to: request, with: result)
        service.cache(&reply, to: request, for: current.head.uri)
        answer(reply)
    }

    /// Sends a reply, as 304 if the client's ETag matches, or compressed if the client accepts gzip.
    func answer(_ reply: Reply) {
        guard let head = current?.head else { return }
        var reply = reply
        guard reply.negotiate(with: head, compressedBytesMin: limits.compressedBytesMin) else {
            return send(reply)
        }
        if let body = reply.compression?.body { return send(reply.compressed(body)) }
        // A small body is compressed at once, and a large one on another thread so as not to block the event loop.
        guard reply.body.readableBytes > limits.compressedInPlaceMax else {
            return send(reply.compressed(reply.compressedBody()))
        }
        let number = connection.requestNumber
        let delegate = NIOLoopBound(self, eventLoop: eventLoop)
        let isTaken = service.compress(reply) { [eventLoop] body in
            eventLoop.execute { delegate.value.compressed(number, body) }
        }
        guard isTaken else { return send(reply) }
        wait = .compression(reply)
        connection.setDeadline(.now() + limits.readTimeout)
    }

    private func compressed(_ number: UInt64, _ body: ByteBuffer?) {
        guard case .compression(let reply) = wait, connection.requestNumber == number else {
            return
        }
        send(reply.compressed(body))
    }
}
