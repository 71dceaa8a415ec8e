import HTTPCommon
import HTTPSupport
import NIOCore
import NodeHTTP
import NodeRoutes
import TestSupport
import Testing
import TillHTTP

@Suite(.timeLimit(.minutes(1)))
struct `idle connections at a server that is full` {
    private static let unfinished =
        "HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nIdempotency-Key: k\r\n"
        + "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n"

    @Test func `a full node evicts an idle connection, but not one in the middle of a request`()
        async throws
    {
        let limits = changed {
            $0.listener.connectionsMax = 2
            $0.listener.evictionIdleTime = .milliseconds(20)
        }
        try await withServer(FakeNode(), limits: limits) { server in
            try await server.connect { busy in
                try await busy.send("POST /v1/availability:batchGet " + Self.unfinished)
                #expect(try await busy.response().status == 100)
                try await server.connect { idle in
                    #expect(try await idle.request("/v1/items/a").status == 404)
                    try await eventually("a third is served") {
                        try await server.get("/v1/items/a").status == 404
                    }
                    #expect(try await idle.isClosedByServer())
                }
                try await busy.send("{}")
                #expect(try await busy.response().status == 400)
                let metrics = try await busy.request("/metrics").body
                #expect(metrics.contains("\nestoque_http_connections_replaced_total 1\n"))
            }
        }
    }

    @Test
    func `a full till server evicts an idle connection, but not one in the middle of a request`()
        async throws
    {
        var limits = TillLimits()
        limits.listener.connectionsMax = 3
        limits.listener.evictionIdleTime = .milliseconds(20)
        try await withTill(limits: limits) { server in
            try await server.connect { busy in
                try await busy.send("POST /v1/sales " + Self.unfinished)
                #expect(try await busy.response().status == 100)
                try await server.connect { idle in
                    #expect(try await idle.request("/v1/status").status == 200)
                    try await server.connect { last in
                        #expect(try await last.request("/v1/status").status == 200)
                        #expect(try await server.get("/v1/status").status == 200)
                        #expect(try await idle.isClosedByServer())
                        try await busy.send("{}")
                        #expect(try await busy.response().status == 400)
                    }
                }
            }
        }
    }

    @Test func `a till that doesn't read its replies is disconnected, which frees its slot`()
        async throws
    {
        var limits = TillLimits()
        limits.listener.connectionsMax = 1
        limits.listener.clientTimeout = .seconds(1)
        try await withTill(limits: limits) { server in
            try await server.connect { deaf in
                let request = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"
                #expect(try await deaf.request("/").status == 200)
                try await deaf.send(String(repeating: request, count: 1_000))
                #expect(try await server.get("/v1/status").status == 200)
            }
        }
    }
}
