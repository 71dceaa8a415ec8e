import NIOCore
import NIOHTTP1

/// Answers requests, each in a task of its own.
protocol HTTPResponder: Sendable {
    /// Returns the response. An error becomes an empty response with status 500.
    func respond(to request: HTTPRequest) async throws -> HTTPResponse
}

/// A request whose body may still be arriving.
struct HTTPRequest: Sendable {
    let head: HTTPRequestHead
    /// The connection on which it arrived.
    let channel: any Channel
    /// Returns the next chunk of the body, or nil at its end.
    ///
    /// It throws if the client breaks off.
    let nextBodyChunk: @Sendable () async throws -> ByteBuffer?

    var method: HTTPMethod { head.method }

    /// The value of a header.
    ///
    /// Repeated headers are joined with commas.
    subscript(header name: String) -> String? {
        let values = head.headers[name]
        return values.isEmpty ? nil : values.joined(separator: ", ")
    }
}

/// A response.
///
/// Its body is left out if the request's method was `HEAD`.
struct HTTPResponse: Sendable {
    typealias Send = @Sendable (ByteBuffer) async throws -> Void

    enum Body {
        case bytes(ByteBuffer)
        /// Sends chunks until it returns or throws. It is cancelled when the connection has to end.
        case stream(@Sendable (Send) async throws -> Void)
    }

    var status: Int
    var headers = HTTPHeaders()
    var body = Body.bytes(ByteBuffer())
}

extension Reply {
    /// The reply as a responder returns it.
    ///
    /// `isShared` lets scripts of other origins read it.
    func response(isShared: Bool) -> HTTPResponse {
        var headers = HTTPHeaders()
        if let contentType { headers.add(name: "content-type", value: contentType) }
        headers.add(name: "cache-control", value: "\(cacheControl)")
        headers.add(name: "x-content-type-options", value: "nosniff")
        if isShared { headers.add(name: "access-control-allow-origin", value: "*") }
        for field in fields { headers.replaceOrAdd(name: field.name, value: field.value) }
        return HTTPResponse(status: status, headers: headers, body: .bytes(body))
    }
}
