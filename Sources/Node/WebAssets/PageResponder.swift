import HTTPCommon
package import HTTPSupport
package import Ledger
import NIOHTTP1
import Synchronization

/// Serves the web pages and their assets.
///
/// Browsers must revalidate each file, and usually get a 304, so an upgrade never mixes old files with new ones.
package final class PageResponder: Sendable {
    private let files = PageFiles.shared
    private let storefront: Storefront
    private let settings: @Sendable () -> LedgerSettings
    private let cache: Mutex<(settings: LedgerSettings, brand: Brand)>

    /// Creates a responder that calls `settings` for each request, so that a change shows at once.
    package init(
        _ storefront: Storefront = Storefront(),
        settings: @escaping @Sendable () -> LedgerSettings = { LedgerSettings() }
    ) {
        self.storefront = storefront
        self.settings = settings
        cache = Mutex((LedgerSettings(), Brand(LedgerSettings(), storefront)))
    }

    /// The brand for the current settings, which is built only when they have changed.
    private var brand: Brand {
        cache.withLock { cached in
            let current = settings()
            // Unchanged settings share their storage, so this doesn't compare the logo's bytes.
            if current != cached.settings { cached.brand = Brand(current, storefront) }
            cached.settings = current
            return cached.brand
        }
    }

    /// Serves the file with this name, preferring the shop's own version.
    ///
    /// With `isShared`, pages of other origins may load the file.
    package func respond(
        to request: HTTPRequest,
        file name: String,
        isShared: Bool = false
    ) -> HTTPResponse {
        let brand = brand
        guard let file = brand.files[name] ?? files.files[name] else {
            return HTTPProblem.notFound.reply.response(isShared: false)
        }
        let encodings = request[header: "accept-encoding"] ?? ""
        let compressed = Gzip.isAccepted(encodings) ? file.compressed : nil
        var headers = Self.securityHeaders
        if isShared {
            headers.replaceOrAdd(name: "cross-origin-resource-policy", value: "cross-origin")
            headers.add(name: "access-control-allow-origin", value: "*")
        }
        let isStorefront = name == PageFiles.storefront
        let policy =
            isStorefront || name == PageFiles.office
            ? Self.policy(imageHosts: brand.imageHosts) : Self.contentSecurityPolicy
        headers.add(name: "content-security-policy", value: policy)
        // Only the storefront may ask for the reader's position, to sort stores by distance.
        headers.add(
            name: "permissions-policy",
            value: "camera=(), geolocation=(\(isStorefront ? "self" : "")), microphone=()"
        )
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

    /// The default Content-Security-Policy, which lets a page load resources only from this server.
    ///
    /// It forbids inline scripts and styles, so that text from the ledger can never run as code.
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
    ]
}
