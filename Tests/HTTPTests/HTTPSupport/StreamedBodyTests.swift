import HTTPCommon
import HTTPSupport
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle
import Testing

@Suite(.timeLimit(.minutes(1))) struct StreamedBodyTests {
    /// Sends one chunk, and then fails if the path is `/fails`.
    private struct Server: HTTPResponder, Service {
        let onListening: @Sendable (SocketAddress) async -> Void

        func respond(to request: HTTPRequest) -> HTTPResponse {
            let body = HTTPResponse.Body.stream { send in
                try await send(ByteBuffer(string: "first row"))
                if request.head.uri == "/fails" { throw TestFailure("the second page is missing") }
            }
            return HTTPResponse(status: 200, body: body)
        }

        func run() async throws {
            try await HTTPListener(
                self,
                host: "127.0.0.1",
                port: 0,
                limits: ListenerLimits(),
                prepareChannel: nil,
                eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
                onListening: onListening
            ).run()
        }
    }

    /// Returns whether the response ends as a whole one does: with the last chunk, or for HTTP/1.0 with a normal close.
    private func looksWhole(_ path: String, version: String) async throws -> Bool {
        var isWhole = false
        try await running { server in
            isWhole = try await server.connect { connection in
                try await connection.send("GET \(path) HTTP/\(version)\r\nHost: localhost\r\n\r\n")
                do {
                    return try await connection.text(until: "\r\n0\r\n\r\n") != nil
                        || version == "1.0"
                } catch is IOError {
                    return false
                }
            }
        } _: { _, onListening in
            Server(onListening: onListening)
        }
        return isWhole
    }

    @Test(arguments: ["1.1", "1.0"])
    func `a streamed body that fails doesn't end like a whole one`(version: String) async throws {
        #expect(try await looksWhole("/works", version: version))
        #expect(try await !looksWhole("/fails", version: version))
    }
}
