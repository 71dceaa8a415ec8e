package import LedgerAPI
package import LedgerClient
package import NIOCore
import NIOHTTP1
import NIOPosix

/// A minimal HTTP client that sends one request on a new connection, and reads the whole response.
package struct HTTPExchange: Sendable {
    private typealias HTTPChannel = NIOAsyncChannel<HTTPClientResponsePart, HTTPClientRequestPart>

    /// The status code and body of a response.
    package struct Answer: Equatable, Sendable {
        package var status: Int
        package var body: [UInt8]
    }

    /// The reason why a response is unusable.
    package enum Failure: Error, Equatable {
        /// The connection was closed before the response was complete.
        case incomplete
        case tooLong
    }

    let address: NodeAddress
    /// The bearer token to send, if any.
    var token: BearerToken?
    /// The timeout for connecting, and again for the response, after which the connection is closed.
    package var timeout = TimeAmount.seconds(5)

    package init(address: NodeAddress, token: BearerToken? = nil) {
        (self.address, self.token) = (address, token)
    }

    private static let bytesMax = 65_536

    package func get(_ path: String) async throws -> Answer {
        try await send(HTTPRequestHead(version: .http1_1, method: .GET, uri: path), nil)
    }

    /// Posts JSON with `key` as its idempotency key, so that a retry is not applied twice.
    package func post(_ path: String, json: String, key: String) async throws -> Answer {
        var head = HTTPRequestHead(version: .http1_1, method: .POST, uri: path)
        head.headers.add(name: "content-type", value: "application/json")
        head.headers.add(name: "content-length", value: "\(json.utf8.count)")
        head.headers.add(name: "idempotency-key", value: key)
        return try await send(head, ByteBuffer(string: json))
    }

    private func send(_ head: HTTPRequestHead, _ body: ByteBuffer?) async throws -> Answer {
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connectTimeout(timeout)
            .connect(host: address.host, port: address.port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHTTPClientHandlers()
                    return try HTTPChannel(wrappingChannelSynchronously: channel)
                }
            }
        let closing = channel.channel.eventLoop.scheduleTask(in: timeout) {
            channel.channel.close(promise: nil)
        }
        defer { closing.cancel() }
        var head = head
        head.headers.add(name: "host", value: "\(address)")
        head.headers.add(name: "connection", value: "close")
        if let token { head.headers.add(name: "authorization", value: token.authorization) }
        let request = head
        return try await channel.executeThenClose { answers, outbound in
            var parts = [HTTPClientRequestPart.head(request)]
            if let body { parts.append(.body(.byteBuffer(body))) }
            // Write all parts at once. The server may reply and close the connection as soon as it has the last byte,
            // which would make a further write fail.
            try await outbound.write(contentsOf: parts + [.end(nil)])
            var answer = Answer(status: 0, body: [])
            for try await part in answers {
                switch part {
                case .head(let head): answer.status = Int(head.status.code)
                case .body(let bytes):
                    answer.body += bytes.readableBytesView
                    guard answer.body.count <= Self.bytesMax else { throw Failure.tooLong }
                case .end: return answer
                }
            }
            throw Failure.incomplete
        }
    }
}
