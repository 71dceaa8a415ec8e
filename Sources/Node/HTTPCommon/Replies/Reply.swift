package import HTTPSupport
package import JSON
package import NIOCore
import NIOHTTP1

/// An HTTP response that hasn't been encoded yet.
package struct Reply: Sendable {
    package var status: Int
    /// Nil only if the reply has no body.
    package var contentType: String?
    package var body: ByteBuffer
    /// Headers in addition to those that every reply has.
    package var fields: [(name: String, value: String)] = []
    /// The position and staleness bound of a read; nil if the reply has no data from the ledger.
    package var freshness: Freshness?
    /// The ETag, if the reply is cacheable.
    package var tag: EntityTag?
    /// Which caches may store the reply, and for how long.
    package var caching = Caching.none
    /// Whether the body may be compressed for clients that accept gzip.
    package var isCompressible = false
    /// Holds the compressed body of a cached reply, so that it is compressed only once.
    package var compression: CompressionCache?
    /// Whether the body is compressed; for a 304, whether it would have been.
    package var isCompressed = false

    package init(status: Int, contentType: String?, body: ByteBuffer = ByteBuffer()) {
        self.status = status
        self.contentType = contentType
        self.body = body
    }

    /// Returns a reply whose body is a JSON value and a newline.
    package static func json(_ value: JSONValue, status: Int = 200) -> Reply {
        var body = ByteBuffer(bytes: value.bytes)
        body.writeStaticString("\n")
        return Reply(status: status, contentType: "application/json", body: body)
    }

    /// Compresses the body, and keeps the result in ``compression``.
    package func compressedBody() -> ByteBuffer? {
        let compressed = Gzip.compress(body)
        compression?.body = compressed
        return compressed
    }

    /// Returns a copy with the compressed body, or the reply unchanged if `body` is nil.
    package func compressed(_ body: ByteBuffer?) -> Reply {
        guard let body else { return self }
        var reply = self
        reply.body = body
        reply.isCompressed = true
        return reply
    }

    package enum Caching: Equatable, Sendable {
        /// No cache may store the reply.
        case none
        /// Shared caches may store the reply for one second.
        case moment
        /// Any cache may store the reply for five minutes, because it changes only with a new release.
        case minutes
    }

    /// The value of `Cache-Control`.
    package var cacheControl: String {
        switch caching {
        case .moment: "public, max-age=1, must-revalidate"
        case .minutes: "public, max-age=300"
        case .none: freshness == nil ? "no-store" : "private, no-store"
        }
    }
}

extension Reply {
    /// The reply as a responder returns it.
    ///
    /// `isShared` lets scripts of other origins read it.
    package func response(isShared: Bool) -> HTTPResponse {
        var headers = HTTPHeaders()
        headers.reserveCapacity(4 + fields.count)
        if let contentType { headers.add(name: "content-type", value: contentType) }
        headers.add(name: "cache-control", value: cacheControl)
        headers.add(name: "x-content-type-options", value: "nosniff")
        if isShared { headers.add(name: "access-control-allow-origin", value: "*") }
        for (name, value) in freshness?.headers(at: .now()) ?? [] {
            headers.add(name: name, value: value)
        }
        for field in fields { headers.replaceOrAdd(name: field.name, value: field.value) }
        return HTTPResponse(status: status, headers: headers, body: .bytes(body))
    }
}
