import Access
import HTTPCommon
import Ledger
import Logging
import NIOCore
import NIOPosix
import Node
import NodeHTTP
import NodeRoutes
import ServiceLifecycle
import StaffHTTP

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// Runs an HTTP server for `node` on a free port while `body` runs, then shuts it down gracefully.
///
/// Without an authorizer, callers may read everything, so that a test of a route needs no token. ``withBothAddresses``
/// runs the server as a node does.
func withServer(
    _ node: FakeNode,
    limits: HTTPLimits = HTTPLimits(),
    proxies: TrustedProxies = TrustedProxies(),
    authorizer: Authorizer? = nil,
    _ body: (TestServer) async throws -> Void
) async throws {
    var configuration = NodeHTTPConfiguration(port: 0)
    configuration.limits = limits
    configuration.trustedProxies = proxies
    configuration.authorizer = authorizer
    configuration.hosts = AcceptedHosts(["t", "test"])
    configuration.callerWithoutRoles = AccessGrant(
        name: Ledger.Actor(unchecked: "test"),
        role: .admin,
        locations: [],
        tokens: []
    )
    try await running(body) { logger, onServerRunning in
        NodeHTTPServer(
            node: node,
            configuration: configuration,
            eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
            logger: logger,
            onServerRunning: onServerRunning
        )
    }
}

/// Runs a node's HTTP address and its staff address, with default settings, while `body` runs.
func withBothAddresses(
    _ node: FakeNode,
    authorizer: Authorizer? = nil,
    services: StaffServices = StaffServices(),
    _ body: (_ shop: TestServer, _ staff: TestServer) async throws -> Void
) async throws {
    var configuration = NodeHTTPConfiguration(port: 0)
    configuration.authorizer = authorizer
    var server: NodeHTTPServer?
    func withStaff(_ shop: TestServer) async throws {
        guard let monitor = server?.monitor else { throw TestFailure("no server") }
        func withBoth(_ staff: TestServer) async throws { try await body(shop, staff) }
        try await running(host: "localhost", withBoth) { _, onServerRunning in
            StaffServer(
                services: services,
                node: node,
                monitor: monitor,
                authorizer: authorizer,
                host: "127.0.0.1",
                port: 0,
                eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
                onServerRunning: onServerRunning
            )
        }
    }
    try await running(host: "localhost", withStaff) { logger, onServerRunning in
        let made = NodeHTTPServer(
            node: node,
            configuration: configuration,
            eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
            logger: logger,
            onServerRunning: onServerRunning
        )
        server = made
        return made
    }
}

/// Runs the server that `make` creates while `body` runs, then shuts it down gracefully.
func running(
    host: String = "test",
    _ body: (TestServer) async throws -> Void,
    _ make: (Logger, _ onServerRunning: @escaping @Sendable (SocketAddress) async -> Void) ->
        any Service
) async throws {
    var logger = Logger(label: "test")
    logger.logLevel = .critical
    let (addresses, continuation) = AsyncStream.makeStream(of: SocketAddress.self)
    let server = make(logger) { continuation.yield($0) }
    let group = ServiceGroup(configuration: .init(services: [server], logger: logger))
    try await withThrowingTaskGroup { tasks in
        tasks.addTask { try await group.run() }
        var iterator = addresses.makeAsyncIterator()
        guard let address = await iterator.next() else { throw TestFailure("no address") }
        do {
            try await body(
                TestServer(
                    address: address,
                    host: host,
                    shutDown: { await group.triggerGracefulShutdown() }
                )
            )
        } catch {
            await group.triggerGracefulShutdown()
            throw error
        }
        await group.triggerGracefulShutdown()
        try await tasks.waitForAll()
    }
}

/// Returns the default limits with one change applied.
func changed(_ change: (inout HTTPLimits) -> Void) -> HTTPLimits {
    var limits = HTTPLimits()
    change(&limits)
    return limits
}

/// A running test server, with methods for sending it requests.
struct TestServer: Sendable {
    let address: SocketAddress
    /// The `Host` header that requests send.
    var host = "test"
    let shutDown: @Sendable () async -> Void

    /// Opens a connection for `body`.
    func connect<T: Sendable>(
        _ body: (inout TestConnection) async throws -> T
    ) async throws -> T {
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.allowRemoteHalfClosure, value: true)
            .channelOption(.socketOption(.so_rcvbuf), value: 65_536)
            .connect(to: address) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, ByteBuffer>(
                        wrappingChannelSynchronously: channel,
                        configuration: .init(isOutboundHalfClosureEnabled: true)
                    )
                }
            }
        return try await channel.executeThenClose { inbound, outbound in
            var connection = TestConnection(
                iterator: inbound.makeAsyncIterator(),
                outbound: outbound,
                host: host
            )
            return try await body(&connection)
        }
    }

    /// Sends one request on a new connection.
    func get(
        _ target: String,
        method: String = "GET",
        headers: [String] = [],
        body: String = ""
    )
        async throws -> TestResponse
    {
        try await connect { connection in
            try await connection.request(target, method: method, headers: headers, body: body)
        }
    }
}

/// A raw client connection, which gives tests control over the exact bytes.
struct TestConnection {
    var iterator: NIOAsyncChannelInboundStream<ByteBuffer>.AsyncIterator
    let outbound: NIOAsyncChannelOutboundWriter<ByteBuffer>
    private let host: String
    private var received = ByteBuffer()

    init(
        iterator: NIOAsyncChannelInboundStream<ByteBuffer>.AsyncIterator,
        outbound: NIOAsyncChannelOutboundWriter<ByteBuffer>,
        host: String
    ) {
        self.iterator = iterator
        self.outbound = outbound
        self.host = host
    }

    mutating func send(_ text: String) async throws {
        try await outbound.write(ByteBuffer(string: text))
    }

    mutating func request(
        _ target: String,
        method: String = "GET",
        headers: [String] = [],
        body: String = ""
    ) async throws -> TestResponse {
        var lines = ["\(method) \(target) HTTP/1.1", "Host: \(host)"] + headers
        if !body.isEmpty { lines.append("Content-Length: \(body.utf8.count)") }
        try await send(lines.joined(separator: "\r\n") + "\r\n\r\n" + body)
        return try await response(isHead: method == "HEAD")
    }

    /// Reads the next response on the connection.
    mutating func response(isHead: Bool = false) async throws -> TestResponse {
        while true {
            if let response = TestResponse(consuming: &received, isHead: isHead) { return response }
            guard var more = try await iterator.next(isolation: #isolation) else {
                throw TestFailure("closed after \(String(buffer: received))")
            }
            received.discardReadBytes()
            received.writeBuffer(&more)
        }
    }

    /// Reads up to a separator and returns the text before it, or nil if the connection ends first.
    mutating func text(until separator: String) async throws -> String? {
        while true {
            if let end = received.readableBytesView.firstRange(of: separator.utf8) {
                let text = received.readString(length: end.lowerBound - received.readerIndex)
                received.moveReaderIndex(forwardBy: separator.utf8.count)
                return text
            }
            guard var more = try await iterator.next(isolation: #isolation) else { return nil }
            received.discardReadBytes()
            received.writeBuffer(&more)
        }
    }

    /// Reads until the server closes the connection, and returns true if no unread bytes arrived.
    mutating func isClosedByServer() async throws -> Bool {
        do {
            while var more = try await iterator.next(isolation: #isolation) {
                received.writeBuffer(&more)
            }
        } catch let error as IOError where error.errnoCode == ECONNRESET {
            // A reset means that the client's bytes arrived after the server had closed, which also counts as closed.
        }
        return received.readableBytes == 0
    }
}

/// A parsed HTTP response.
struct TestResponse: Sendable {
    var status: Int
    /// The headers by lower-case name; parsing traps on a duplicate, which the server must never send.
    var headers: [String: String]
    /// The body decoded as UTF-8.
    var body: String { String(buffer: bytes) }
    var bytes: ByteBuffer

    init?(consuming buffer: inout ByteBuffer, isHead: Bool) {
        guard let end = buffer.readableBytesView.firstRange(of: "\r\n\r\n".utf8) else { return nil }
        let headBytes = end.upperBound - buffer.readerIndex
        guard let head = buffer.getString(at: buffer.readerIndex, length: headBytes) else {
            return nil
        }
        let lines = head.split(separator: "\r\n")
        guard let code = lines[0].split(separator: " ").dropFirst().first.flatMap({ Int($0) })
        else { return nil }
        headers = Dictionary(
            uniqueKeysWithValues: lines.dropFirst().map { line in
                let parts = line.split(separator: ":", maxSplits: 1)
                return (parts[0].lowercased(), String(parts[1].drop { $0 == " " }))
            }
        )
        status = code
        let length = isHead ? 0 : headers["content-length"].flatMap { Int($0) } ?? 0
        guard buffer.readableBytes >= headBytes + length else { return nil }
        buffer.moveReaderIndex(forwardBy: headBytes)
        guard let bytes = buffer.readSlice(length: length) else { return nil }
        self.bytes = bytes
    }
}

/// The error thrown when something that a test depends on doesn't happen.
struct TestFailure: Error {
    let what: String
    init(_ what: String) { self.what = what }
}
