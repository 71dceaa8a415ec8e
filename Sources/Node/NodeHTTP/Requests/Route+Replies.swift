import HTTPCommon

extension Reply {
    /// The answer to `OPTIONS`: what may be asked here, for people and for browsers' preflights.
    static func options(_ route: Route) -> Reply {
        var reply = Reply(status: 204, contentType: nil)
        reply.fields = [("allow", route.allow)]
        // A preflight of a write that hears nothing has been refused.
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
