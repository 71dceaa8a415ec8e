import NIOCore
import NIOHTTP1
import NetSupport

/// The steps of receiving one request.
extension HTTPConnection {
    func process(_ input: Input) {
        switch (input, stage) {
        case (.part(.head(let head)), .idle): begin(head)
        case (.part(.body(let bytes)), .receiving): receive(bytes)
        case (.part(.end), .receiving): endRequest()
        // The parser delivers the parts in order, so this one follows the connection's last request.
        case (.part, _): break
        case (.malformed(let error), _):
            refuse(error == .headerOverflow ? .headersTooLarge : .malformed(detail: nil))
        // A client that closes its side has left an endless stream, but may still be reading other responses.
        case (.end, .received): close()
        case (.end, _):
            (outputClosed ?? whenSent()).assumeIsolated().whenComplete { _ in self.close() }
        }
    }

    private func begin(_ received: HTTPRequestHead) {
        guard let delegate else { return }
        var head = received
        let now = NIODeadline.now()
        requestNumber += 1
        (stage, response, terms) = (.receiving, .pending, ResponseTerms(head))
        tracked.isServingRequest = true
        setDeadline(now + limits.clientTimeout)
        handling = delegate.begin(head, at: now)
        if let fault = fault(in: head) { return refuse(fault) }
        guard delegate.admit(&head) else { return }
        // A file is requested only once the responder reads it, so that a refused upload is never sent.
        if !handling.takesFile { requestBody() }
        if handling.body == .command { commandHead = head } else { startResponder(head) }
    }

    /// Returns any fault that the request's head already shows, so that the body needn't be read.
    private func fault(in head: HTTPRequestHead) -> HTTPFault? {
        if admission != .served, !handling.isProbe { return .tooManyConnections }
        guard head.uri.utf8.count <= limits.targetBytesMax else { return .targetTooLong }
        // Without exactly one Host, proxies may disagree about the request's destination (RFC 9112, 3.2).
        let hosts = head.headers.count { $0.name.utf8.count == 4 && $0.name.lowercased() == "host" }
        if hosts > 1 || (hosts == 0 && head.version == .http1_1) {
            return .malformed(detail: "the request must have exactly one Host header")
        }
        // Responders route by the path alone, so a URL with another scheme must not reach them.
        if !head.uri.hasPrefix("/"), head.uri.contains("://"),
            !head.uri.lowercased().hasPrefix("http")
        {
            return .malformed(detail: "the target must be a path or an http URL")
        }
        let length = head.announcedBytes
        if length > limits.bodyBytesMax, !handling.takesFile {
            return .bodyTooLarge(bytesMax: limits.bodyBytesMax)
        }
        // Every transfer coding but a single `chunked` in HTTP/1.1 is refused, to prevent request smuggling.
        let isCoded = head.headers.contains(name: "transfer-encoding")
        if isCoded, head.version == .http1_0 {
            return .malformed(detail: "HTTP/1.0 does not support Transfer-Encoding")
        }
        if isCoded,
            head.headers[canonicalForm: "transfer-encoding"].map({ $0.lowercased() }) != ["chunked"]
        {
            return .transferCodingUnknown
        }
        let hasBody = length > 0 || isCoded
        return hasBody && (head.method == .GET || head.method == .HEAD) ? .bodyNotAllowed : nil
    }

    /// Sends `100 Continue` if the client waits for that before it sends the body.
    private func requestBody() {
        guard terms.awaitsContinue else { return }
        terms.awaitsContinue = false
        write(ByteBuffer(staticString: "HTTP/1.1 100 Continue\r\n\r\n"))
    }

    private func receive(_ bytes: ByteBuffer) {
        if !handling.takesFile {
            bodyBytes += bytes.readableBytes
            guard bodyBytes <= limits.bodyBytesMax else {
                return refuse(.bodyTooLarge(bytesMax: limits.bodyBytesMax))
            }
        }
        if let reader = bodyReader.take() {
            reader.succeed(bytes)
        } else if response != .sent {
            // Otherwise the responder has left the body unread, and it is discarded.
            body.writeImmutableBuffer(bytes)
        }
        // A file may take any time, so only a pause can time out, and only while the responder isn't its cause.
        if handling.takesFile {
            setDeadline(body.readableBytes > 0 ? .distantFuture : .now() + limits.clientTimeout)
        }
    }

    private func endRequest() {
        bodyBytes = 0
        bodyReader.take()?.succeed(nil)
        guard response != .sent else { return becomeIdle(at: .now()) }
        stage = .received
        // The client has sent everything, and the response may be an event stream that lasts for hours.
        setDeadline(.distantFuture)
        if let head = commandHead.take() {
            startResponder(head, wholeBody: takeBody())
        } else if handling.responder == nil {
            delegate?.respond(to: takeBody())
        }
    }

    private func takeBody() -> ByteBuffer {
        defer { body = ByteBuffer() }
        return body
    }

    /// Frees the body, once the response has been sent or can't be sent any more.
    func dropBody() {
        (body, commandHead) = (ByteBuffer(), nil)
        bodyReader.take()?.fail(ChannelError.ioOnClosedChannel)
    }

    // MARK: Responders

    private func startResponder(_ head: HTTPRequestHead, wholeBody: ByteBuffer? = nil) {
        guard let responder = handling.responder else { return }
        let (loop, number) = (channel.eventLoop, requestNumber)
        let connection = NIOLoopBound(self, eventLoop: loop)
        let request = HTTPRequest(
            head: head,
            channel: channel,
            origin: handling.origin,
            wholeBody: wholeBody
        ) {
            try await loop.flatSubmit { connection.value.nextBodyChunk(of: number) }.get()
        }
        Task(executorPreference: wholeBody == nil ? nil : executor) {
            let response = (try? await responder.respond(to: request)) ?? HTTPResponse(status: 500)
            let send: @Sendable () -> Void = {
                if connection.value.requestNumber == number { connection.value.send(response) }
            }
            if loop.inEventLoop { send() } else { loop.execute(send) }
        }
    }

    private func nextBodyChunk(of number: UInt64) -> EventLoopFuture<ByteBuffer?> {
        let reader = channel.eventLoop.makePromise(of: ByteBuffer?.self)
        if number != requestNumber || stage == .lingering || response == .sent {
            reader.fail(ChannelError.ioOnClosedChannel)
        } else if body.readableBytes > 0 {
            reader.succeed(takeBody())
        } else if stage == .received {
            reader.succeed(nil)
        } else {
            bodyReader = reader
            requestBody()
        }
        if stage == .receiving, handling.takesFile { setDeadline(.now() + limits.clientTimeout) }
        resume()
        return reader.futureResult
    }
}
