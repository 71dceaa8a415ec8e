/// An item or a location: a record with an identifier, a version, and fields that can be replaced individually.
package protocol Entity: FieldOwner {
    associatedtype Identity: ClientIdentifier
    associatedtype Edit: EntityEdit where Edit.Values == Self, Edit.Fields == Mask

    static var noun: String { get }
    /// The name of the identifier in files and on the command line (`column`), and in the HTTP API (`http`).
    static var identityNames: (column: String, http: String) { get }

    /// Creates an entity whose fields all have their default values.
    init(blank identity: Identity)
    var identity: Identity { get }
    var version: UInt64 { get set }
    /// Whether a later field may have a value; the answer false spares imports a walk through all fields.
    var mayHaveLaterFields: Bool { get }
}

extension Entity {
    package var mayHaveLaterFields: Bool { true }
}

/// The command that creates or changes an entity.
package protocol EntityEdit: CommandPayload, Sendable {
    associatedtype Values: Entity where Values.Edit == Self
    associatedtype Fields: FieldSet

    init(values: Values)
    var values: Values { get set }
    var expectedVersion: UInt64? { get set }
    var fields: Fields { get set }
}

extension EntityEdit {
    package func names(_ field: Field<Values>) -> Bool { fields.bits & field.bit != 0 }

    package mutating func include(_ field: Field<Values>) { fields.formUnion(field.mask) }

    package func replaces(_ field: Field<Values>) -> Bool {
        fields.isEmpty ? field.isPresent(in: values) : names(field)
    }

    /// Returns the entity that results from applying this edit to `current`, which is nil for a new entity.
    package func edited(_ current: Values?) -> Values {
        var next = current ?? values
        for field in Values.fields where replaces(field) { field.replace(in: &next, by: values) }
        next.version = (current?.version ?? 0) + 1
        return next
    }
}
