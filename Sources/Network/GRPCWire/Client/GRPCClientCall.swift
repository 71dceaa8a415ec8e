package import NIOCore
import NIOHPACK
import NIOHTTP2

/// An event in the life of a call, on the client side.
package enum GRPCClientCallEvent {
    /// The server's response headers arrived.
    case initialMetadata(GRPCMetadata)
    /// A response message arrived.
    case message(ByteBuffer)
    /// `isWritable` has become true again.
    case writable
    /// The call ended; no further events follow.
    case finished(GRPCCallEnd)
}

/// The way in which a call ended, as seen by the client.
package struct GRPCCallEnd: Error, Hashable, Sendable, CustomStringConvertible {
    /// The server's status, or a locally generated one if the server didn't end the call.
    package var status: GRPCStatus
    /// The server's trailers.
    package var trailers: GRPCMetadata
    /// False only if no handler can have seen the call, because it was never sent or the server refused the stream.
    package var mayHaveRun: Bool

    package var description: String { "\(status)" }
}

/// One call on the client, confined to its connection's event loop.
///
/// Its states are queued → open → finished. A call stays queued until the connection is ready and has a free stream.
package final class GRPCClientCall: WireStream {
    /// The method's path, `/package.Service/Method`.
    package let path: String
    /// The deadline sent to the server, at which the client also stops waiting unless `deadlineExtension` is set.
    package let deadline: NIODeadline?
    var deadlineExtension: GRPCDeadlineExtension?
    private var givesUpAt: NIODeadline?
    private let metadata: GRPCMetadata
    private var onEvent: ((GRPCClientCallEvent) -> Void)?

    private var isOpen = false
    private var queuedMessages: [ByteBuffer] = []
    private var isEndQueued = false
    private(set) var queuedBytes = 0
    private var isAnswerBegun = false
    private var end: GRPCCallEnd?
    package private(set) var isFinished = false

    init(
        wire: WireConnection,
        path: String,
        metadata: GRPCMetadata,
        deadline: NIODeadline?,
        onEvent: @escaping (GRPCClientCallEvent) -> Void
    ) {
        self.path = path
        self.metadata = metadata
        self.deadline = deadline
        givesUpAt = deadline
        self.onEvent = onEvent
        super.init(wire: wire)
    }

    /// A reference to this call that may cross threads.
    package var handle: GRPCClientCallHandle { GRPCClientCallHandle(self) }

    // MARK: Sending

    /// Sends a message, or returns false if the call has ended or the connection's output buffer is full.
    ///
    /// Long streaming calls should check `isWritable` first.
    @discardableResult
    package func send(_ message: ByteBuffer, end: Bool = false) -> Bool {
        guard !isFinished, !isLocalEnded, !isEndQueued else { return false }
        let waiting = wire.pendingOutputBytes + message.readableBytes
        guard waiting <= wire.limits.pendingOutputBytesMax else { return false }
        if isOpen {
            write(message: message, endStream: end)
        } else {
            queuedMessages.append(message)
            queuedBytes += message.readableBytes
            wire.pendingOutputBytes += message.readableBytes
            isEndQueued = end
        }
        return true
    }

    /// Tells the server that no more messages follow.
    package func closeSending() {
        guard !isFinished, !isLocalEnded, !isEndQueued else { return }
        if isOpen { writeEnd() } else { isEndQueued = true }
    }

    /// Cancels the call, which ends with the status `CANCELLED`.
    package func cancel() {
        abandon(GRPCStatus(.cancelled, "cancelled by the caller"))
    }

    /// Ends the call locally, and resets its stream if it is open.
    func abandon(_ status: GRPCStatus) {
        guard !isFinished else { return }
        finish(GRPCCallEnd(status: status, trailers: [:], mayHaveRun: isOpen))
        if isOpen, wire.streams[id] != nil { wire.reset(id, code: .cancel) }
    }

    /// Opens the call's stream, and sends the headers and any queued messages.
    func open(as id: HTTP2StreamID, head: HPACKHeaders) {
        self.id = id
        isOpen = true
        var headers = head
        headers.add(name: ":path", value: path)
        headers.add(name: "te", value: "trailers")
        headers.add(name: "content-type", value: "application/grpc")
        if let deadline {
            let remaining = GRPCTimeout.format(deadline - .now())
            headers.add(name: "grpc-timeout", value: remaining, indexing: .nonIndexable)
        }
        metadata.write(to: &headers)
        write(headers: headers, endStream: false)
        let messages = queuedMessages
        let isEnd = isEndQueued
        releaseQueue()
        for (index, message) in messages.enumerated() {
            write(message: message, endStream: isEnd && index == messages.count - 1)
        }
        if isEnd && messages.isEmpty { writeEnd() }
    }

    private func releaseQueue() {
        wire.pendingOutputBytes -= queuedBytes
        queuedBytes = 0
        queuedMessages = []
        isEndQueued = false
    }

    // MARK: Stream events

    override func received(headers: HPACKHeaders, endStream: Bool) {
        guard !isFinished else { return }
        if endStream {
            end = readEnd(headers)
            return
        }
        guard !isAnswerBegun else { return }
        let httpStatus = headers.first(name: ":status") ?? ""
        // A 1xx status is informational; the real response follows.
        if httpStatus.hasPrefix("1") { return }
        isAnswerBegun = true
        guard httpStatus == "200" else {
            abandon(StatusHeaders.status(forHTTP: httpStatus))
            return
        }
        guard RequestHead.isGRPC(headers.first(name: "content-type") ?? "") else {
            abandon(GRPCStatus(.unknown, "the response is not gRPC"))
            return
        }
        onEvent?(.initialMetadata(GRPCMetadata(received: headers)))
    }

    private func readEnd(_ headers: HPACKHeaders) -> GRPCCallEnd {
        var fallback = GRPCStatus(.unknown, "the response has no status")
        if !isAnswerBegun, let httpStatus = headers.first(name: ":status"), httpStatus != "200" {
            fallback = StatusHeaders.status(forHTTP: httpStatus)
        }
        return GRPCCallEnd(
            status: StatusHeaders.status(in: headers, fallback: fallback),
            trailers: GRPCMetadata(received: headers),
            mayHaveRun: true
        )
    }

    override func received(message: ByteBuffer) {
        onEvent?(.message(message))
    }

    override func receivedEnd() {
        guard !isFinished else { return }
        let ending =
            end
            ?? GRPCCallEnd(
                status: GRPCStatus(.unknown, "the response has no trailers"),
                trailers: [:],
                mayHaveRun: true
            )
        finish(ending)
        // The server has stopped reading, so reset the stream rather than send the rest.
        if !isLocalEnded { wire.reset(id, code: .noError) }
    }

    override func inputFailed(_ status: GRPCStatus) {
        if let end, end.status.code != .ok {
            finish(end)
        } else {
            abandon(status)
        }
    }

    override func becameWritable() {
        onEvent?(.writable)
    }

    override var activeDeadline: NIODeadline? { isFinished ? nil : givesUpAt }

    override func deadlinePassed() {
        if let deadlineExtension {
            let later = min(
                deadlineExtension.end,
                wire.liveness.readAt + deadlineExtension.silenceMax
            )
            if later > .now() {
                givesUpAt = later
                return wire.watch(deadline: later)
            }
        }
        abandon(GRPCStatus(.deadlineExceeded, "no answer before the deadline"))
    }

    override func closed(reason: WireStreamEnd?) {
        guard !isFinished else { return }
        if let end {
            // The response is complete, and was undelivered only because reading was paused.
            finish(end)
            return
        }
        switch reason {
        case nil:
            finish(.unanswered(GRPCStatus(.unknown, "the stream ended without a response")))
        case .reset(let code):
            finish(.reset(code))
        case .refusedByGoAway:
            finish(.neverRan(GRPCStatus(.unavailable, "the server is going away")))
        case .connectionClosed(let status):
            finish(.unanswered(status))
        }
    }

    /// Ends a call that never got a stream.
    func failInQueue(_ status: GRPCStatus) {
        finish(.neverRan(status))
    }

    private func finish(_ end: GRPCCallEnd) {
        guard !isFinished else { return }
        isFinished = true
        releaseQueue()
        stopListening()
        let eventHandler = onEvent
        onEvent = nil
        eventHandler?(.finished(end))
    }
}

extension GRPCCallEnd {
    static func neverRan(_ status: GRPCStatus) -> Self {
        Self(status: status, trailers: [:], mayHaveRun: false)
    }

    static func unanswered(_ status: GRPCStatus) -> Self {
        Self(status: status, trailers: [:], mayHaveRun: true)
    }

    /// Maps the error code of a stream that was reset without trailers to a call's end.
    ///
    /// The mapping is from "gRPC over HTTP/2", section "Errors".
    static func reset(_ code: HTTP2ErrorCode) -> Self {
        switch code {
        case .refusedStream:
            neverRan(GRPCStatus(.unavailable, "the server refused the stream"))
        case .cancel:
            unanswered(GRPCStatus(.cancelled, "the server cancelled the stream"))
        case .enhanceYourCalm:
            unanswered(
                GRPCStatus(
                    .resourceExhausted,
                    "the server reset the stream because of excessive load"
                )
            )
        case .inadequateSecurity:
            unanswered(GRPCStatus(.permissionDenied, "the connection is not secure enough"))
        default:
            unanswered(GRPCStatus(.internal, "the stream was reset: \(code)"))
        }
    }
}

/// A thread-safe reference to a client call, which runs all operations on the call's event loop.
package struct GRPCClientCallHandle: Sendable {
    private let call: NIOLoopBound<GRPCClientCall>
    package let eventLoop: any EventLoop

    init(_ call: GRPCClientCall) {
        eventLoop = call.eventLoop
        self.call = NIOLoopBound(call, eventLoop: call.eventLoop)
    }

    /// The call itself, which may be accessed only on its event loop.
    package var onLoop: GRPCClientCall { call.value }

    /// Runs `body` with the call on its event loop, immediately if called on that loop.
    package func run(_ body: @escaping @Sendable (GRPCClientCall) -> Void) {
        if eventLoop.inEventLoop {
            body(call.value)
        } else {
            eventLoop.execute { body(call.value) }
        }
    }
}
