package import NIOCore
import NIOHTTP1
import NetSupport

/// What a request's head decides about its response.
struct ResponseTerms {
    var omitsBody = false
    var supportsChunks = true
    /// Whether the client is holding back its body until it gets `100 Continue`.
    var awaitsContinue = false
    /// Whether the connection closes after the response.
    var isLast = false

    init() {}

    init(_ head: HTTPRequestHead) {
        omitsBody = head.method == .HEAD
        supportsChunks = head.version == .http1_1
        awaitsContinue =
            supportsChunks && head.headers.first(name: "expect")?.lowercased() == "100-continue"
        // HTTP/1.0 clients wait for the close. The parser reads nothing after a request that may switch protocols.
        isLast =
            !supportsChunks || !head.isKeepAlive || head.method == .CONNECT
            || head.headers.contains(name: "upgrade")
    }
}

/// The steps of sending one response, which is encoded by hand so that it needs no header objects.
extension HTTPConnection {
    /// Writes whole header lines, whose values must not contain line breaks, at the time when the head is sent.
    package typealias HeaderWriter = (inout ByteBuffer, _ now: NIODeadline) -> Void

    var isResponsePending: Bool { stage != .lingering && response == .pending }

    /// Sends a whole response, unless the request has been answered already or the client has gone.
    ///
    /// The next request may begin before this returns.
    package func send(status: Int, body: ByteBuffer, closes: Bool = false, headers: HeaderWriter) {
        guard isResponsePending else { return }
        let now = NIODeadline.now()
        let hasBody = status != 204 && status != 304
        let sendsBody = hasBody && !terms.omitsBody
        var wire = channel.allocator.buffer(capacity: 768 + (sendsBody ? body.readableBytes : 0))
        beginHead(status, closes: closes, at: now, &wire, headers)
        if hasBody {
            wire.writeDecimal("content-length: ", UInt64(body.readableBytes))
            wire.writeLiteral("\r\n")
        }
        wire.writeLiteral("\r\n")
        if sendsBody { wire.writeImmutableBuffer(body) }
        write(wire)
        endResponse(at: now)
    }

    /// Writes the head of a response whose body follows in chunks; the first chunk flushes it.
    package func beginStream(status: Int, headers: HeaderWriter) {
        guard isResponsePending else { return }
        var wire = ByteBuffer()
        wire.reserveCapacity(768)
        beginHead(status, closes: handling.responder == nil, at: .now(), &wire, headers)
        if terms.supportsChunks { wire.writeLiteral("transfer-encoding: chunked\r\n") }
        wire.writeLiteral("\r\n")
        response = .streaming
        write(wire)
    }

    package var isStreaming: Bool { stage != .lingering && response == .streaming }

    /// Writes and flushes a chunk of a stream.
    package func sendChunk(_ bytes: ByteBuffer) {
        // An empty chunk would mark the end.
        guard isStreaming, bytes.readableBytes > 0 else { return }
        if terms.supportsChunks {
            var chunk = ByteBuffer()
            chunk.reserveCapacity(bytes.readableBytes + 12)
            chunk.writeString(String(bytes.readableBytes, radix: 16))
            chunk.writeLiteral("\r\n")
            chunk.writeImmutableBuffer(bytes)
            chunk.writeLiteral("\r\n")
            write(chunk)
        } else {
            write(bytes)
        }
        flush()
    }

    package func endStream() {
        guard isStreaming else { return }
        producer = nil
        if terms.supportsChunks, !terms.omitsBody { write(ByteBuffer(staticString: "0\r\n\r\n")) }
        endResponse(at: .now())
    }

    /// Sends a responder's response.
    package func send(_ response: HTTPResponse) {
        guard response.isSafeToSend else { return send(HTTPResponse(status: 500)) }
        let headers: HeaderWriter = { wire, _ in wire.writeHeaders(response.headers) }
        switch response.body {
        case .bytes(let body): send(status: response.status, body: body, headers: headers)
        case .stream where terms.omitsBody:
            send(status: response.status, body: ByteBuffer(), headers: headers)
        case .stream(let produce):
            beginStream(status: response.status, headers: headers)
            flush()
            if isStreaming { stream(produce) }
        }
    }

    /// Sends a streamed body at the client's pace, and breaks the connection if that fails.
    ///
    /// A chunked body then lacks its last chunk. Without chunks, a normal close marks the end, so it must be a reset.
    private func stream(_ produce: @escaping @Sendable (HTTPResponse.Send) async throws -> Void) {
        let (loop, isChunked) = (channel.eventLoop, terms.supportsChunks)
        let connection = NIOLoopBound(self, eventLoop: loop)
        // A stream has no deadline, so the kernel must notice a client that has stopped reading.
        channel.setSendTimeout(limits.clientTimeout)
        if !isChunked { channel.setResetsOnClose(true) }
        producer = Task { [channel] in
            do {
                try await produce { bytes in
                    try await loop.flatSubmit {
                        connection.value.sendChunk(bytes)
                        return connection.value.whenSent()
                    }.get()
                }
                loop.execute {
                    if !isChunked { channel.setResetsOnClose(false) }
                    connection.value.endStream()
                }
            } catch {
                // The `close_notify` of TLS would mark the end too.
                loop.execute { ForcedCloseHandler.close(channel) }
            }
        }
        if isDraining { producer?.cancel() }
    }

    /// Has the delegate answer with an error if that is still possible, and closes the connection.
    func refuse(_ fault: HTTPFault) {
        guard stage != .lingering else { return }
        if stage == .idle {
            (response, handling, terms) = (.pending, RequestHandling(), ResponseTerms())
        }
        terms.isLast = true
        switch response {
        case .pending: delegate?.refuse(fault)
        case .streaming: close()
        case .sent: linger()
        }
    }

    /// Writes the status line and all headers but the one that frames the body, and records the request.
    private func beginHead(
        _ status: Int,
        closes: Bool,
        at now: NIODeadline,
        _ wire: inout ByteBuffer,
        _ headers: HeaderWriter
    ) {
        wire.writeDecimal("HTTP/1.1 ", Int64(status))
        wire.writeLiteral(" ", HTTPResponseStatus(statusCode: status).reasonPhrase)
        wire.writeLiteral("\r\ndate: ", date.now())
        wire.writeLiteral("\r\n")
        headers(&wire, now)
        wire.writeHeaders(handling.headers)
        // If the client has held back its body, its next request would be taken for that body.
        if closes || isDraining || admission != .served || terms.awaitsContinue {
            terms.isLast = true
        }
        if terms.isLast { wire.writeLiteral("connection: close\r\n") }
        if stage != .idle { delegate?.finished(status: status, at: now) }
    }

    private func endResponse(at now: NIODeadline) {
        response = .sent
        dropBody()
        if terms.isLast || isDraining {
            linger()
        } else if stage == .received {
            becomeIdle(at: now)
        } else if handling.takesFile {
            setDeadline(now + limits.clientTimeout)
        }
        resume()
    }

    func becomeIdle(at now: NIODeadline) {
        stage = .idle
        tracked.isServingRequest = false
        setDeadline(now + limits.clientTimeout)
    }

    /// Half-closes the connection and waits for the peer to close.
    ///
    /// A full close with unread input would reset the connection, and the client could lose the response. The peer has
    /// `clientTimeout` to read the response, unless the server is stopping, and then the short linger timeout starts.
    private func linger() {
        stage = .lingering
        bodyBytes = 0
        setDeadline(.now() + (isDraining ? limits.lingerTimeout : limits.clientTimeout))
        flush()
        let timeout = admission == .rejected ? limits.refusalTimeout : limits.lingerTimeout
        outputClosed = context?.close(mode: .output)
        outputClosed?.assumeIsolated().whenComplete { _ in
            self.setDeadline(min(self.deadline, .now() + timeout))
        }
    }

    func write(_ bytes: ByteBuffer) {
        needsFlush = true
        context?.write(wrapOutboundOut(bytes), promise: share.promise(ifLong: bytes.readableBytes))
    }

    func flush() {
        guard needsFlush else { return }
        needsFlush = false
        context?.flush()
    }

    /// Flushes, and returns a future that completes when everything written so far has been sent.
    func whenSent() -> EventLoopFuture<Void> {
        context?.writeAndFlush(wrapOutboundOut(ByteBuffer()))
            ?? channel.eventLoop.makeFailedFuture(ChannelError.ioOnClosedChannel)
    }
}

extension ByteBuffer {
    /// Writes the lines of header fields.
    package mutating func writeHeaders(_ fields: some Sequence<(name: String, value: String)>) {
        for (name, value) in fields {
            writeLiteral("", name)
            writeLiteral(": ", value)
            writeLiteral("\r\n")
        }
    }
}
