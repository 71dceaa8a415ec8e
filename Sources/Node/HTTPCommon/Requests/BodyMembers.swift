package import HTTPSupport
package import JSON
package import Ledger
import LedgerAPI
import Shapes

/// Reads a JSON object's members strictly, so that a request with an unknown, missing or mistyped member fails.
///
/// A read that fails records its problem and returns a blank value, so a parser always runs to its end. The members
/// that it has not read by then are unknown. Running a parser on an empty object gives the body's schema.
package final class BodyMembers {
    package typealias Schema = () -> JSONValue

    /// The state that a body's objects share.
    private struct Context {
        let subject: String
        let store: LocationID?
        let isDescribing: Bool
        let result = Result()
    }

    private final class Result { var failure: HTTPProblem? }

    private let context: Context
    /// The object's path in the body, such as `lines[2]`; empty for the top level.
    private let path: String
    private let values: [String: BodyValue]
    private var readNames: [String] = []
    private var children: [(name: String, objects: [BodyMembers])] = []
    /// The members that the parser has read, and those that it requires; both are empty unless a schema is wanted.
    private var properties: [JSONValue.Member] = []
    private var requiredNames: [String] = []

    private init(_ values: [String: BodyValue], at path: String, _ context: Context) {
        (self.values, self.path, self.context) = (values, path, context)
        readNames.reserveCapacity(values.count)
    }

    // MARK: Parsing and describing

    /// Runs a parser, and throws the problem of an unknown member, or else the first that the parser has recorded.
    ///
    /// `subject` is the name in the request's path. A store's agent passes its `store`.
    package static func parse<Value>(
        _ value: BodyValue,
        about subject: String = "",
        at store: LocationID? = nil,
        _ read: (BodyMembers) -> Value
    ) throws(HTTPProblem) -> Value {
        guard case .object(let values) = value else { throw .invalid("", "must be an object") }
        let body = BodyMembers(
            values,
            at: "",
            Context(subject: subject, store: store, isDescribing: false)
        )
        let parsed = read(body)
        if body.failure != .notFound { try body.checkAllWereRead() }
        if let failure = body.failure { throw failure }
        return parsed
    }

    static func schema<Value>(of read: (BodyMembers) -> Value) -> JSONValue {
        let body = BodyMembers([:], at: "", Context(subject: "", store: nil, isDescribing: true))
        _ = read(body)
        return body.schema
    }

    private func checkAllWereRead() throws(HTTPProblem) {
        if readNames.count < values.count,
            let name = values.keys.lazy.filter({ !self.readNames.contains($0) }).min()
        {
            throw .invalid(path(of: name), "is not known here")
        }
        for child in children {
            for object in child.objects { try object.checkAllWereRead() }
        }
    }

    private var schema: JSONValue {
        let members = properties.map { property in
            guard let item = children.first(where: { $0.name == property.name })?.objects.first,
                property.value["items"] == nil
            else { return property }
            return .init(name: property.name, value: property.value + ["items": item.schema])
        }
        let optional = members.map(\.name).filter { !requiredNames.contains($0) }
        return OpenAPI.closed(.object(members), optional: optional)
    }

    // MARK: Problems

    /// The first problem in the whole body.
    package var failure: HTTPProblem? {
        get { context.result.failure }
        set { context.result.failure = newValue }
    }

    /// Records a member's problem unless `holds`; `what` completes a sentence that starts with the member's path.
    package func check(_ holds: Bool, _ name: String, _ what: @autoclosure () -> String) {
        if !holds, failure == nil { failure = .invalid(path(of: name), what()) }
    }

    /// Records a member's problem, and returns nil for its value.
    package func fail<Value>(_ name: String, _ what: String) -> Value? {
        check(false, name, what)
        return nil
    }

    /// Declares a member that was read as required, and records a problem unless it `isGiven`.
    package func require(_ name: String, isGiven: Bool = true) {
        if context.isDescribing { requiredNames.append(name) }
        check(isGiven, name, "is required")
    }

    package func required<Value>(_ name: String, _ value: Value?) -> Value? {
        require(name, isGiven: value != nil)
        return value
    }

    private func path(of name: String) -> String { path.isEmpty ? name : "\(path).\(name)" }

    // MARK: What the request says outside its body

    /// The agent's store, or nil on a node.
    package var store: LocationID? { context.store }

    /// Parses the name in the request's path, and makes the request fail with 404 if that is malformed.
    package func subject<Name>(_ parse: (String) -> Name?) -> Name? {
        let name = parse(context.subject)
        if name == nil { failure = .notFound }
        return name
    }

    package func subject<Name: ClientIdentifier>() -> Name {
        subject { Name($0) } ?? Name(unchecked: "-")
    }

    // MARK: Members

    /// Returns a member's value, or nil if it is absent or null; the first read of a member gives its schema.
    package func value(_ name: String, _ schema: @autoclosure Schema = [:]) -> BodyValue? {
        if context.isDescribing, !properties.contains(where: { $0.name == name }) {
            properties.append(.init(name: name, value: schema()))
        }
        guard let value = values[name] else { return nil }
        if !readNames.contains(name) { readNames.append(name) }
        if case .null = value { return nil }
        return value
    }

    /// Returns whether the member is present, even if its value is null.
    package func has(_ name: String) -> Bool { values[name] != nil }

    /// Returns whether the member is present and not null.
    package func isSet(_ name: String) -> Bool { values[name].map { $0 != .null } ?? false }

    package func text(ifAny name: String, _ schema: @autoclosure Schema = OpenAPI.string) -> String?
    {
        guard let value = value(name, schema()) else { return nil }
        guard case .text(let text) = value else { return fail(name, "must be a string") }
        return text
    }

    package func text(_ name: String, _ schema: @autoclosure Schema = OpenAPI.string) -> String {
        required(name, text(ifAny: name, schema())) ?? ""
    }

    package func texts(ifAny name: String, _ schema: @autoclosure Schema = [:]) -> [String]? {
        guard let value = value(name, schema()) else { return nil }
        guard case .list(let values) = value else { return fail(name, "must be a list") }
        return values.compactMap { value in
            if case .text(let text) = value {
                text
            } else {
                fail(name, "must be a list of strings")
            }
        }
    }

    /// Reads a string and converts it; `form` says what is expected, in case `convert` returns nil.
    package func parsed<Value>(
        ifAny name: String,
        _ schema: @autoclosure Schema,
        _ form: @autoclosure () -> String,
        _ convert: (String) -> Value?
    ) -> Value? {
        text(ifAny: name, schema()).flatMap { convert($0) ?? fail(name, form()) }
    }

    package func identifier<ID: ClientIdentifier>(
        ifAny name: String,
        _ schema: @autoclosure Schema = OpenAPI.identifier(ID.self)
    ) -> ID? {
        parsed(ifAny: name, schema(), ID.rule.words) { ID($0) }
    }

    package func identifier<ID: ClientIdentifier>(
        _ name: String,
        _ schema: @autoclosure Schema = OpenAPI.identifier(ID.self)
    ) -> ID {
        required(name, identifier(ifAny: name, schema()) as ID?) ?? ID(unchecked: "-")
    }

    package func integer(
        ifAny name: String,
        _ schema: @autoclosure Schema = OpenAPI.fromZero
    ) -> Int64? {
        guard let value = value(name, schema()) else { return nil }
        guard case .integer(let number) = value else { return fail(name, "must be a whole number") }
        return number
    }

    package func integer(_ name: String, _ schema: @autoclosure Schema = OpenAPI.fromZero) -> Int64
    {
        required(name, integer(ifAny: name, schema())) ?? 0
    }

    /// Returns a Boolean member, which is false if absent.
    package func flag(_ name: String, _ about: String? = nil) -> Bool {
        let value = value(name, about.map { OpenAPI.typed("boolean", $0) } ?? OpenAPI.boolean)
        guard case .bool(let flag) = value ?? .bool(false) else {
            return fail(name, "must be true or false") ?? false
        }
        return flag
    }

    /// Returns the objects in a list member, or nil if the member is absent.
    ///
    /// Unless `schema` has `items`, they are described by the members that the parser reads from them.
    package func objects(
        ifAny name: String,
        _ schema: @autoclosure Schema = ["type": "array"]
    ) -> [BodyMembers]? {
        if let known = children.first(where: { $0.name == name }) { return known.objects }
        let example: BodyValue? = context.isDescribing ? .list([.object([:])]) : nil
        guard let value = value(name, schema()) ?? example else { return nil }
        guard case .list(let values) = value else { return fail(name, "must be a list") }
        var objects: [BodyMembers] = []
        for (index, value) in values.enumerated() {
            let element = "\(name)[\(index)]"
            guard case .object(let members) = value else {
                return fail(element, "must be an object")
            }
            objects.append(BodyMembers(members, at: path(of: element), context))
        }
        children.append((name, objects))
        return objects
    }

    /// Returns the objects in a required list; a missing one is empty, which the command's own validation refuses.
    package func objects(
        _ name: String,
        _ schema: @autoclosure Schema = ["type": "array"]
    ) -> [BodyMembers] {
        require(name)
        return objects(ifAny: name, schema()) ?? []
    }

    /// Returns a nested object, or nil if the member is absent.
    package func object(ifAny name: String, _ schema: @autoclosure Schema = [:]) -> BodyMembers? {
        guard let value = value(name, schema()) else { return nil }
        guard case .object(let members) = value else { return fail(name, "must be an object") }
        let object = BodyMembers(members, at: path(of: name), context)
        children.append((name, [object]))
        return object
    }
}
