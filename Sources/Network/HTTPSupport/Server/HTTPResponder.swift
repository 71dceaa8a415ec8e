package import NIOCore
package import NIOHTTP1

/// Answers HTTP requests, each in a task of its own.
package protocol HTTPResponder: Sendable {
    /// Returns the response. An error becomes an empty response with status 500.
    func respond(to request: HTTPRequest) async throws -> HTTPResponse
    /// Returns how the connection should pass a request's body.
    func bodyUse(of head: HTTPRequestHead) -> BodyUse
}

extension HTTPResponder {
    package func bodyUse(of head: HTTPRequestHead) -> BodyUse { .text }
}

/// What a responder does with a request's body.
package enum BodyUse: Sendable {
    /// It reads at most ``ListenerLimits/bodyBytesMax``, or nothing.
    case text
    /// It reads a body of any length in chunks, and limits the length itself.
    case file
    /// It parses a short command and waits for the result.
    ///
    /// That is less work than a change of threads, so its task runs on the event loop, once the body is complete.
    case command
}

extension HTTPRequestHead {
    /// The length of the body according to `Content-Length`, or 0 without that header.
    var announcedBytes: Int {
        headers.first(name: "content-length").map { Int($0) ?? .max } ?? 0
    }
}

/// A request whose body may still be arriving.
package struct HTTPRequest: Sendable {
    package let head: HTTPRequestHead
    /// The connection on which the request arrived.
    package let channel: any Channel
    /// The ``RequestHandling/origin`` that the server's delegate has set.
    package let origin: (any Sendable)?
    /// The body of a ``BodyUse/command``, for which no chunks follow; nil for any other request.
    package let wholeBody: ByteBuffer?
    /// Returns the next chunk of the body, or nil at its end, and throws if the client disconnects.
    package let nextBodyChunk: @Sendable () async throws -> ByteBuffer?

    package var method: HTTPMethod { head.method }
    package var announcedBytes: Int { head.announcedBytes }

    /// The value of a header, with repeated headers joined by commas.
    package subscript(header name: String) -> String? {
        let values = head.headers[name]
        return values.count > 1 ? values.joined(separator: ", ") : values.first
    }
}

/// An HTTP response, whose body is omitted if the request's method was `HEAD`.
package struct HTTPResponse: Sendable {
    package typealias Send = @Sendable (ByteBuffer) async throws -> Void

    package enum Body: Sendable {
        case bytes(ByteBuffer)
        /// A closure that sends chunks, and is cancelled when the connection must close.
        ///
        /// If it throws, the connection breaks, so that the client can't take a part of the body for the whole.
        case stream(@Sendable (Send) async throws -> Void)
    }

    var status: Int
    var headers: HTTPHeaders
    var body: Body

    package init(status: Int, headers: HTTPHeaders = [:], body: Body = .bytes(ByteBuffer())) {
        self.status = status
        self.headers = headers
        self.body = body
    }

    /// Whether no header has a character with which a client's text could add a header or end the head.
    var isSafeToSend: Bool {
        func isSafe(_ text: String) -> Bool {
            var text = text
            return text.withUTF8 { $0.allSatisfy { $0 >= 0x20 || $0 == 0x09 } }
        }
        return headers.allSatisfy { isSafe($0.name) && isSafe($0.value) }
    }
}
