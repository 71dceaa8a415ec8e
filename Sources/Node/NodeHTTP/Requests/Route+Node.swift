import HTTPCommon
import HTTPSupport
import NodeRoutes
import StaffHTTP

extension Route {
    /// Every route of the API, in the order of its reference.
    static let all =
        channelRoutes + feedRoutes + cartRoutes + StaffHandler.all.map(\.route) + documentRoutes
        + operationsRoutes
    static let table = RouteTable(all)

    /// The bounded set of `route` labels in the metrics.
    static let measured = all + [other]
    private static let indices = Dictionary(uniqueKeysWithValues: zip(measured, 0...))

    /// The route's index in ``measured``, which the metrics use as an array index.
    var index: Int {
        guard let index = Self.indices[self] else { preconditionFailure("\(id) is not listed") }
        return index
    }

    /// How the connection passes the body of a `POST` to this route.
    var bodyUse: BodyUse {
        if takesFile { return .file }
        return key == .required || self == .holds || self == .hold ? .command : .text
    }

    /// The methods that the route's path supports, as the `Allow` header lists them.
    var allow: String { Self.table.allow(self) }
}

extension Reply {
    /// Builds the reply to `OPTIONS`, which lists the allowed methods and serves as the CORS preflight response.
    static func options(_ route: Route) -> Reply {
        var reply = Reply(status: 204, contentType: nil)
        reply.fields = [("allow", route.allow)]
        // Omitting the CORS headers makes browsers block cross-origin writes.
        guard !route.isWrite else { return reply }
        reply.fields += [
            ("access-control-allow-methods", route.allow),
            (
                "access-control-allow-headers",
                "authorization, content-type, if-none-match, last-event-id, traceparent, x-request-id"
            ),
            ("access-control-max-age", "86400"),
        ]
        return reply
    }
}

extension HTTPProblem {
    /// The route does not support the request's method.
    static func methodNotAllowed(_ route: Route) -> HTTPProblem {
        .methodNotAllowed(allow: route.allow)
    }
}
