import HTTPCommon
import HTTPSupport
import NIOCore
import WebAssets

/// What is the same for as long as the program runs: the description of the API.
enum StaticPages {
    /// The page of a route, nil for every other route.
    static func reply(to route: Route) -> Reply? {
        switch route {
        case .openAPI: description
        case .docs: docs
        case .docsStyle: style
        default: nil
        }
    }

    private static let description: Reply = {
        var body = ByteBuffer()
        body.writeJSON(OpenAPI.document)
        body.writeStaticString("\n")
        return page("application/json", body)
    }()

    private static let docs: Reply = {
        var reply = page("text/html; charset=utf-8", ByteBuffer(string: DocsPage().html))
        reply.fields.append(("content-security-policy", policy))
        reply.fields.append(("referrer-policy", "no-referrer"))
        return reply
    }()

    private static let style = PageFiles.shared.files["docs.css"].map {
        page($0.contentType, $0.body)
    }

    /// Nothing is loaded or asked but from this node, and nobody frames the page.
    private static let policy =
        "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; "
        + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

    private static func page(_ type: String, _ body: ByteBuffer) -> Reply {
        var reply = Reply(status: 200, contentType: type, body: body)
        reply.tag = EntityTag(of: body)
        reply.caching = .minutes
        reply.isCompressible = true
        reply.fields = [("x-content-type-options", "nosniff")]
        return reply
    }
}
