import NIOCore
import Testing

@testable import GRPCWire

/// Tests that peers which violate the protocol are handled without affecting other connections.
@Suite
struct HostileTests {
    typealias Frame = RawPeer.Frame

    /// Runs a raw peer against a server, and afterwards checks that another connection still works.
    private func run(
        limits: GRPCLimits = GRPCLimits(),
        _ body: (RawPeer) async throws -> Void
    ) async throws {
        try await EchoServer.run(limits: limits) { server, client in
            let peer = try await RawPeer.connect(to: server)
            try await body(peer)
            let reply = try await client.call(EchoServer.unary, ByteBuffer(string: "alive"))
            #expect(reply.message == ByteBuffer(string: "alive"))
            try await peer.close()
        }
    }

    @Test(arguments: [
        Array("GET / HTTP/1.1\r\nHost: example.org\r\n\r\n".utf8),
        Array(repeating: 0xFF, count: 5_000),
        RawPeer.preface + Array(repeating: 0xFF, count: 500),
        Array(RawPeer.preface.prefix(24)) + RawPeer.frame(Frame.data, 0, 1, [1, 2, 3]),
        RawPeer.preface + RawPeer.frame(Frame.data, 0, 7, [1, 2, 3]),
        RawPeer.preface + RawPeer.frame(Frame.headers, 4, 1, [0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF]),
        RawPeer.preface + RawPeer.frame(Frame.headers, 4, 2, []),
        RawPeer.preface + RawPeer.frame(Frame.windowUpdate, 0, 0, [0, 0, 0, 0]),
        RawPeer.preface + RawPeer.frame(9, 4, 1, [1]),
    ])
    func `a connection that sends invalid HTTP/2 is closed`(bytes: [UInt8]) async throws {
        try await run { peer in
            peer.send(bytes)
            try await peer.closed()
        }
    }

    @Test
    func `a connection that sends no preface is closed`() async throws {
        var limits = GRPCLimits()
        limits.handshakeTimeout = .seconds(1)
        try await run(limits: limits) { peer in try await peer.closed() }
    }

    @Test
    func `a connection whose peer doesn't answer pings is closed`() async throws {
        var limits = GRPCLimits()
        limits.keepaliveInterval = .milliseconds(50)
        limits.keepaliveTimeout = .milliseconds(50)
        // Don't use `run`, because such short timeouts might close its well-behaved connection too.
        try await EchoServer.run(limits: limits) { server, _ in
            let peer = try await RawPeer.connect(to: server)
            peer.send(RawPeer.preface)
            _ = try await peer.frame { $0.type == Frame.ping && $0.flags == 0 }
            try await peer.closed()
        }
    }

    @Test
    func `a connection without calls is closed after the idle timeout`() async throws {
        var limits = GRPCLimits()
        limits.idleTimeout = .milliseconds(50)
        try await EchoServer.run(limits: limits) { server, _ in
            let peer = try await RawPeer.connect(to: server)
            peer.send(RawPeer.preface)
            let goAway = try await peer.frame { $0.type == Frame.goAway }
            #expect(goAway?.errorCode == 0)
            let ping = try await peer.frame { $0.type == Frame.ping && $0.flags == 0 }
            peer.send(RawPeer.frame(Frame.ping, 1, 0, ping?.payload ?? []))
            try await peer.closed()
        }
    }

    @Test
    func `a flood of pings closes the connection with ENHANCE_YOUR_CALM`() async throws {
        try await run { peer in
            let ping = RawPeer.frame(Frame.ping, 0, 0, Array(repeating: 0, count: 8))
            peer.send(RawPeer.preface + Array(repeatElement(ping, count: 3_000).joined()))
            let goAway = try await peer.frame { $0.type == Frame.goAway }
            #expect(goAway?.errorCode == 11)
            try await peer.closed()
        }
    }

    /// Go's gRPC client sends such pings routinely.
    @Test
    func `one ping after each response doesn't count as a flood`() async throws {
        var limits = GRPCLimits()
        limits.controlFrameBurst = 10
        limits.controlFramesPerSecond = 1
        try await run(limits: limits) { peer in
            peer.send(RawPeer.preface)
            let ping = RawPeer.frame(Frame.ping, 0, 0, Array(repeating: 0, count: 8))
            for stream in stride(from: UInt32(1), to: 201, by: 2) {
                peer.send(
                    RawPeer.headers(stream)
                        + RawPeer.frame(Frame.data, 1, stream, [0, 0, 0, 0, 1, 7])
                )
                let end = try await peer.frame { $0.streamID == stream && $0.isEndStream }
                #expect(end?.type == Frame.headers)
                peer.send(ping)
            }
            // Pings without responses in between do count as a flood.
            peer.send(Array(repeatElement(ping, count: 20).joined()))
            let goAway = try await peer.frame { $0.type == Frame.goAway }
            #expect(goAway?.errorCode == 11)
        }
    }

    @Test
    func `a rapid reset attack closes the connection with ENHANCE_YOUR_CALM`() async throws {
        var limits = GRPCLimits()
        limits.resetBurst = 100
        limits.resetsPerSecond = 1
        try await run(limits: limits) { peer in
            var bytes = RawPeer.preface
            for stream in stride(from: UInt32(1), to: 2_001, by: 2) {
                bytes += RawPeer.headers(stream)
                bytes += RawPeer.frame(Frame.reset, 0, stream, [0, 0, 0, 8])
            }
            peer.send(bytes)
            let goAway = try await peer.frame { $0.type == Frame.goAway }
            #expect(goAway?.errorCode == 11)
            try await peer.closed()
        }
    }

    @Test
    func `headers over the size limit close the connection`() async throws {
        try await run { peer in
            let fields = (0..<200).map { ("x-\($0)", String(repeating: "v", count: 100)) }
            peer.send(RawPeer.preface + RawPeer.headers(1, RawPeer.requestHeaders + fields))
            try await peer.closed()
        }
    }

    struct BadRequest: Sendable {
        var change: (String, String?)
        var httpStatus: String
        var grpcStatus: String?
    }

    @Test(arguments: [
        BadRequest(change: ("content-type", "text/plain"), httpStatus: "415", grpcStatus: "2"),
        BadRequest(
            change: ("content-type", "application/grpc-web"),
            httpStatus: "415",
            grpcStatus: "2"
        ),
        BadRequest(change: ("content-type", nil), httpStatus: "415", grpcStatus: "2"),
        BadRequest(change: ("te", nil), httpStatus: "400", grpcStatus: "13"),
        BadRequest(change: (":method", "GET"), httpStatus: "405", grpcStatus: "13"),
        BadRequest(change: ("grpc-timeout", "soon"), httpStatus: "200", grpcStatus: "13"),
        BadRequest(change: ("grpc-encoding", "gzip"), httpStatus: "200", grpcStatus: "12"),
        BadRequest(
            change: ("content-type", "application/grpc+proto"),
            httpStatus: "200",
            grpcStatus: nil
        ),
    ])
    func `a request with invalid gRPC headers is refused with the matching HTTP status`(
        request: BadRequest
    ) async throws {
        try await run { peer in
            var fields = RawPeer.requestHeaders.filter { $0.0 != request.change.0 }
            if let value = request.change.1 {
                fields.insert(
                    (request.change.0, value),
                    at: request.change.0.hasPrefix(":") ? 0 : fields.count
                )
            }
            peer.send(RawPeer.preface + RawPeer.headers(1, fields) + RawPeer.message(1, [1]))
            let headers = try peer.decode(try await peer.frame { $0.type == Frame.headers })
            #expect(headers[":status"] == request.httpStatus)
            #expect(headers["grpc-status"] == request.grpcStatus)
        }
    }

    @Test(arguments: [
        [(":path", "/a")], [("TE", "trailers")], [("connection", "close")], [(":status", "200")],
    ])
    func `the stream of a malformed HTTP/2 request is reset`(extra: [(String, String)]) async throws
    {
        try await run { peer in
            peer.send(RawPeer.preface + RawPeer.headers(1, RawPeer.requestHeaders + extra))
            let reset = try await peer.frame { $0.type == Frame.reset }
            #expect(reset?.streamID == 1)
            #expect(reset?.errorCode == 1)
        }
    }

    struct BadBody: Sendable {
        var bytes: [UInt8]
        var status: String
    }

    @Test(arguments: [
        BadBody(bytes: RawPeer.message(1, claimedLength: .max, [1], endStream: false), status: "8"),
        BadBody(bytes: RawPeer.message(1, claimedLength: 2, [1]), status: "13"),
        BadBody(bytes: RawPeer.message(1, flags: 1, [1]), status: "13"),
        BadBody(bytes: RawPeer.message(1, flags: 7, [1]), status: "13"),
        BadBody(bytes: RawPeer.frame(Frame.data, 1, 1, []), status: "12"),
        BadBody(bytes: RawPeer.frame(Frame.data, 1, 1, [0, 0, 0]), status: "13"),
        BadBody(
            bytes: RawPeer.message(1, [1], endStream: false) + RawPeer.message(1, [2]),
            status: "12"
        ),
    ])
    func `a malformed message fails only its own call`(body: BadBody) async throws {
        try await run { peer in
            peer.send(RawPeer.preface + RawPeer.headers(1) + body.bytes)
            let headers = try peer.decode(try await peer.frame { $0.type == Frame.headers })
            #expect(headers["grpc-status"] == body.status)
            // The same connection still works.
            peer.send(RawPeer.headers(3) + RawPeer.message(3, [42]))
            let answer = try await peer.frame { $0.type == Frame.data && $0.streamID == 3 }
            #expect(answer?.payload == [0, 0, 0, 0, 1, 42])
        }
    }

    @Test
    func `flow control credit is returned for padding, so a padded stream never stalls`()
        async throws
    {
        try await run { peer in
            // Each frame has 1 byte of the message and 201 of padding; in total they are four times the stream's
            // window.
            let length = 10_400
            let settingsAck = RawPeer.frame(Frame.settings, 1, 0, [])
            peer.send(RawPeer.preface + settingsAck + RawPeer.headers(1))
            peer.send(RawPeer.message(1, claimedLength: UInt32(length), [], endStream: false))
            var creditLeft = GRPCLimits().streamWindowBytes - MessageDeframer.prefixBytes
            var creditReturned = 0
            for index in 0..<length {
                let isLast = index == length - 1
                let padded = [200, 1] + Array(repeating: UInt8(0), count: 200)
                if creditLeft < padded.count {
                    let before = creditReturned
                    try await peer.sights.wait { _ in peer.credit(for: 1) > before }
                    creditReturned = peer.credit(for: 1)
                    creditLeft += creditReturned - before
                }
                creditLeft -= padded.count
                peer.send(RawPeer.frame(Frame.data, 8 | (isLast ? 1 : 0), 1, padded))
            }
            let answer = try await peer.frame { $0.type == Frame.data && $0.isEndStream == false }
            #expect(
                answer?.payload.prefix(5) == [0, 0, 0, UInt8(length >> 8), UInt8(length & 0xFF)]
            )
        }
    }
}
