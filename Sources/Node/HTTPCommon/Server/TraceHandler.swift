package import Access
import NIOCore
import NIOHTTP1

/// Adds tracing to the connections of the till and staff servers.
///
/// It passes the client's address to the responder, echoes the trace ids in the response, and writes the access log.
package final class TraceHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    package struct Settings: Sendable {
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

    private typealias Pending = (head: HTTPRequestHead, origin: RequestOrigin, start: NIODeadline)

    private let settings: Settings
    /// The requests that await a response, which HTTP/1 sends in the same order.
    private var pending = CircularBuffer<Pending>()

    init(_ settings: Settings) { self.settings = settings }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard case .head(var head) = unwrapInboundIn(data) else {
            return context.fireChannelRead(data)
        }
        let peer = context.remoteAddress.flatMap { IPAddress($0) }
        let origin = RequestOrigin(head, from: peer, trusting: settings.proxies)
        origin.stamp(&head)
        pending.append((head, origin, .now()))
        context.fireChannelRead(wrapInboundOut(.head(head)))
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .head(var head) = unwrapOutboundIn(data), let request = pending.popFirst() else {
            return context.write(data, promise: promise)
        }
        for (name, value) in request.origin.trace.headers {
            head.headers.add(name: name, value: value)
        }
        log(request, status: Int(head.status.code), on: context.channel)
        context.write(wrapOutboundOut(.head(head)), promise: promise)
    }

    func channelInactive(context: ChannelHandlerContext) {
        while let request = pending.popFirst() { log(request, status: nil, on: context.channel) }
        context.fireChannelInactive()
    }

    private func log(_ request: Pending, status: Int?, on channel: any Channel) {
        settings.log?.finished(
            request.head,
            status: status,
            since: request.start,
            from: request.origin,
            on: channel,
            settings.authorizer
        )
    }
}
