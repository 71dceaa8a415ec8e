package import HTTPSupport
package import JSON
import LedgerAPI
package import NIOCore

/// The one declaration of a request's JSON body, from which both its parser and its schema come.
package struct RequestBody<Value>: Sendable {
    /// The name of the schema.
    package let name: String
    /// Reads the members in the order of the schema, and all of them whatever their values are.
    package let read: @Sendable (BodyMembers) -> Value

    package init(_ name: String, _ read: @escaping @Sendable (BodyMembers) -> Value) {
        (self.name, self.read) = (name, read)
    }

    /// Parses a body; `subject` is the name in the request's path, if it has one.
    package func parse(_ value: BodyValue, about subject: String = "") throws(HTTPProblem) -> Value
    {
        try BodyMembers.parse(value, about: subject, read)
    }

    package var schema: JSONValue { BodyMembers.schema(of: read) }

    /// Returns an object with the schemas of these bodies under their names.
    package static func schemas(_ bodies: [Self]) -> JSONValue {
        .object(bodies.map { .init(name: $0.name, value: $0.schema) })
    }
}

extension BodyValue {
    /// Parses a request body, which must be a JSON object.
    package static func read(_ body: ByteBuffer) throws(HTTPProblem) -> BodyValue {
        do {
            return try JSONReader.object(in: Array(body.readableBytesView))
        } catch {
            throw HTTPProblem(.malformed, detail: "the body must be a JSON object, but \(error)")
        }
    }
}
