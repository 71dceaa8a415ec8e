import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1
import NodeInterface
import NodeRoutes

/// Serves the change feed on a connection, as an event stream or as the delayed reply to a long poll.
extension ConnectionHandler: FeedClient {
    /// Registers a feed request as a watcher, or replies with an error.
    func follow(_ current: RequestContext, _ target: RequestTarget) {
        let request: FeedRequest
        do throws(HTTPProblem) {
            guard [.GET, .HEAD].contains(current.head.method) else {
                throw .methodNotAllowed(current.route)
            }
            guard feed.hasStarted else { throw HTTPProblem(.notReady) }
            request = try FeedRequest(
                isPoll: current.route == .changesPoll,
                query: target.query,
                lastEventID: current.head.headers.first(name: "last-event-id"),
                limits: feed.limits
            )
        } catch {
            return answer(error.reply, current)
        }
        let watcher = Watcher(request, client: self)
        phase = .watching(current, watcher)
        // The `FeedHub` enforces all of a watcher's timeouts.
        setDeadline(.distantFuture)
        do throws(HTTPProblem) {
            try feed.hub(on: eventLoop).open(watcher)
        } catch {
            answer(error.reply, current)
        }
    }

    /// Removes the watcher from its hub, because the connection has closed or must not be used again.
    func forget(_ watcher: Watcher) {
        feed.hub(on: eventLoop).remove(watcher)
    }

    // MARK: FeedClient

    var canTakeMore: Bool { context?.channel.isWritable ?? false }

    func beginStream(_ freshness: Freshness?, socketBytes: Int) {
        guard case .watching(let current, _) = phase else { return }
        // Limits the socket's send buffer, because a client that doesn't read also uses kernel memory.
        _ = context?.channel.setOption(
            .socketOption(.so_sndbuf),
            value: SocketOptionValue(socketBytes)
        )
        let now = NIODeadline.now()
        var head = ByteBuffer()
        head.reserveCapacity(640)
        head.writeStaticString("HTTP/1.1 200 OK\r\ndate: ")
        head.writeString(date.now())
        head.writeStaticString(
            "\r\ncontent-type: text/event-stream; charset=utf-8\r\ncache-control: no-store, no-transform"
        )
        // Asks proxies such as nginx not to buffer the events.
        head.writeStaticString("\r\nx-accel-buffering: no\r\naccess-control-allow-origin: *")
        head.writeStaticString("\r\naccess-control-expose-headers: ")
        head.writeStaticString(Reply.exposedHeaders)
        head.writeStaticString("\r\n")
        freshness?.writeHeaders(into: &head, at: now)
        for (name, value) in current.origin.trace.headers {
            head.writeString("\(name): \(value)\r\n")
        }
        if current.head.version == .http1_1 {
            head.writeStaticString("transfer-encoding: chunked\r\n")
        }
        head.writeStaticString("connection: close\r\n\r\n")
        isStreaming = true
        writeBytes(head)
        record(current, status: 200, at: now)
    }

    func send(_ bytes: ByteBuffer) {
        guard case .watching(let current, let watcher) = phase, isStreaming else { return }
        guard current.head.method == .GET, isStillAuthorized(current) else {
            // Defers the removal, because the hub is in the middle of sending to this watcher.
            eventLoop.assumeIsolated().execute { self.forget(watcher) }
            return endStream()
        }
        if current.head.version == .http1_1 {
            var chunk = ByteBuffer()
            chunk.reserveCapacity(bytes.readableBytes + 12)
            chunk.writeString(String(bytes.readableBytes, radix: 16))
            chunk.writeStaticString("\r\n")
            chunk.writeImmutableBuffer(bytes)
            chunk.writeStaticString("\r\n")
            writeBytes(chunk)
        } else {
            writeBytes(bytes)
        }
        flushIfNeeded()
    }

    /// Checks the caller's access again, at most once a second, so that a revocation also ends open streams.
    private func isStillAuthorized(_ current: RequestContext) -> Bool {
        let now = NIODeadline.now()
        guard service.configuration.enforcesRoles, now - admittedAt > .seconds(1) else {
            return true
        }
        admittedAt = now
        var head = current.head
        return objection(to: &head, RequestTarget(current.head.uri), from: current.origin) == nil
    }

    func endStream() {
        guard case .watching(let current, _) = phase, isStreaming else { return }
        if current.head.version == .http1_1, current.head.method == .GET {
            writeBytes(ByteBuffer(staticString: "0\r\n\r\n"))
        }
        linger()
    }

    func answer(_ reply: Reply) {
        guard case .watching(let current, _) = phase, !isStreaming else { return }
        answer(reply, current)
        drain()
        flushIfNeeded()
    }
}
