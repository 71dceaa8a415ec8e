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
extension NodeConnection: FeedClient {
    var hub: FeedHub { feed.hub(on: eventLoop) }

    /// Registers a feed request as a watcher, whose timeouts the `FeedHub` enforces, or replies with an error.
    func follow(_ current: RequestContext) {
        do throws(HTTPProblem) {
            guard [.GET, .HEAD].contains(current.head.method) else {
                throw .methodNotAllowed(current.route)
            }
            guard feed.hasStarted else { throw HTTPProblem(.notReady) }
            let request = try FeedRequest(
                isPoll: current.route == .changesPoll,
                query: current.target.query,
                lastEventID: current.head.headers.first(name: "last-event-id"),
                limits: feed.limits
            )
            let watcher = Watcher(request, client: self)
            wait = .feed(watcher, current)
            try hub.open(watcher)
        } catch {
            answer(error.reply)
        }
    }

    // MARK: FeedClient

    var canTakeMore: Bool { connection.channel.isWritable }

    func beginStream(_ freshness: Freshness?, socketBytes: Int) {
        // Limits the socket's send buffer, because a client that doesn't read also uses kernel memory.
        _ = connection.channel.setOption(
            .socketOption(.so_sndbuf),
            value: SocketOptionValue(socketBytes)
        )
        connection.beginStream(status: 200) { head, now in
            head.writeStaticString("content-type: text/event-stream; charset=utf-8\r\n")
            head.writeStaticString("cache-control: no-store, no-transform\r\n")
            // Asks proxies such as nginx not to buffer the events.
            head.writeStaticString("x-accel-buffering: no\r\n")
            head.writeStaticString(Reply.sharingHeaders)
            freshness?.writeHeaders(into: &head, at: now)
        }
    }

    func send(_ bytes: ByteBuffer) {
        guard case .feed(let watcher, let request) = wait, connection.isStreaming else { return }
        guard request.head.method == .GET, isStillAuthorized(request) else {
            // Defers the removal, because the hub is in the middle of sending to this watcher.
            eventLoop.assumeIsolated().execute { self.hub.remove(watcher) }
            return endStream()
        }
        connection.sendChunk(bytes)
    }

    /// Checks the caller's access again, at most once a second, so that a revocation also ends open streams.
    private func isStillAuthorized(_ request: RequestContext) -> Bool {
        let now = NIODeadline.now()
        guard enforcesRoles, now - admittedAt > .seconds(1) else {
            return true
        }
        admittedAt = now
        var head = request.head
        return objection(to: &head, request.target, from: request.origin) == nil
    }

    func endStream() {
        guard connection.isStreaming else { return }
        wait = nil
        connection.endStream()
    }
}
