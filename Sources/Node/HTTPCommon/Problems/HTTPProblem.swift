package import JSON
package import LedgerAPI

/// An error reply in the format `application/problem+json` (RFC 9457).
package struct HTTPProblem: Error, Equatable, Sendable {
    package var reason: Reason
    /// An explanation specific to this request.
    package var detail: String?
    /// The extension members, in output order.
    package var members: JSONValue = [:]
    /// The methods that are allowed, for a 405.
    package var allow: String?

    package init(_ reason: Reason, detail: String? = nil) {
        self.reason = reason
        self.detail = detail
    }

    package static let notFound = HTTPProblem(.notFound)

    /// Returns the error for an invalid parameter; `what` completes a sentence that starts with its name.
    package static func invalid(_ parameter: String, _ what: String) -> HTTPProblem {
        // The name may come from the client, so it is cut to a sensible length.
        let name = String(parameter.prefix(64))
        var problem = HTTPProblem(.malformed, detail: "\(name) \(what)")
        problem.members = ["parameter": .string(name)]
        return problem
    }

    /// Returns the error for a query string that is invalid as a whole, with no single parameter to name.
    package static func invalidQuery(_ detail: String) -> HTTPProblem {
        HTTPProblem(.malformed, detail: detail)
    }

    /// The resource does not support the request's method.
    package static func methodNotAllowed(allow: String) -> HTTPProblem {
        var problem = HTTPProblem(.methodNotAllowed, detail: "the allowed methods are \(allow)")
        problem.allow = allow
        return problem
    }

    package var json: JSONValue {
        var json: JSONValue = [
            "type": .string(reason.type), "title": .string(reason.title),
            "status": .integer(Int64(reason.status)), "reason": .string(reason.httpName),
        ]
        if let detail { json += ["detail": .string(detail)] }
        return json + members
    }

    /// The HTTP response for this problem.
    package var reply: Reply {
        var reply = Reply.json(json, status: reason.status)
        reply.contentType = "application/problem+json"
        if let seconds = reason.retryAfter { reply.fields.append(("retry-after", "\(seconds)")) }
        if let allow { reply.fields.append(("allow", allow)) }
        if reason == .unauthenticated { reply.fields.append(("www-authenticate", "Bearer")) }
        return reply
    }
}
