package import HTTPSupport
package import Ledger
import LedgerAPI
package import NIOCore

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

/// Reads a JSON object's members strictly, throwing an error that names any unknown, missing or mistyped member.
package struct BodyMembers {
    /// The object's path in the body, such as `lines[2]`; empty for the top level.
    let path: String
    private let values: [String: BodyValue]

    /// Wraps an object, and throws if the value isn't one or has a member that isn't in `names`.
    package init(
        _ value: BodyValue,
        at path: String = "",
        allowing names: Set<String>
    ) throws(HTTPProblem) {
        guard case .object(let values) = value else {
            throw .invalid(path, "must be an object")
        }
        self.path = path
        self.values = values
        for name in values.keys.sorted() where !names.contains(name) {
            throw .invalid(Self.join(path, name), "is not known here")
        }
    }

    /// Returns a member's value, or nil if it is absent or null.
    package func value(_ name: String) -> BodyValue? {
        values[name].flatMap { $0 == .null ? nil : $0 }
    }

    /// Returns whether the member is present, even if its value is null.
    package func has(_ name: String) -> Bool { values[name] != nil }

    package func text(ifAny name: String) throws(HTTPProblem) -> String? {
        guard let value = value(name) else { return nil }
        guard case .text(let text) = value else { throw problem(name, "must be a string") }
        return text
    }

    package func text(_ name: String) throws(HTTPProblem) -> String {
        guard let text = try text(ifAny: name) else { throw problem(name, "is required") }
        return text
    }

    package func texts(ifAny name: String) throws(HTTPProblem) -> [String]? {
        guard let value = value(name) else { return nil }
        guard case .list(let values) = value else { throw problem(name, "must be a list") }
        return try values.map { value throws(HTTPProblem) in
            guard case .text(let text) = value else {
                throw problem(name, "must be a list of strings")
            }
            return text
        }
    }

    package func identifier<Identifier: ClientIdentifier>(
        ifAny name: String
    ) throws(HTTPProblem) -> Identifier? {
        guard let text = try text(ifAny: name) else { return nil }
        guard let identifier = Identifier(text) else {
            throw problem(name, Identifier.rule.words)
        }
        return identifier
    }

    package func identifier<Identifier: ClientIdentifier>(
        _ name: String
    ) throws(HTTPProblem) -> Identifier {
        guard let identifier: Identifier = try identifier(ifAny: name) else {
            throw problem(name, "is required")
        }
        return identifier
    }

    package func integer(ifAny name: String) throws(HTTPProblem) -> Int64? {
        guard let value = value(name) else { return nil }
        guard case .integer(let number) = value else {
            throw problem(name, "must be a whole number")
        }
        return number
    }

    /// Returns the version that an edit expects to replace, or nil if the edit is unconditional.
    package func expectedVersion() throws(HTTPProblem) -> UInt64? {
        guard let number = try integer(ifAny: "expectedVersion") else { return nil }
        guard number >= 0 else { throw problem("expectedVersion", "must not be negative") }
        return UInt64(number)
    }

    package func integer(_ name: String) throws(HTTPProblem) -> Int64 {
        guard let number = try integer(ifAny: name) else { throw problem(name, "is required") }
        return number
    }

    /// Returns a Boolean member, which is false if absent.
    package func flag(_ name: String) throws(HTTPProblem) -> Bool {
        guard case .bool(let flag) = value(name) ?? .bool(false) else {
            throw problem(name, "must be true or false")
        }
        return flag
    }

    /// Returns the objects in a list member, or nil if the member is absent.
    package func objects(
        ifAny name: String,
        allowing names: Set<String>
    ) throws(HTTPProblem) -> [BodyMembers]? {
        guard let value = value(name) else { return nil }
        guard case .list(let values) = value else { throw problem(name, "must be a list") }
        var objects: [BodyMembers] = []
        for (index, value) in values.enumerated() {
            let path = "\(Self.join(path, name))[\(index)]"
            objects.append(try BodyMembers(value, at: path, allowing: names))
        }
        return objects
    }

    /// Returns a nested object, or nil if the member is absent.
    package func object(
        ifAny name: String,
        allowing names: Set<String>
    ) throws(HTTPProblem) -> BodyMembers? {
        guard let value = value(name) else { return nil }
        return try BodyMembers(value, at: Self.join(path, name), allowing: names)
    }

    /// Returns the error for an invalid member, named by its full path.
    package func problem(_ name: String, _ what: String) -> HTTPProblem {
        .invalid(Self.join(path, name), what)
    }

    private static func join(_ path: String, _ name: String) -> String {
        path.isEmpty ? name : "\(path).\(name)"
    }
}
