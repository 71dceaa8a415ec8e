import HTTPSupport
package import LedgerAPI
package import NIOCore

/// An error reply in the format `application/problem+json` (RFC 9457).
package struct HTTPProblem: Error, Equatable, Sendable {
    /// The value of an extension member of the problem.
    package enum Detail: Equatable, Sendable {
        case text(String)
        case number(UInt64)
        case unknown
        /// A list of objects, such as lines, whose own members aren't lists.
        indirect case list([[Member]])
    }

    package var reason: Reason
    /// An explanation specific to this request.
    package var detail: String?
    /// The extension members, in output order.
    package var members: [Member] = []
    /// The methods that are allowed, for a 405.
    package var allow: String?

    /// An extension member of the problem's JSON object.
    package struct Member: Equatable, Sendable {
        var name: String
        var value: Detail

        package init(name: String, value: Detail) {
            self.name = name
            self.value = value
        }
    }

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
        problem.members = [Member(name: "parameter", value: .text(name))]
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

    /// Writes the problem as a JSON object.
    package func encode(into buffer: inout ByteBuffer) {
        buffer.writeString("{\"type\":\"\(reason.type)\",\"title\":")
        buffer.writeJSONString(reason.title)
        buffer.writeString(",\"status\":\(reason.status),\"reason\":\"\(reason.httpName)\"")
        if let detail {
            buffer.writeString(",\"detail\":")
            buffer.writeJSONString(detail)
        }
        for member in members {
            buffer.writeStaticString(",")
            Self.write(member, into: &buffer)
        }
        buffer.writeStaticString("}")
    }

    private static func write(_ member: Member, into buffer: inout ByteBuffer) {
        buffer.writeString("\"\(member.name)\":")
        switch member.value {
        case .text(let text): buffer.writeJSONString(text)
        case .number(let number): buffer.writeDecimal(number)
        case .unknown: buffer.writeStaticString("null")
        case .list(let objects):
            buffer.writeStaticString("[")
            for (index, object) in objects.enumerated() {
                buffer.writeStaticString(index == 0 ? "{" : ",{")
                for (index, member) in object.enumerated() {
                    if index > 0 { buffer.writeStaticString(",") }
                    write(member, into: &buffer)
                }
                buffer.writeStaticString("}")
            }
            buffer.writeStaticString("]")
        }
    }

    /// The HTTP response for this problem.
    package var reply: Reply {
        var body = ByteBuffer()
        encode(into: &body)
        body.writeStaticString("\n")
        var reply = Reply(
            status: reason.status,
            contentType: "application/problem+json",
            body: body
        )
        if let seconds = reason.retryAfter { reply.fields.append(("retry-after", "\(seconds)")) }
        if let allow { reply.fields.append(("allow", allow)) }
        if reason == .unauthenticated { reply.fields.append(("www-authenticate", "Bearer")) }
        return reply
    }
}
