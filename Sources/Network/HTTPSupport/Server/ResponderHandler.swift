package import NIOCore
package import NIOHTTP1
import NetSupport

/// The last handler of an HTTP/1 connection, which gives one request at a time to an ``HTTPResponder``.
///
/// Parsed input waits in `inbox` until the responder asks for it, and the socket isn't read meanwhile. So neither a
/// long upload nor pipelined requests pile up in memory. An idle connection needs no Swift task.
package final class ResponderHandler: ChannelDuplexHandler {
    package typealias InboundIn = HTTPServerRequestPart
    package typealias OutboundIn = HTTPServerResponsePart
    package typealias OutboundOut = HTTPServerResponsePart

    /// A request stays current until it has been both received and answered, in either order.
    private struct Current {
        let head: HTTPRequestHead
        var isReceived = false
        var isAnswered = false
        var isBodyWanted = false
    }

    private let responder: any HTTPResponder
    private let idleTimeout: TimeAmount?
    private var context: ChannelHandlerContext?
    private var inbox = CircularBuffer<HTTPServerRequestPart>()
    /// The reason why no more input will follow the parts in `inbox`; nil while the input is open.
    private var inputEnd: (any Error)?
    private var current: Current?
    /// The responder's pending request for the next chunk of the body.
    private var bodyReader: EventLoopPromise<ByteBuffer?>?
    private var streaming: Task<Void, Never>?
    private var lastWrite: EventLoopFuture<Void>?
    private var idleTimer: Scheduled<Void>?
    private var date = HTTPDate()
    private var isReadHeld = false
    private var isQuiescing = false
    private var isClosing = false

    /// Creates the handler; `idleTimeout` limits each wait for the client, and is nil if another handler does that.
    package init(_ responder: any HTTPResponder, idleTimeout: TimeAmount?) {
        self.responder = responder
        self.idleTimeout = idleTimeout
    }

    package func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        restartIdleTimer()
    }

    package func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        inbox.removeAll()
        idleTimer?.cancel()
        streaming?.cancel()
        bodyReader.take()?.fail(ChannelError.ioOnClosedChannel)
    }

    // MARK: Requests

    package func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isClosing, inputEnd == nil else { return }
        inbox.append(unwrapInboundIn(data))
        advance()
    }

    package func read(context: ChannelHandlerContext) {
        if inbox.isEmpty { context.read() } else { isReadHeld = true }
    }

    package func channelWritabilityChanged(context: ChannelHandlerContext) { advance() }

    package func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard error is HTTPParserError else { return context.close(promise: nil) }
        endInput(error)
    }

    package func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed: endInput(ChannelError.inputClosed)
        case is ChannelShouldQuiesceEvent:
            isQuiescing = true
            streaming?.cancel()
            if current?.isAnswered ?? true { context.close(promise: nil) }
        default: break
        }
    }

    private func endInput(_ reason: any Error) {
        inputEnd = inputEnd ?? reason
        advance()
    }

    /// Consumes as much input as the responder is ready for.
    private func advance() {
        guard let context, !isClosing else { return }
        while let part = inbox.first, consume(part, context) { inbox.removeFirst() }
        if inbox.isEmpty, let inputEnd {
            bodyReader.take()?.fail(inputEnd)
            if current == nil, inputEnd is HTTPParserError { refuseMalformedRequest(context) }
            if current?.isAnswered ?? true { return closeAfterLastWrite(context) }
        }
        restartIdleTimer()
        resumeReading(context)
    }

    /// Processes one part of a request, or returns false if the responder isn't ready for it yet.
    private func consume(_ part: HTTPServerRequestPart, _ context: ChannelHandlerContext) -> Bool {
        switch part {
        case .head(let head):
            guard current == nil, context.channel.isWritable else { return false }
            current = Current(head: head)
            startResponder(head, context)
        case .body(let chunk):
            // A body that the responder has left unread is discarded.
            guard bodyReader != nil || current?.isAnswered == true else { return false }
            bodyReader.take()?.succeed(chunk)
        case .end:
            current?.isReceived = true
            bodyReader.take()?.succeed(nil)
            if current?.isAnswered == true { current = nil }
        }
        return true
    }

    private func resumeReading(_ context: ChannelHandlerContext) {
        guard inbox.isEmpty, isReadHeld else { return }
        isReadHeld = false
        context.read()
    }

    private func startResponder(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        let loop = context.eventLoop
        let handler = NIOLoopBound(self, eventLoop: loop)
        let request = HTTPRequest(head: head, channel: context.channel) {
            try await loop.flatSubmit { handler.value.nextBodyChunk(on: loop) }.get()
        }
        Task { [responder] in
            let response = (try? await responder.respond(to: request)) ?? HTTPResponse(status: 500)
            loop.execute { handler.value.send(response, to: head) }
        }
    }

    private func nextBodyChunk(on loop: any EventLoop) -> EventLoopFuture<ByteBuffer?> {
        if current?.isBodyWanted == false, current?.head.expectsContinue == true {
            current?.isBodyWanted = true
            context?.triggerUserOutboundEvent(BodyWantedEvent(), promise: nil)
        }
        guard current?.isReceived == false else { return loop.makeSucceededFuture(nil) }
        guard context != nil else { return loop.makeFailedFuture(ChannelError.ioOnClosedChannel) }
        let reader = loop.makePromise(of: ByteBuffer?.self)
        bodyReader = reader
        advance()
        return reader.futureResult
    }

    // MARK: Responses

    private func send(_ response: HTTPResponse, to request: HTTPRequestHead) {
        guard let context else { return }
        switch response.body {
        case .bytes(let body):
            writeHead(of: response, length: body.readableBytes, context)
            if request.method != .HEAD, body.readableBytes > 0 {
                context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil)
            }
            endResponse()
        case .stream where request.method == .HEAD:
            writeHead(of: response, length: 0, context)
            endResponse()
        case .stream(let produce):
            writeHead(of: response, length: nil, context)
            context.flush()
            stream(produce, isChunked: request.version != .http1_0, context)
        }
    }

    /// Sends a streamed body, and breaks the connection if that fails.
    ///
    /// A chunked body then lacks its last chunk. Without chunks, a normal close marks the end, so it must be a reset.
    private func stream(
        _ produce: @escaping @Sendable (HTTPResponse.Send) async throws -> Void,
        isChunked: Bool,
        _ context: ChannelHandlerContext
    ) {
        let (channel, handler) = (context.channel, NIOLoopBound(self, eventLoop: context.eventLoop))
        if !isChunked { channel.setResetsOnClose(true) }
        streaming = Task {
            do {
                try await produce {
                    try await channel.writeAndFlush(HTTPServerResponsePart.body(.byteBuffer($0)))
                }
                channel.eventLoop.execute {
                    if !isChunked { channel.setResetsOnClose(false) }
                    handler.value.endResponse()
                }
            } catch {
                // The `close_notify` of TLS would mark the end too.
                channel.eventLoop.execute { ForcedCloseHandler.close(channel) }
            }
        }
        if isQuiescing { streaming?.cancel() }
    }

    /// Writes the response head; if `length` is nil, the body is sent with chunked encoding.
    private func writeHead(
        of response: HTTPResponse,
        length: Int?,
        _ context: ChannelHandlerContext
    ) {
        var headers = response.headers
        headers.add(name: "date", value: date.now())
        if let length { headers.add(name: "content-length", value: "\(length)") }
        let phrase = "\(HTTPResponse.phrase(response.status))"
        let status = HTTPResponseStatus(statusCode: response.status, reasonPhrase: phrase)
        let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
    }

    private func endResponse() {
        streaming = nil
        guard let context else { return }
        // This write can deliver the next request synchronously. That request waits, because this one is still current.
        lastWrite = context.writeAndFlush(wrapOutboundOut(.end(nil)))
        current?.isAnswered = true
        if isQuiescing { return context.close(promise: nil) }
        if current?.head.endsConnection == true { return closeAfterLastWrite(context) }
        if current?.isReceived == true { current = nil }
        advance()
    }

    private func refuseMalformedRequest(_ context: ChannelHandlerContext) {
        writeHead(
            of: HTTPResponse(status: 400, headers: ["connection": "close"]),
            length: 0,
            context
        )
        lastWrite = context.writeAndFlush(wrapOutboundOut(.end(nil)))
    }

    /// Closes after the last write, but only the output if the client may still send, because a reset could lose the
    /// response.
    private func closeAfterLastWrite(_ context: ChannelHandlerContext) {
        isClosing = true
        inbox.removeAll()
        restartIdleTimer()
        resumeReading(context)
        let mode: CloseMode = inputEnd as? ChannelError == .inputClosed ? .all : .output
        (lastWrite ?? context.eventLoop.makeSucceededVoidFuture()).whenComplete {
            [channel = context.channel] _ in channel.close(mode: mode, promise: nil)
        }
    }

    private func restartIdleTimer() {
        guard let idleTimeout, let channel = context?.channel else { return }
        idleTimer.take()?.cancel()
        guard bodyReader != nil || current?.isAnswered ?? true else { return }
        idleTimer = channel.eventLoop.scheduleTask(in: idleTimeout) { channel.close(promise: nil) }
    }
}

extension Channel {
    /// Adds the handlers of an HTTP/1.1 server.
    ///
    /// `handlers` see each request before `responder` does.
    package func serveHTTP1(
        limits: NIOHTTPDecoderLimitConfiguration,
        handlers: [any ChannelHandler],
        responder: ResponderHandler
    ) throws {
        let decoder = HTTPRequestDecoder(
            leftOverBytesStrategy: .dropBytes,
            limitConfiguration: limits
        )
        try pipeline.syncOperations.addHandlers(
            [HTTPResponseEncoder(), ByteToMessageHandler(decoder)] + handlers
                + [NIOHTTPResponseHeadersValidator(), responder]
        )
    }
}

extension NIOHTTPDecoderLimitConfiguration {
    package init(fieldBytes: Int, totalBytes: Int, fields: Int) {
        self.init()
        maxHeaderFieldSize = fieldBytes
        maxHeaderListSize = totalBytes
        maxHeaderFieldCount = fields
    }
}
