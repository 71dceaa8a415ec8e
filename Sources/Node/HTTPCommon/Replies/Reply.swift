package import HTTPSupport
package import NIOCore
import NIOHTTP1

/// An answer before it has a form on the wire.
package struct Reply: Sendable {
    package var status: Int
    /// Nil only without a body.
    package var contentType: String?
    package var body: ByteBuffer
    /// Headers beside those that every answer has.
    package var fields: [(name: String, value: String)] = []
    /// What a read says of itself; nil on an answer that shows nothing of the ledger.
    package var freshness: Freshness?
    /// The validator of a cacheable representation.
    package var tag: EntityTag?
    /// Who may keep it, and for how long.
    package var caching = Caching.none
    /// It may come compressed, to those who accept that.
    package var isCompressible = false
    /// Of a reply that is kept.
    package var compression: CompressionCache?
    /// The body is compressed, or would be.
    package var isCompressed = false
    /// No further request can be read from the connection.
    package var closesConnection = false

    package init(status: Int, contentType: String?, body: ByteBuffer = ByteBuffer()) {
        self.status = status
        self.contentType = contentType
        self.body = body
    }

    /// The same with its body compressed, if that could be done.
    package func compressed(_ body: ByteBuffer?) -> Reply {
        guard let body else { return self }
        var reply = self
        reply.body = body
        reply.isCompressed = true
        return reply
    }

    package enum Caching: Equatable, Sendable {
        /// Nobody.
        case none
        /// Shared caches, for a moment.
        case moment
        /// Anybody, for some minutes: it changes only with the program.
        case minutes
    }

    /// The value of `Cache-Control`.
    package var cacheControl: StaticString {
        switch caching {
        case .moment: "public, max-age=1, must-revalidate"
        case .minutes: "public, max-age=300"
        case .none: freshness == nil ? "no-store" : "private, no-store"
        }
    }

    /// What scripts of other origins may read.
    package static let exposedHeaders: StaticString =
        "Estoque-Position, Estoque-Staleness-Ms, Estoque-As-Of-Ms, Estoque-Node, Estoque-Role, ETag, Age, Retry-After, X-Request-Id, Traceparent"
}

extension Reply {
    /// The reply as a responder returns it.
    ///
    /// `isShared` lets scripts of other origins read it.
    package func response(isShared: Bool) -> HTTPResponse {
        var headers = HTTPHeaders()
        if let contentType { headers.add(name: "content-type", value: contentType) }
        headers.add(name: "cache-control", value: "\(cacheControl)")
        headers.add(name: "x-content-type-options", value: "nosniff")
        if isShared { headers.add(name: "access-control-allow-origin", value: "*") }
        for field in fields { headers.replaceOrAdd(name: field.name, value: field.value) }
        return HTTPResponse(status: status, headers: headers, body: .bytes(body))
    }
}
