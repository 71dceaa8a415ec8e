import CZlib
import NIOCore
import NodeHTTP
import NodeRoutes
import Testing

@testable import NodeHTTP

@Suite struct `compressed responses` {
    private static let zipped = "Accept-Encoding: br, gzip;q=0.5"

    /// Returns an availability query for `count` items.
    private func target(_ count: Int) -> String {
        "/v1/availability?" + (0..<count).map { "sku=item-\($0)" }.joined(separator: "&")
    }

    /// The smaller body is compressed on the event loop, and the larger on another thread.
    @Test(arguments: [20, 100])
    func `a large body is gzipped for clients that accept gzip`(count: Int) async throws {
        try await withServer(FakeNode()) { server in
            try await server.connect { connection in
                let plain = try await connection.request(target(count))
                let zipped = try await connection.request(target(count), headers: [Self.zipped])
                #expect(plain.headers["content-encoding"] == nil)
                #expect(zipped.headers["content-encoding"] == "gzip")
                #expect(unzip(zipped.bytes) == plain.bytes)
                #expect(zipped.bytes.readableBytes * 4 < plain.bytes.readableBytes)
                #expect(plain.headers["vary"] == "accept-encoding")
                #expect(zipped.headers["vary"] == "accept-encoding")
                #expect(zipped.headers["etag"] != plain.headers["etag"])
                // The connection stays usable afterwards.
                #expect(try await connection.request("/v1/items/none").status == 404)
            }
        }
    }

    @Test func `the ETag of either the plain or the gzipped body gets a 304 with that same ETag`()
        async throws
    {
        try await withServer(FakeNode()) { server in
            for headers in [[], [Self.zipped]] {
                let first = try await server.get(target(30), headers: headers)
                let tag = try #require(first.headers["etag"])
                for others in [[], [Self.zipped]] {
                    let again = try await server.get(
                        target(30),
                        headers: others + ["If-None-Match: \"x\", W/\(tag)"]
                    )
                    #expect(again.status == 304)
                    #expect(again.headers["etag"] == tag)
                    #expect(again.headers["vary"] == "accept-encoding")
                    #expect(again.headers["content-encoding"] == nil)
                    #expect(again.body.isEmpty)
                }
            }
        }
    }

    @Test func `a HEAD response has the same headers as the GET response`() async throws {
        try await withServer(FakeNode()) { server in
            for headers in [[], [Self.zipped]] {
                let got = try await server.get(target(50), headers: headers)
                let head = try await server.get(target(50), method: "HEAD", headers: headers)
                for name in ["content-length", "etag", "content-encoding", "vary", "content-type"] {
                    #expect(head.headers[name] == got.headers[name], "\(name)")
                }
            }
        }
    }

    @Test(arguments: [
        "Accept-Encoding: identity", "Accept-Encoding: gzip;q=0", "Accept-Encoding:",
        "Accept-Encoding: *;q=0", "Accept-Encoding: gzip;q=0.0, *", "Accept-Encoding: br",
    ])
    func `a client that doesn't accept gzip gets an uncompressed body`(header: String) async throws
    {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(target(50), headers: [header])
            #expect(response.headers["content-encoding"] == nil)
        }
    }

    @Test(arguments: ["GZIP", "x-gzip", "*", "deflate, *;q=0.1", "gzip ; q=1"])
    func `gzip is accepted under its other spellings and wildcards`(value: String) async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(
                target(50),
                headers: ["Accept-Encoding: \(value)"]
            )
            #expect(response.headers["content-encoding"] == "gzip")
        }
    }

    @Test func `a small body isn't compressed`() async throws {
        try await withServer(FakeNode()) { server in
            let response = try await server.get(target(1), headers: [Self.zipped])
            #expect(response.headers["content-encoding"] == nil)
        }
    }

    @Test func `pipelined requests keep their order around a compressed answer`() async throws {
        try await withServer(FakeNode()) { server in
            try await server.connect { connection in
                let long =
                    "GET \(target(100)) HTTP/1.1\r\nHost: t\r\n\(Self.zipped)\r\n\r\n"
                let short = "GET /v1/items/none HTTP/1.1\r\nHost: t\r\n\r\n"
                try await connection.send((long + short) + (long + short))
                for status in [200, 404, 200, 404] {
                    #expect(try await connection.response().status == status)
                }
            }
        }
    }

    @Test func `a body is sent uncompressed when too many compressions are in flight`() async throws
    {
        let limits = changed { $0.compressionsMax = 0 }
        try await withServer(FakeNode(), limits: limits) { server in
            let response = try await server.get(target(100), headers: [Self.zipped])
            #expect(response.status == 200)
            #expect(response.headers["content-encoding"] == nil)
        }
    }
}

/// Decompresses gzip data, or returns nil if it is invalid.
private func unzip(_ bytes: ByteBuffer) -> ByteBuffer? {
    var stream = z_stream()
    let version = ZLIB_VERSION
    let size = Int32(MemoryLayout<z_stream>.size)
    guard inflateInit2_(&stream, 31, version, size) == Z_OK else { return nil }
    defer { inflateEnd(&stream) }
    var plain = ByteBuffer()
    let isWhole = bytes.withUnsafeReadableBytes { input in
        plain.writeWithUnsafeMutableBytes(minimumWritableBytes: 1 << 20) { output in
            stream.next_in = UnsafeMutablePointer(
                mutating: input.bindMemory(to: UInt8.self).baseAddress
            )
            stream.avail_in = UInt32(input.count)
            stream.next_out = output.bindMemory(to: UInt8.self).baseAddress
            stream.avail_out = UInt32(output.count)
            guard inflate(&stream, Z_FINISH) == Z_STREAM_END else { return 0 }
            return output.count - Int(stream.avail_out)
        } > 0
    }
    return isWhole ? plain : nil
}
