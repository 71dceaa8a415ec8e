package import NIOCore
import NIOHPACK
import NIOHTTP2

/// An event in the life of a call, on the server side.
package enum GRPCServerCallEvent {
    /// A request message arrived (only for methods registered with `streaming`).
    case message(ByteBuffer)
    /// The client will send no more messages (only for methods registered with `streaming`).
    case requestsEnded
    /// `isWritable` has become true again.
    case writable
    /// The server is shutting down, so a long call should finish now; it is aborted after the grace period.
    case draining
    /// The call was ended by a cancellation, its deadline, invalid input or a lost connection.
    ///
    /// No further events follow, and anything that the handler sends afterwards is dropped.
    case cancelled(GRPCStatus)
}

/// One call on the server, confined to its connection's event loop.
///
/// A call is finished by `finish`, `respond` or `fail`, by its deadline, or by the client going away. Anything sent on
/// a finished call is silently dropped, because a response can always race with a cancellation.
package final class GRPCServerCall: WireStream {
    /// The method's path, `/package.Service/Method`.
    package let path: String
    /// The host name that the client used for this server, from the `:authority` header.
    package let authority: String
    /// The caller's deadline, if it sent one.
    package let deadline: NIODeadline?
    /// The handler for the call's events, which is released when the call finishes.
    package var onEvent: ((GRPCServerCallEvent) -> Void)?
    /// The metadata to send in the response's first header block, even if the call fails.
    package var responseMetadata = GRPCMetadata()

    private let headers: HPACKHeaders
    private var endObservers: [(GRPCStatus) -> Void] = []
    private var requestHandler: GRPCRouter.RequestHandler?
    private var request: ByteBuffer?
    private var offloaded: OffloadedWork?
    private var isAnswerBegun = false
    /// Whether either side has ended the call.
    package private(set) var isFinished = false

    init(wire: WireConnection, id: HTTP2StreamID, head: RequestHead, headers: HPACKHeaders) {
        path = head.path
        authority = head.authority
        deadline = head.timeout.map { .now() + $0 }
        self.headers = headers
        super.init(wire: wire)
        self.id = id
    }

    /// The application-defined headers that the caller sent.
    package var metadata: GRPCMetadata { GRPCMetadata(received: headers) }

    /// Returns the first value of one header, without validating it.
    ///
    /// This is cheaper than ``metadata``, which copies all headers.
    package func header(_ name: String) -> String? { headers.first(name: name) }

    /// Returns all values of a comma-separated header.
    package func headerList(_ name: String) -> [String] { headers[canonicalForm: name] }

    /// Calls `observer` once with the status that ends the call, whichever side ends it.
    package func whenEnded(_ observer: @escaping (GRPCStatus) -> Void) {
        endObservers.append(observer)
    }

    /// The caller's network address.
    package var peerAddress: SocketAddress? { wire.channel.remoteAddress }

    /// The connection's channel, which gives access to its TLS handler.
    package var channel: any Channel { wire.channel }

    /// Marks the connection as authenticated, so that a full server doesn't evict it as an unknown client.
    package func markCallerAuthenticated() { wire.owner?.wireCallerAuthenticated(wire) }

    /// A reference to this call that may cross threads.
    package var handle: GRPCServerCallHandle { GRPCServerCallHandle(self) }

    func start(_ handler: GRPCRouter.Handler, admission: ((GRPCServerCall) -> GRPCStatus?)?) {
        if let deadline { wire.watch(deadline: deadline) }
        if let refusal = admission?(self) {
            fail(refusal)
            return
        }
        switch handler {
        case .request(let handle): requestHandler = handle
        case .stream(let handle): handle(self)
        }
    }

    /// Runs `work` on another thread, and then `completion` on the event loop unless the call has ended.
    ///
    /// Meanwhile the message counts as unread, and the call's later messages wait.
    package func offload<Value: Sendable>(
        on message: ByteBuffer,
        _ work: @escaping @Sendable (ByteBuffer) -> Value,
        then completion: @escaping (Value) -> Void
    ) {
        guard !isFinished else { return }
        precondition(offloaded == nil, "a call must offload only one message at a time")
        pauseReading(holding: message.readableBytes)
        let (handle, bound) = (handle, NIOLoopBound(completion, eventLoop: eventLoop))
        offloaded = OffloadedWork {
            let value = work(message)
            handle.run { call in
                guard call.offloaded.take() != nil else { return }
                bound.value(value)
                call.resumeReading()
            }
        }
    }

    // MARK: Responding

    /// Sends the response headers now; otherwise they are sent with the first message.
    package func sendInitialMetadata(_ metadata: GRPCMetadata) {
        guard !isFinished, !isAnswerBegun else { return }
        isAnswerBegun = true
        var headers = StatusHeaders.answer
        responseMetadata.followed(by: metadata).write(to: &headers)
        write(headers: headers, endStream: false)
    }

    /// Sends one message; long streams should check `isWritable` first.
    ///
    /// If a large message doesn't fit in the connection's output buffer, the call fails, but earlier messages are still
    /// delivered.
    package func send(_ message: ByteBuffer) {
        guard !isFinished else { return }
        guard !lacksCapacity(message.readableBytes) else {
            let text = "too many large responses are queued on this connection; try again"
            return giveUp(GRPCStatus(.unavailable, text))
        }
        if !isAnswerBegun { sendInitialMetadata(GRPCMetadata()) }
        write(message: message)
    }

    /// Returns whether a large message must be refused, to leave space for small ones, whose overflow closes the
    /// connection.
    private func lacksCapacity(_ bytes: Int) -> Bool {
        bytes > wire.limits.streamOutputHighWaterBytes
            && !wire.hasCapacity(for: bytes, sparing: wire.limits.pendingOutputBytesMax / 16)
    }

    /// Ends the call with a status and trailers.
    package func finish(_ status: GRPCStatus = .ok, trailers: GRPCMetadata = [:]) {
        guard !isFinished else { return }
        end(status)
        let block =
            isAnswerBegun
            ? StatusHeaders.trailers(status, trailers)
            : StatusHeaders.trailersOnly(status, responseMetadata.followed(by: trailers))
        write(headers: block, endStream: true)
    }

    /// Sends a unary response, and ends the call successfully.
    package func respond(_ message: ByteBuffer) {
        // Refuse an oversized unary response, because its caller, unlike a stream's, can request less.
        guard message.readableBytes <= wire.limits.pendingOutputBytesMax else {
            let text =
                """
                a response of \(message.readableBytes) bytes exceeds the limit of \
                \(wire.limits.pendingOutputBytesMax); request less at once
                """
            return fail(GRPCStatus(.resourceExhausted, text))
        }
        send(message)
        finish()
    }

    /// Sends a unary response, and ends the call successfully.
    package func respond(_ message: [UInt8]) {
        respond(ByteBuffer(bytes: message))
    }

    /// Ends the call with an error.
    package func fail(_ status: GRPCStatus, trailers: GRPCMetadata = [:]) {
        finish(status, trailers: trailers)
    }

    /// Rejects a request whose headers aren't valid gRPC, with the refusal's HTTP status.
    func refuse(_ refusal: RequestHead.Refusal) {
        end(refusal.status)
        let block = StatusHeaders.trailersOnly(
            httpStatus: refusal.httpStatus,
            refusal.status,
            responseMetadata
        )
        write(headers: block, endStream: true)
    }

    /// Resets the stream of a malformed HTTP/2 request.
    func abort() {
        end(GRPCStatus(.internal, "the request is malformed"))
        wire.reset(id, code: .protocolError)
    }

    private func end(_ status: GRPCStatus) {
        isFinished = true
        onEvent = nil
        requestHandler = nil
        request = nil
        offloaded.take()?.drop()
        stopListening()
        let observers = endObservers
        endObservers = []
        for observer in observers { observer(status) }
    }

    /// Sends the client an error, and notifies the handler with a `cancelled` event.
    private func giveUp(_ status: GRPCStatus) {
        let eventHandler = onEvent
        fail(status)
        eventHandler?(.cancelled(status))
    }

    /// Ends a call whose stream has closed, and notifies the handler with a `cancelled` event.
    private func cancel(_ status: GRPCStatus) {
        let eventHandler = onEvent
        end(status)
        eventHandler?(.cancelled(status))
    }

    // MARK: Stream events

    override func received(message: ByteBuffer) {
        if requestHandler == nil {
            onEvent?(.message(message))
        } else if request == nil {
            request = message
        } else {
            fail(GRPCStatus(.unimplemented, "more than one request for \(path)"))
        }
    }

    override func receivedEnd() {
        guard let handle = requestHandler else {
            onEvent?(.requestsEnded)
            return
        }
        guard let request = request.take() else {
            fail(GRPCStatus(.unimplemented, "no request for \(path)"))
            return
        }
        handle(request, self)
    }

    override func inputFailed(_ status: GRPCStatus) {
        giveUp(status)
    }

    /// Notifies the handler that the server is shutting down.
    func drain() {
        onEvent?(.draining)
    }

    override func becameWritable() {
        onEvent?(.writable)
    }

    override var unendedBytes: Int { isRemoteEnded ? 0 : request?.readableBytes ?? 0 }

    override var activeDeadline: NIODeadline? { isFinished ? nil : deadline }

    override func deadlinePassed() {
        giveUp(GRPCStatus(.deadlineExceeded, "the deadline passed before the answer"))
    }

    override func closed(reason: WireStreamEnd?) {
        guard !isFinished else { return }
        switch reason {
        case .connectionClosed(let status): cancel(status)
        default: cancel(GRPCStatus(.cancelled, "the caller cancelled"))
        }
    }
}

/// A thread-safe reference to a server call, which runs all operations on the call's event loop.
///
/// To answer many calls on one event loop, hop there once with `run` and answer them all in that turn, so that each
/// connection is flushed only once.
package struct GRPCServerCallHandle: Sendable {
    private let call: NIOLoopBound<GRPCServerCall>
    package let eventLoop: any EventLoop

    init(_ call: GRPCServerCall) {
        eventLoop = call.eventLoop
        self.call = NIOLoopBound(call, eventLoop: call.eventLoop)
    }

    /// The call itself, which may be accessed only on its event loop.
    package var onLoop: GRPCServerCall { call.value }

    /// Runs `body` with the call on its event loop, immediately if called on that loop.
    package func run(_ body: @escaping @Sendable (GRPCServerCall) -> Void) {
        if eventLoop.inEventLoop {
            body(call.value)
        } else {
            eventLoop.execute { body(call.value) }
        }
    }

    /// Sends a unary response, and ends the call successfully.
    package func respond(_ message: ByteBuffer) {
        run { $0.respond(message) }
    }

    /// Ends the call with an error.
    package func fail(_ status: GRPCStatus) {
        run { $0.fail(status) }
    }
}
