package import HTTPSupport
package import Ledger
import LedgerAPI
package import NIOCore

extension BodyValue {
    /// Reads a body, which must be an object.
    package static func read(_ body: ByteBuffer) throws(HTTPProblem) -> BodyValue {
        do {
            return try JSONReader.object(in: Array(body.readableBytesView))
        } catch {
            throw HTTPProblem(.malformed, detail: "the body must be a JSON object, but \(error)")
        }
    }
}

/// The members of an object, read strictly: what is unknown, missing or of another type is named.
package struct BodyMembers {
    /// Where the object is in the body: `lines[2]`, or nothing.
    let path: String
    private let values: [String: BodyValue]

    /// Members of the object at the path.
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

    /// A member; nil when it is absent or null.
    package func value(_ name: String) -> BodyValue? {
        values[name].flatMap { $0 == .null ? nil : $0 }
    }

    /// Whether the member is there, and be it null.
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

    package func integer(_ name: String) throws(HTTPProblem) -> Int64 {
        guard let number = try integer(ifAny: name) else { throw problem(name, "is required") }
        return number
    }

    /// False where nothing is said.
    package func flag(_ name: String) throws(HTTPProblem) -> Bool {
        guard case .bool(let flag) = value(name) ?? .bool(false) else {
            throw problem(name, "must be true or false")
        }
        return flag
    }

    /// The objects of a list; nil when there is none.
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

    /// The members of an object that is a member; nil when it is none.
    package func object(
        ifAny name: String,
        allowing names: Set<String>
    ) throws(HTTPProblem) -> BodyMembers? {
        guard let value = value(name) else { return nil }
        return try BodyMembers(value, at: Self.join(path, name), allowing: names)
    }

    /// What is wrong with a member.
    package func problem(_ name: String, _ what: String) -> HTTPProblem {
        .invalid(Self.join(path, name), what)
    }

    private static func join(_ path: String, _ name: String) -> String {
        path.isEmpty ? name : "\(path).\(name)"
    }
}
