package import NIOCore
import NIOPosix
import NetSupport

/// The state of a client connection: connecting → ready → draining → closed; any state may go straight to closed.
package enum GRPCConnectionState: Hashable, Sendable {
    /// The server's HTTP/2 settings haven't arrived yet.
    case connecting
    /// The connection accepts new calls.
    case ready
    /// Open calls may finish, but new calls are refused.
    case draining
    /// The connection has closed, for the given reason.
    case closed(GRPCStatus)
}

/// The response to a unary call.
package struct GRPCReply: Sendable {
    package var message: ByteBuffer
    /// The server's headers.
    package var initialMetadata: GRPCMetadata
    /// The server's trailers.
    package var trailers: GRPCMetadata
}

/// One connection to a gRPC server, bound to one event loop.
///
/// It doesn't reconnect after a failure; its owner creates a new one. Any thread may use it, except that `startCall`
/// and `startUnary`, the cheapest ways to call, must run on `eventLoop`.
package final class GRPCClientConnection: Sendable {
    /// The event loop on which the connection and its calls run.
    package let eventLoop: any EventLoop
    private let connection: NIOLoopBound<ClientConnection>
    private let closeFuture: EventLoopFuture<Void>

    private init(connection: NIOLoopBound<ClientConnection>, channel: any Channel) {
        eventLoop = channel.eventLoop
        self.connection = connection
        closeFuture = channel.closeFuture
    }

    /// Connects to a server, and returns once the server's HTTP/2 settings have arrived.
    /// - Parameters:
    ///   - host: A host name or an IP address.
    ///   - port: The TCP port.
    ///   - group: The group whose next event loop runs the connection.
    ///   - authority: The value of the `:authority` header; by default `host:port`.
    ///   - metadata: The metadata to send with every call, such as credentials.
    ///   - limits: The connection's size limits and timeouts.
    ///   - prepareChannel: Adds handlers below HTTP/2, such as TLS; if it is set, the scheme is https.
    ///   - onStateChange: Receives each new state, on the connection's event loop.
    /// - Returns: A connection that is ready for calls.
    /// - Throws: `UNAVAILABLE` if the HTTP/2 handshake doesn't complete in time.
    package static func connect(
        host: String,
        port: Int,
        on group: any EventLoopGroup,
        authority: String? = nil,
        metadata: GRPCMetadata = [:],
        limits: GRPCLimits = GRPCLimits(),
        prepareChannel: (@Sendable (any Channel) throws -> Void)? = nil,
        onStateChange: (@Sendable (GRPCConnectionState) -> Void)? = nil
    ) async throws(GRPCStatus) -> GRPCClientConnection {
        let eventLoop = group.next()
        let ready = eventLoop.makePromise(of: Void.self)
        let bootstrap = HostNames.system
            .bootstrap(to: host, on: eventLoop, within: limits.handshakeTimeout)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.writeBufferWaterMark, value: .init(low: 128 * 1_024, high: 256 * 1_024))
        do {
            let made = try await bootstrap.connect(host: host, port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    let wire = WireConnection(role: .client, channel: channel, limits: limits)
                    let connection = ClientConnection(
                        wire: wire,
                        authority: authority ?? "\(host):\(port)",
                        metadata: metadata,
                        isSecure: prepareChannel != nil,
                        ready: ready,
                        onStateChange: onStateChange
                    )
                    try prepareChannel?(channel)
                    try channel.pipeline.syncOperations.addHandler(
                        ReadTimeHandler(for: wire),
                        position: .first
                    )
                    try channel.pipeline.syncOperations.addHandlers(
                        WirePipeline.handlers(for: wire)
                    )
                    wire.owner = connection
                    let bound = NIOLoopBound(connection, eventLoop: channel.eventLoop)
                    return GRPCClientConnection(connection: bound, channel: channel)
                }
            }
            try await ready.futureResult.get()
            return made
        } catch {
            // Complete the promise in case the connection was never established; otherwise this does nothing.
            ready.fail(error)
            if let status = error as? GRPCStatus { throw status }
            throw GRPCStatus(
                .unavailable,
                "cannot connect to \(host):\(port): \(HostNames.reason(of: error))"
            )
        }
    }

    // MARK: Calls on the event loop

    /// Starts a unary or streaming call, and must run on `eventLoop`.
    ///
    /// Send messages with the returned call. Responses are delivered to `onEvent`.
    package func startCall(
        _ path: String,
        metadata: GRPCMetadata = [:],
        deadline: NIODeadline? = nil,
        onEvent: @escaping (GRPCClientCallEvent) -> Void
    ) -> GRPCClientCall {
        connection.value.start(path, metadata: metadata, deadline: deadline, onEvent: onEvent)
    }

    /// Starts a unary call, and must run on `eventLoop`, where `completion` is then called once.
    @discardableResult
    package func startUnary(
        _ path: String,
        _ message: ByteBuffer,
        metadata: GRPCMetadata = [:],
        deadline: NIODeadline? = nil,
        deadlineExtension: GRPCDeadlineExtension? = nil,
        completion: @escaping (Result<GRPCReply, GRPCCallEnd>) -> Void
    ) -> GRPCClientCall {
        var reply = GRPCReply(message: ByteBuffer(), initialMetadata: [:], trailers: [:])
        var messageCount = 0
        let call = startCall(path, metadata: metadata, deadline: deadline) { event in
            switch event {
            case .initialMetadata(let metadata): reply.initialMetadata = metadata
            case .message(let message):
                messageCount += 1
                reply.message = message
            case .writable: break
            case .finished(let end):
                guard end.status.code == .ok else {
                    completion(.failure(end))
                    return
                }
                guard messageCount == 1 else {
                    let status = GRPCStatus(
                        .unimplemented,
                        "received \(messageCount) responses instead of one"
                    )
                    completion(.failure(.unanswered(status)))
                    return
                }
                reply.trailers = end.trailers
                completion(.success(reply))
            }
        }
        call.deadlineExtension = deadlineExtension
        if !call.send(message, end: true) {
            call.abandon(GRPCStatus(.resourceExhausted, "the connection's send buffer is full"))
        }
        return call
    }

    // MARK: Calls from any thread

    /// Makes a unary call; cancelling the task cancels the call.
    package func call(
        _ path: String,
        _ message: ByteBuffer,
        metadata: GRPCMetadata = [:],
        deadline: NIODeadline? = nil,
        deadlineExtension: GRPCDeadlineExtension? = nil
    ) async throws(GRPCCallEnd) -> GRPCReply {
        let promise = eventLoop.makePromise(of: Result<GRPCReply, GRPCCallEnd>.self)
        let started = eventLoop.makePromise(of: GRPCClientCallHandle.self)
        onLoop { this in
            let call = this.startUnary(
                path,
                message,
                metadata: metadata,
                deadline: deadline,
                deadlineExtension: deadlineExtension
            ) {
                promise.succeed($0)
            }
            started.succeed(call.handle)
        }
        let result: Result<GRPCReply, GRPCCallEnd>
        do {
            result = try await withTaskCancellationHandler {
                try await promise.futureResult.get()
            } onCancel: {
                started.futureResult.whenSuccess { handle in handle.onLoop.cancel() }
            }
        } catch {
            result = .failure(.unanswered(GRPCStatus(.internal, "\(error)")))
        }
        return try result.get()
    }

    /// Returns the time since the connection last received any bytes.
    package func silence() async -> TimeAmount {
        await withCheckedContinuation { continuation in
            onLoop {
                continuation.resume(returning: .now() - $0.connection.value.wire.liveness.readAt)
            }
        }
    }

    /// Sends an HTTP/2 PING, whose reply resets ``silence()``.
    package func ping() {
        onLoop { $0.connection.value.wire.ping() }
    }

    /// Runs `body` on the connection's event loop, immediately if called on that loop.
    package func onLoop(_ body: @escaping @Sendable (GRPCClientConnection) -> Void) {
        if eventLoop.inEventLoop { body(self) } else { eventLoop.execute { body(self) } }
    }

    // MARK: Closing

    /// Refuses new calls, waits for the open calls to finish, and returns once the connection has closed.
    package func drain() async {
        onLoop { $0.connection.value.drain() }
        await waitUntilClosed()
    }

    /// Fails all open calls, and closes the connection.
    package func close(because reason: String = "connection closed by the client") async {
        onLoop { $0.connection.value.wire.close(because: GRPCStatus(.unavailable, reason)) }
        await waitUntilClosed()
    }

    private func waitUntilClosed() async {
        // A channel's `closeFuture` never fails.
        try? await closeFuture.get()
    }
}
