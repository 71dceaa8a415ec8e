import Access
import ChangeFeed
import HTTPCommon
import HTTPSupport
import LedgerAPI
import NIOCore
import NIOHTTP1

/// A connection as a watcher's: a stream of chunks, or the late answer to a poll.
extension ConnectionHandler: FeedClient {
    /// Takes the request up, or answers why not.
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
        // The hub keeps all deadlines of a watcher.
        setDeadline(.distantFuture)
        do throws(HTTPProblem) {
            try feed.hub(on: eventLoop).open(watcher)
        } catch {
            answer(error.reply, current)
        }
    }

    /// The connection is lost, or must not be used any more.
    func forget(_ watcher: Watcher) {
        feed.hub(on: eventLoop).remove(watcher)
    }

    // MARK: FeedClient

    var canTakeMore: Bool { context?.channel.isWritable ?? false }

    func beginStream(_ freshness: Freshness?, socketBytes: Int) {
        guard case .watching(let current, _) = phase else { return }
        // What the kernel holds for a client that doesn't read is memory too.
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
        // Proxies that would gather the events of a minute are asked not to.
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
        guard current.head.method == .GET, mayStillFollow(current) else {
            // Not at once: the hub is in the middle of telling it.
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

    /// What was taken from somebody is taken from open streams, too; whoever connects again is told so.
    private func mayStillFollow(_ current: RequestContext) -> Bool {
        let now = NIODeadline.now()
        guard service.configuration.authorizer != nil, now - admittedAt > .seconds(1) else {
            return true
        }
        admittedAt = now
        var head = current.head
        let route = current.route
        return objection(to: &head, route, needing: route.need, from: current.origin) == nil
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
