import NIOCore
import NIOHTTP1

/// Applies three rules of HTTP/1 for the till and staff servers: `100 Continue`, a single `Host`, and `Connection: close`.
package final class HTTP1ProtocolHandler: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private var unanswered = CircularBuffer<HTTPRequestHead>()
    private var isRefused = false
    /// Whether the oldest unanswered request has had its `100 Continue`.
    private var hasContinued = false

    package init() {}

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isRefused else { return }
        guard case .head(let head) = unwrapInboundIn(data) else {
            return context.fireChannelRead(data)
        }
        guard head.headers["host"].count <= 1 else {
            isRefused = true
            return context.fireErrorCaught(HTTPParserError.invalidHeaderToken)
        }
        unanswered.append(head)
        context.fireChannelRead(data)
    }

    /// Sends `100 Continue` only once the responder wants the body, so that a refused upload is never sent.
    func triggerUserOutboundEvent(
        context: ChannelHandlerContext,
        event: Any,
        promise: EventLoopPromise<Void>?
    ) {
        guard event is BodyWantedEvent, !hasContinued, unanswered.first?.expectsContinue == true
        else { return context.triggerUserOutboundEvent(event, promise: promise) }
        hasContinued = true
        let interimResponse = HTTPResponseHead(version: .http1_1, status: .continue)
        context.writeAndFlush(wrapOutboundOut(.head(interimResponse)), promise: promise)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .head(var head) = unwrapOutboundIn(data), let request = unanswered.popFirst()
        else { return context.write(data, promise: promise) }
        // If the client has held back its body, its next request would be taken for that body.
        let isBodyHeldBack = request.expectsContinue && !hasContinued
        hasContinued = false
        guard request.endsConnection || isBodyHeldBack else {
            return context.write(data, promise: promise)
        }
        // The encoder uses the version to avoid chunked encoding for HTTP/1.0 clients.
        head.version = request.version
        head.headers.replaceOrAdd(name: "connection", value: "close")
        context.write(wrapOutboundOut(.head(head)), promise: promise)
    }
}

/// The outbound event by which a ``ResponderHandler`` says that its responder is reading the request's body.
struct BodyWantedEvent: Sendable {}

extension HTTPRequestHead {
    /// Whether the client waits for `100 Continue` before it sends the body, which HTTP/1.0 doesn't support.
    package var expectsContinue: Bool {
        version == .http1_1 && headers.first(name: "expect")?.lowercased() == "100-continue"
    }

    /// Whether to close the connection after the response; always for HTTP/1.0, whose clients wait for the close by
    /// default.
    ///
    /// NIO's decoder reads nothing after a request that may switch protocols, so a further request would hang.
    package var endsConnection: Bool {
        version == .http1_0 || !isKeepAlive || method == .CONNECT
            || headers.contains(name: "upgrade")
    }
}
