import HTTPCommon
import HTTPSupport
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle
import Testing

/// The staff address, the till and the connector have the protections of the node's HTTP address.
@Suite(.timeLimit(.minutes(1))) struct `a server with one responder` {
    /// Answers with the length of the body, except at `/refuses`, `/injects` and `/command`; `/file` takes a file.
    private struct Server: HTTPResponder, Service {
        var limits = ListenerLimits()
        let onListening: @Sendable (SocketAddress) async -> Void

        func bodyUse(of head: HTTPRequestHead) -> BodyUse {
            ["/file": .file, "/refuses": .file, "/command": .command][head.uri] ?? .text
        }

        func respond(to request: HTTPRequest) async throws -> HTTPResponse {
            if request.head.uri == "/refuses" { return HTTPResponse(status: 403) }
            if request.head.uri == "/injects" {
                return HTTPResponse(status: 200, headers: ["a": "b\r\nset-cookie: c"])
            }
            if let body = request.wholeBody {
                // The task must come back to the event loop after it has waited for another thread.
                await Task.detached {}.value
                let status = request.channel.eventLoop.inEventLoop ? 200 : 500
                return HTTPResponse(status: status, body: .bytes(body))
            }
            var count = 0
            while let chunk = try await request.nextBodyChunk() { count += chunk.readableBytes }
            return HTTPResponse(status: 200, body: .bytes(ByteBuffer(string: "\(count)")))
        }

        func run() async throws {
            try await HTTPListener(
                self,
                host: "127.0.0.1",
                port: 0,
                limits: limits,
                prepareChannel: nil,
                eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
                onListening: onListening
            ).run()
        }
    }

    private func connect(
        clientTimeout: TimeAmount = .seconds(60),
        _ body: (inout TestConnection) async throws -> Void
    ) async throws {
        var limits = ListenerLimits()
        limits.clientTimeout = clientTimeout
        try await running { server in
            try await server.connect(body)
        } _: { _, onListening in
            Server(limits: limits, onListening: onListening)
        }
    }

    @Test(arguments: [
        ("GARBAGE\r\n\r\n", 400), ("GET / HTTP/1.1\r\n\r\n", 400),
        ("GET / HTTP/1.1\r\nHost: t\r\nhost: u\r\n\r\n", 400),
        ("GET / HTTP/1.1\r\nHost: t\r\nContent-Length: 1\r\n\r\na", 400),
        ("POST / HTTP/1.1\r\nHost: t\r\nContent-Length: 999999\r\n\r\n", 413),
        ("POST / HTTP/1.1\r\nHost: t\r\nTransfer-Encoding: gzip, chunked\r\n\r\n", 501),
    ])
    func `a faulty request gets a problem, and its connection is closed`(
        bytes: String,
        status: Int
    ) async throws {
        try await connect { connection in
            try await connection.send(bytes)
            let response = try await connection.response()
            #expect(response.status == status)
            #expect(response.headers["content-type"] == "application/problem+json")
            #expect(try await connection.isClosedByServer())
        }
    }

    @Test func `pipelined commands get their whole bodies, and stay on the event loop`()
        async throws
    {
        let head = "POST /command HTTP/1.1\r\nHost: t\r\n"
        try await connect { connection in
            try await connection.send(head + "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n")
            try await connection.send(
                "1\r\nc\r\n0\r\n\r\n" + head + "\r\n" + head + "Content-Length: 1\r\n\r\nd"
            )
            for body in ["abc", "", "d"] {
                let response = try await connection.response()
                #expect((response.status, response.body) == (200, body))
            }
        }
    }

    @Test(arguments: ["/", "/file", "/command"])
    func `a body that stops arriving gets 408`(target: String) async throws {
        try await connect(clientTimeout: .milliseconds(50)) { connection in
            try await connection.send(
                "POST \(target) HTTP/1.1\r\nHost: t\r\nContent-Length: 9\r\n\r\na"
            )
            #expect(try await connection.response().status == 408)
        }
    }

    @Test func `a file may exceed the limit on bodies, and an unread one is skipped`() async throws
    {
        let file = String(repeating: "a", count: 1_000_000)
        try await connect { connection async throws in
            #expect(
                try await connection.request("/file", method: "POST", body: file).body == "1000000"
            )
            #expect(
                try await connection.request("/refuses", method: "POST", body: file).status == 403
            )
            #expect(try await connection.request("/", method: "POST", body: "abc").body == "3")
        }
    }

    @Test func `a file is requested with 100 Continue only if the responder reads it`() async throws
    {
        let rest = "HTTP/1.1\r\nHost: t\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n"
        try await connect { connection in
            try await connection.send("POST /file " + rest)
            #expect(try await connection.response().status == 100)
            try await connection.send("ab")
            #expect(try await connection.response().body == "2")
            try await connection.send("POST /refuses " + rest)
            #expect(try await connection.response().status == 403)
            #expect(try await connection.isClosedByServer())
        }
    }

    @Test func `a response with a line break in a header is not sent`() async throws {
        try await connect { connection in
            let response = try await connection.request("/injects")
            #expect(response.status == 500)
            #expect(response.headers["set-cookie"] == nil)
        }
    }
}
