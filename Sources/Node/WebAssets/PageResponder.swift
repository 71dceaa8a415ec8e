import HTTPCommon
package import HTTPSupport
import NIOHTTP1

/// Answers with the storefront, the operations page, and the files that they are made of.
///
/// Browsers ask again each time and mostly get a 304: after an upgrade nobody mixes old files with new.
package struct PageResponder {
    private let files = PageFiles.shared
    private let storefront: Storefront

    package init(_ storefront: Storefront = Storefront()) { self.storefront = storefront }

    /// The answer with a file by its name.
    package func respond(to request: HTTPRequest, file name: String) -> HTTPResponse {
        guard let file = storefront.files[name] ?? files.files[name] else {
            return HTTPProblem.notFound.reply.response(isShared: true)
        }
        let encodings = request[header: "accept-encoding"] ?? ""
        let compressed = Gzip.isAccepted(encodings) ? file.compressed : nil
        var headers = Self.securityHeaders
        let policy =
            name == "store.html"
            ? Self.policy(imageHosts: storefront.imageHosts) : Self.contentSecurityPolicy
        headers.add(name: "content-security-policy", value: policy)
        headers.add(name: "vary", value: "accept-encoding")
        headers.add(name: "cache-control", value: "no-cache")
        headers.add(name: "etag", value: file.tag.text(isCompressed: compressed != nil))
        if let tags = request[header: "if-none-match"], file.tag.match(ifNoneMatch: tags) != nil {
            return HTTPResponse(status: 304, headers: headers)
        }
        headers.add(name: "content-type", value: file.contentType)
        if compressed != nil { headers.add(name: "content-encoding", value: "gzip") }
        return HTTPResponse(status: 200, headers: headers, body: .bytes(compressed ?? file.body))
    }

    /// What a page may do: load from here, and nothing else.
    ///
    /// No inline script or style, so that nothing that came out of the ledger can ever run.
    static let contentSecurityPolicy = policy(imageHosts: [])

    private static func policy(imageHosts: [String]) -> String {
        [
            "default-src 'none'", "script-src 'self'", "style-src 'self'", "connect-src 'self'",
            (["img-src 'self'"] + imageHosts).joined(separator: " "), "base-uri 'none'",
            "form-action 'self'", "frame-ancestors 'none'",
        ].joined(separator: "; ")
    }

    private static let securityHeaders: HTTPHeaders = [
        "x-content-type-options": "nosniff", "referrer-policy": "no-referrer",
        "cross-origin-opener-policy": "same-origin", "cross-origin-resource-policy": "same-origin",
        "x-frame-options": "DENY",
        "permissions-policy": "camera=(), geolocation=(), microphone=()",
    ]
}
