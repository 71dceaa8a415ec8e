import HTTPCommon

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
