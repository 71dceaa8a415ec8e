package import NIOCore
package import NIOHTTP1

/// Answers HTTP requests, each in a task of its own.
package protocol HTTPResponder: Sendable {
    /// Returns the response. An error becomes an empty response with status 500.
    func respond(to request: HTTPRequest) async throws -> HTTPResponse
}

/// A request whose body may still be arriving.
package struct HTTPRequest: Sendable {
    package let head: HTTPRequestHead
    /// The connection on which the request arrived.
    package let channel: any Channel
    /// Returns the next chunk of the body, or nil at its end, and throws if the client disconnects.
    package let nextBodyChunk: @Sendable () async throws -> ByteBuffer?

    package var method: HTTPMethod { head.method }

    /// The length of the body according to `Content-Length`, or 0 without that header.
    package var announcedBytes: Int {
        head.headers.first(name: "content-length").map { Int($0) ?? .max } ?? 0
    }

    /// The value of a header, with repeated headers joined by commas.
    package subscript(header name: String) -> String? {
        let values = head.headers[name]
        return values.isEmpty ? nil : values.joined(separator: ", ")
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

    /// Returns the standard reason phrase for a status code.
    package static func phrase(_ status: Int) -> StaticString {
        switch status {
        case 200: "OK"
        case 201: "Created"
        case 204: "No Content"
        case 304: "Not Modified"
        case 400: "Bad Request"
        case 401: "Unauthorized"
        case 403: "Forbidden"
        case 404: "Not Found"
        case 405: "Method Not Allowed"
        case 408: "Request Timeout"
        case 409: "Conflict"
        case 410: "Gone"
        case 413: "Content Too Large"
        case 414: "URI Too Long"
        case 415: "Unsupported Media Type"
        case 422: "Unprocessable Content"
        case 429: "Too Many Requests"
        case 431: "Request Header Fields Too Large"
        case 500: "Internal Server Error"
        case 501: "Not Implemented"
        case 503: "Service Unavailable"
        case 504: "Gateway Timeout"
        default: "Unknown"
        }
    }
}
