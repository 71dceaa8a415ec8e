import NIOCore
import NIOHTTP1

/// What HTTP/1 asks of a server and Hummingbird leaves to others: `100 Continue`, one `Host`, and a connection's end
/// however the client has asked for it.
final class HTTPManners: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private var unanswered = CircularBuffer<HTTPRequestHead>()
    private var isRefused = false

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isRefused else { return }
        guard case .head(var head) = unwrapInboundIn(data) else {
            return context.fireChannelRead(data)
        }
        guard head.headers["host"].count <= 1 else {
            isRefused = true
            return context.fireErrorCaught(HTTPParserError.invalidHeaderToken)
        }
        if head.expectsContinue {
            let word = HTTPResponseHead(version: .http1_1, status: .continue)
            context.writeAndFlush(wrapOutboundOut(.head(word)), promise: nil)
        }
        // The one spelling that Hummingbird knows.
        if head.endsConnection { head.headers.replaceOrAdd(name: "connection", value: "close") }
        unanswered.append(head)
        context.fireChannelRead(wrapInboundOut(.head(head)))
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        guard case .head(var head) = unwrapOutboundIn(data), let request = unanswered.popFirst(),
            request.endsConnection
        else { return context.write(data, promise: promise) }
        // By this the encoder knows who can't read chunks.
        head.version = request.version
        head.headers.replaceOrAdd(name: "connection", value: "close")
        context.write(wrapOutboundOut(.head(head)), promise: promise)
    }
}
