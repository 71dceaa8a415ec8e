import HTTPCommon
import HTTPSupport
import NIOCore
import NodeRoutes
import Shapes
import WebAssets

/// The API reference's responses, which are built once because they never change while the program runs.
enum StaticPages {
    /// Returns the route's static response, or nil if it has none.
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

    private static let style = PageFiles.shared.files["docs/style.css"].map {
        page($0.contentType, $0.body)
    }

    /// The Content-Security-Policy, which allows resources and requests only from this node, and forbids framing.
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
